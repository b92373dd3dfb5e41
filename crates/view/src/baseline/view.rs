//! The difference between the two courses, in words.

use std::sync::Arc;

use serde_json::{Value, json};
use switchyard_model::{Fleet, JobId, SimDuration, SimTime};
use switchyard_sim::{Command, Intervention};

use super::{Course, Difference};
use crate::automation::tally_rows;
use crate::commands::describe_command;
use crate::mark::Mark;
use crate::words::{capitalised, counted, grouped, node_name, span, unit};

/// A line of the table.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub name: String,
    /// Its definition.
    pub about: &'static str,
    pub shown: String,
    pub other: String,
}

/// The course that the scene shows beside the other one. Usually the other one is the baseline.
#[derive(Clone, Debug, PartialEq)]
pub struct BaselineView {
    /// What the other course is called: "with backfill".
    pub label: String,
    /// Whether the scene shows the baseline.
    pub swapped: bool,
    /// Whether the act was about scheduling, so that the figures are all there is to see of it.
    pub is_main_news: bool,
    /// The moment of the act.
    pub since: SimTime,
    pub headline: String,
    /// What is compared.
    pub intro: String,
    pub rows: Vec<Row>,
    /// Who gains and who loses.
    pub winners: String,
    /// All in one sentence.
    pub sentence: String,
    /// Whether the mean waits are a minute or more apart.
    pub telling: bool,
    /// Jobs that wait in the scene and have started in the other course, with their starts.
    pub started_there: Vec<(JobId, SimTime)>,
    pub difference: Arc<Difference>,
}

impl BaselineView {
    /// Words the difference that `act` has made.
    pub fn of(fleet: &Fleet, act: &[Intervention], difference: Arc<Difference>, swapped: bool) -> Self {
        let mut names = match [&difference.with, &difference.without].map(|course| course.is_kubernetes) {
            [with, without] if with == without => act_name(fleet, act),
            systems => systems
                .map(|is_kubernetes| if is_kubernetes { "with Kubernetes" } else { "with Slurm" }.to_owned()),
        };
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
            row("jobs wait", "Submitted and not running.", |course| grouped(course.waiting.into())),
            row("jobs run", "Started and not ended.", |course| grouped(course.running.into())),
            row(
                &format!("mean idle {}s", unit(fleet)),
                "Without a job, dead nodes included: the mean since your act.",
                |course| grouped(course.idle.into()),
            ),
            row(
                "mean wait",
                "Time waited since your act, per job that waited then or came later. Those that still wait count too. One run, with one seed.",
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
                "{}: {} {}, on average {} idle {}; mean wait since then {} {}.",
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
                " Not in the mean: {} that the cluster took only {name}.",
                counted(course.own_jobs.into(), "job")
            );
        }
        let tally = tally_rows(&shown.tally, Some(&other.tally));
        rows.extend(tally.into_iter().take(3).filter(|row| row.shown != "0" || row.other != "0"));
        let is_switch = |one: &Intervention| describe_command(fleet, &one.command).mark == Mark::Switch;
        BaselineView {
            headline: format!("{}. {}: {}.", wait(shown.waiting), capitalised(&label), rows[0].other),
            intro: format!("Same jobs, {} {name}:", rounded(difference.at.since(difference.since))),
            winners: winners(shown, other),
            telling: shown.mean_wait.as_micros().abs_diff(other.mean_wait.as_micros()) >= 60_000_000,
            started_there: other.started.clone(),
            is_main_news: swapped || act.iter().all(is_switch),
            since: difference.since,
            label,
            swapped,
            rows,
            sentence,
            difference,
        }
    }

    /// For `switchyard_state()` and `switchyard run --baseline --json`.
    pub fn json(&self) -> Value {
        let course = |course: &Course| {
            json!({
                "waiting": course.waiting,
                "running": course.running,
                "idle": course.idle,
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

    /// The course in the scene, and the other one.
    pub fn courses(&self) -> [&Course; 2] {
        courses(&self.difference, self.swapped)
    }
}

const fn courses(Difference { with, without, .. }: &Difference, swapped: bool) -> [&Course; 2] {
    if swapped { [without, with] } else { [with, without] }
}

/// What the course with an act is called, and the one without it.
pub fn act_name(fleet: &Fleet, act: &[Intervention]) -> [String; 2] {
    let with = |what: &str| [format!("with {what}"), format!("without {what}")];
    let power = |host: String, states: [&str; 2]| states.map(|state| format!("with {host} {state}"));
    let commands: Vec<_> = act.iter().map(|one| &one.command).collect();
    let all = |mark| commands.iter().all(|command| describe_command(fleet, command).mark == mark);
    match commands[..] {
        [Command::SetBackfill(true)] => with("backfill"),
        [Command::SetBackfill(false)] => ["without backfill", "with backfill"].map(str::to_owned),
        [Command::SetPolicy(_)] => ["with the new policy", "with the old policy"].map(str::to_owned),
        [Command::CrashReplica(id)] => power(id.letter().into(), ["off", "on"]),
        [Command::RestartReplica(id)] => power(id.letter().into(), ["on", "off"]),
        [Command::CrashNode(id)] => power(node_name(fleet, *id), ["off", "on"]),
        [Command::RestartNode(id)] => power(node_name(fleet, *id), ["on", "off"]),
        _ if all(Mark::Cut) => with("the cut"),
        _ if all(Mark::Cross) => with("the fault"),
        _ if all(Mark::Mended) => with("the repair"),
        _ => with("the change"),
    }
}

fn winners(shown: &Course, other: &Course) -> String {
    let who = |course: &Course, how: &str| match (course.gainers, course.best_gain) {
        (1, Some((job, gain))) => format!("job {} waited {} {how}", job.0, rounded(gain)),
        (0, _) => format!("no job waited {how}"),
        (jobs, _) => format!("{} waited {how}", counted(jobs.into(), "job")),
    };
    match shown.gainers + other.gainers {
        0 => "So far no job has waited longer for it, and none has waited less.".to_owned(),
        _ => format!("So far {}, and {}.", who(other, "longer"), who(shown, "less")),
    }
}

fn wait(jobs: u32) -> String {
    format!("{} {}", counted(jobs.into(), "job"), if jobs == 1 { "waits" } else { "wait" })
}

/// To the minute from a minute on, else to the second.
fn rounded(duration: SimDuration) -> String {
    let secs = duration.as_secs_f64();
    let step = if secs < 60.0 { 1.0 } else { 60.0 };
    span(SimDuration::from_secs(((secs / step).round() * step) as u64))
}
