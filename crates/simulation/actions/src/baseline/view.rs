//! Describes how a run differs from its baseline.

use std::sync::Arc;

use serde_json::{Value, json};
use switchyard_model::{Fleet, Names, Price, SimDuration, SimTime};
use switchyard_sim::{Command, Intervention, Order};

use super::{Course, Difference};
use crate::baseline::tally_rows;
use crate::commands::describe_command;
use crate::mark::Mark;
use crate::words::{capitalised, counted, counted_are, grouped, node_name, span, unit};

/// A row of the comparison table.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub name: String,
    /// The definition of the row's metric.
    pub about: &'static str,
    pub shown: String,
    pub other: String,
}

/// Compares the displayed run with the other run, which is usually the baseline.
#[derive(Clone, Debug, PartialEq)]
pub struct BaselineView {
    /// The other run's label, such as "with backfill".
    pub label: String,
    /// Whether the scene shows the baseline.
    pub swapped: bool,
    /// When the action was taken.
    pub since: SimTime,
    /// The table rows, named as `switchyard run --baseline` prints them; the page uses [`BaselineView::page_rows`].
    pub rows: Vec<Row>,
    /// Describes which jobs wait less and which wait longer.
    pub winners: String,
    /// A one-sentence summary.
    pub sentence: String,
    /// Whether the mean waits are a minute or more apart.
    pub telling: bool,
    pub difference: Arc<Difference>,
}

impl BaselineView {
    /// The same view with this price in its rows of GPU-hours.
    #[must_use]
    pub fn priced(mut self, price: Option<Price>) -> Self {
        let [shown, other] = self.courses();
        for priced in tally_rows(&shown.tally, Some(&other.tally), price) {
            if let Some(row) = self.rows.iter_mut().find(|row| row.name == priced.name) {
                *row = priced;
            }
        }
        self
    }

    /// Describes the effect of `act`.
    pub fn of(
        fleet: &Fleet,
        job_names: &Names,
        act: &[Intervention],
        difference: Arc<Difference>,
        swapped: bool,
    ) -> Self {
        Self::named(fleet, job_names, run_names(act_name(fleet, act), &difference), difference, swapped)
    }

    /// Like [`BaselineView::of`], with these names for the run with the change and the run without it.
    pub fn named(
        fleet: &Fleet,
        job_names: &Names,
        mut names: [String; 2],
        difference: Arc<Difference>,
        swapped: bool,
    ) -> Self {
        names.rotate_left(swapped.into());
        let [name, label] = names;
        let [shown, other] = courses(&difference, swapped);
        let row = |name: &str, about, value: fn(&Course) -> String| Row {
            name: name.to_owned(),
            about,
            shown: value(shown),
            other: value(other),
        };
        let mut rows = vec![
            row("jobs wait", "Jobs that have been submitted and are not running.", |course| {
                grouped(course.waiting.into())
            }),
            row("jobs run", "Jobs that have started and not yet ended.", |course| {
                grouped(course.running.into())
            }),
            row(
                &format!("mean idle {}s", unit(fleet)),
                "The average since the runs diverged, including nodes that are down.",
                |course| grouped(course.idle.into()),
            ),
            row(
                "mean wait",
                "Time spent pending since the runs diverged, averaged over the jobs that were pending then or arrived later. Earlier wait time is not counted.",
                |course| rounded(course.mean_wait),
            ),
        ];
        let mut sentence = if rows.iter().all(|row| row.shown == row.other) {
            format!("{}, the queue would be the same so far.", capitalised(&label))
        } else {
            let instead = |row: &Row| match row.shown == row.other {
                true => "either way".to_owned(),
                false => format!("instead of {}", row.other),
            };
            format!(
                "{}, {} {}. On average, {} sat idle {}, and the mean wait since the change is {} {}.",
                capitalised(&name),
                wait(shown.waiting),
                instead(&rows[0]),
                counted(shown.idle.into(), unit(fleet)),
                instead(&rows[2]),
                rows[3].shown,
                instead(&rows[3]),
            )
        };
        for (course, name) in
            [(shown, &name), (other, &label)].into_iter().filter(|(course, _)| course.own_jobs > 0)
        {
            sentence += &format!(
                " The mean excludes {} that the cluster accepted only in the run {name}.",
                counted(course.own_jobs.into(), "job")
            );
        }
        let tally = tally_rows(&shown.tally, Some(&other.tally), None);
        rows.extend(tally.into_iter().take(3).filter(|row| row.shown != "0" || row.other != "0"));
        if shown.failed + other.failed > 0 {
            rows.push(row("failed jobs", "Jobs that have failed since the start of the run.", |course| {
                grouped(course.failed)
            }));
        }
        BaselineView {
            winners: winners(shown, other, job_names),
            telling: shown.mean_wait.as_micros().abs_diff(other.mean_wait.as_micros()) >= 60_000_000,
            since: difference.since,
            label,
            swapped,
            rows,
            sentence,
            difference,
        }
    }

    /// The table with the page's labels.
    pub fn page_rows(&self) -> Vec<Row> {
        let labels = [Some("Pending jobs"), Some("Running jobs"), None, Some("Mean wait since the change")];
        let rows = self.rows.iter().zip(labels.into_iter().chain(std::iter::repeat(None)));
        rows.map(|(row, label)| Row { name: capitalised(label.unwrap_or(&row.name)), ..row.clone() })
            .collect()
    }

    /// For `switchyard_state()` and `switchyard run --baseline --json`.
    pub fn json(&self) -> Value {
        let course = |course: &Course| {
            json!({
                "waiting": course.waiting,
                "running": course.running,
                "idle": course.idle,
                "failed": course.failed,
                "mean_wait_micros": course.mean_wait,
                "wasted_gpu_s": course.tally.wasted,
                "drained_gpu_s": course.tally.drained,
                "healthy_jobs_hurt": course.tally.healthy_jobs_hurt.len(),
                "digest": course.digest,
            })
        };
        json!({
            "since_micros": self.since,
            "at_micros": self.difference.at,
            "swapped": self.swapped,
            "sentence": self.sentence,
            "with": course(&self.difference.with),
            "without": course(&self.difference.without),
        })
    }

    /// The metrics of the displayed run, then those of the other run.
    pub fn courses(&self) -> [&Course; 2] {
        courses(&self.difference, self.swapped)
    }
}

const fn courses(Difference { with, without, .. }: &Difference, swapped: bool) -> [&Course; 2] {
    if swapped { [without, with] } else { [with, without] }
}

/// Runs under different schedulers are named after those, and other runs get the `usual` names.
pub fn run_names(usual: [String; 2], difference: &Difference) -> [String; 2] {
    match [&difference.with, &difference.without].map(|course| &course.scheduler) {
        [with, without] if with == without => usual,
        systems => systems.map(|scheduler| format!("with {scheduler}")),
    }
}

/// Labels for the run with an action and the run without it.
pub fn act_name(fleet: &Fleet, act: &[Intervention]) -> [String; 2] {
    let with = |what: &str| [format!("with {what}"), format!("without {what}")];
    let power = |host: String, states: [&str; 2]| states.map(|state| format!("with {host} {state}"));
    let commands: Vec<_> = act.iter().map(|one| &one.command).collect();
    let all = |mark| {
        commands.iter().all(|command| describe_command(fleet, &Names::default(), command).mark == mark)
    };
    match commands[..] {
        [Command::SetArrivalRate(_)] => ["with the new load", "with the old load"].map(str::to_owned),
        [Command::SetBackfill(true)] => with("backfill"),
        [Command::SetBackfill(false)] => ["without backfill", "with backfill"].map(str::to_owned),
        [Command::SetReclaim(true)] => with("reclaim"),
        [Command::SetReclaim(false)] => ["without reclaim", "with reclaim"].map(str::to_owned),
        [Command::SetQueues(_)] => ["with the new queues", "with the old queues"].map(str::to_owned),
        [Command::SetPolicy(_)] => ["with the new policy", "with the old policy"].map(str::to_owned),
        [Command::SetScript(_)] => ["with the new script", "with the old scheduler"].map(str::to_owned),
        [Command::CrashReplica(id)] => power(format!("replica {}", id.letter()), ["down", "up"]),
        [Command::RestartReplica(id)] => {
            power(format!("replica {}", id.letter()), ["restarted", "still down"])
        }
        [Command::CrashNode(id)] => power(node_name(fleet, *id), ["down", "up"]),
        [Command::RestartNode(id)] => power(node_name(fleet, *id), ["restarted", "still down"]),
        [Command::Heal, Command::Partition(_)] => {
            ["with the new partition", "with the previous partition"].map(str::to_owned)
        }
        [Command::SetDaemon { .. }] => with("the automation change"),
        [Command::Order(Order::SetLimit { .. })] => {
            ["with the new time limit", "with the old time limit"].map(str::to_owned)
        }
        [Command::Order(Order::Cancel(_))] => with("the cancellation"),
        [Command::Order(Order::Drain(id))] => power(node_name(fleet, *id), ["drained", "in service"]),
        [Command::Submit { .. } | Command::SubmitJob(_)] => with("the new job"),
        _ if all(Mark::Cut) => with("the partition"),
        _ if all(Mark::Cross) => with("the fault"),
        _ if all(Mark::Mended) => with("the repair"),
        _ => with("the last change"),
    }
}

fn winners(shown: &Course, other: &Course, names: &Names) -> String {
    let who = |course: &Course, how: &str| match (course.gainers, course.best_gain) {
        (1, Some((job, gain))) => format!("{} waited {} {how}", names.job_phrase(job), rounded(gain)),
        (0, _) => format!("no job waited {how}"),
        (jobs, _) => format!("{} waited {how}", counted(jobs.into(), "job")),
    };
    match shown.gainers + other.gainers {
        0 => "So far, the change has made no difference to any job's wait.".to_owned(),
        _ => format!("So far, {}, and {}.", who(other, "longer"), who(shown, "less")),
    }
}

fn wait(jobs: u32) -> String {
    format!("{} pending", counted_are(jobs.into(), "job"))
}

/// Formats a duration rounded to minutes, or to seconds if it is under a minute.
fn rounded(duration: SimDuration) -> String {
    let secs = duration.as_secs_f64();
    let step = if secs < 60.0 { 1.0 } else { 60.0 };
    span(SimDuration::from_secs(((secs / step).round() * step) as u64))
}
