//! Jobs by hand: a table of jobs that the visitor types, and what each policy does with it.

mod chart;
mod slide;
mod solution;
mod words;

use std::sync::Arc;

use switchyard_actions::words::counted;
use switchyard_controls::intent::Intent;
use switchyard_controls::scenes::jobs::TableSession;
use switchyard_controls::switch::SwitchView;
use switchyard_exercises::job_table::{EXAMPLES, JobTable, Minutes, Rule, Schedule, TableIntent};
use switchyard_model::SimTime;
use switchyard_scheduler::metrics::Window;

use super::cluster::Cluster;
use super::{Button, ButtonIcon, Choice, Clicker, Menu, Run, SceneControl, SceneModel, SceneView, Strip};
use crate::captions::Caption;
use crate::situation::Situation;
use crate::staging::Staging;

/// A table and its results.
#[derive(Debug)]
pub struct Solved {
    pub table: JobTable,
    pub schedule: Schedule,
    /// The mean wait under each policy.
    pub means: Vec<(Rule, Minutes)>,
    node_names: Vec<Arc<str>>,
    /// A job that backfill would start sooner if its limit were exact, and when.
    sooner: Option<(usize, Minutes)>,
}

impl Solved {
    fn of(run: Run<'_>) -> Option<Solved> {
        let table = run.session::<TableSession>()?.table.clone();
        let schedule = table.schedule()?;
        let mean = |rule| Some((rule, table.under(rule).schedule()?.mean_wait()));
        let mut padded = table.rows.iter().enumerate().filter(|(_, row)| table.limit(row) > row.runtime);
        let sooner = padded.find_map(|(job, row)| {
            let mut exact = table.clone();
            exact.rows[job].limit = row.runtime;
            let start = exact.schedule()?.starts[job];
            (start < schedule.starts[job]).then_some((job, start))
        });
        let node_names = run.world().fleet().nodes().iter().map(|node| Arc::clone(&node.name)).collect();
        Some(Solved {
            means: Rule::ALL.into_iter().filter_map(mean).collect(),
            table,
            schedule,
            node_names,
            sooner,
        })
    }
}

/// The table at one instant.
#[derive(Clone, Debug)]
pub struct TableView {
    pub solved: Arc<Solved>,
    pub now: Minutes,
}

impl TableView {
    /// Whether the class may see what happens at this time.
    fn reveals(&self, at: Minutes) -> bool {
        !self.solved.table.hides_answers || at <= self.now
    }

    pub fn reveals_means(&self) -> bool {
        self.reveals(self.solved.schedule.end())
    }

    /// The wait, turnaround and response time of a job, or else their means. Each is a question mark while it is hidden.
    pub fn answers(&self, job: Option<usize>) -> [String; 3] {
        let schedule = &self.solved.schedule;
        let (known_at, times) = match job {
            Some(job) => (
                schedule.ends[job],
                [schedule.waits[job], schedule.turnarounds[job], schedule.responses[job]],
            ),
            None => {
                (schedule.end(), [schedule.mean_wait(), schedule.mean_turnaround(), schedule.mean_response()])
            }
        };
        times.map(|time| if self.reveals(known_at) { time.to_string() } else { "?".to_owned() })
    }
}

#[derive(Debug, Default)]
struct Jobs {
    /// The number of the run that `solved` is for.
    run: Option<u64>,
    solved: Option<Arc<Solved>>,
}

pub(super) fn model() -> impl SceneModel {
    Jobs::default()
}

impl SceneModel for Jobs {
    fn advance(&mut self, run: Run<'_>) -> bool {
        let is_new = self.run.replace(run.number) != Some(run.number);
        if is_new {
            self.solved = Solved::of(run).map(Arc::new);
        }
        is_new
    }

    fn view(&self, run: Run<'_>, now: &Situation, story: Option<&Caption>) -> SceneView {
        let world = run.world();
        let solved =
            if self.run == Some(run.number) { self.solved.clone() } else { Solved::of(run).map(Arc::new) };
        // After a fault or another action, the table doesn't describe the cluster until that is undone.
        let Some(solved) = solved.filter(|_| world.interventions().is_empty()) else {
            return Cluster.view(run, now, story);
        };
        let view = TableView { solved, now: Minutes::at(world.now()) };
        let table = &view.solved.table;
        let size =
            |nodes: u32| (counted(nodes.into(), "node"), Intent::edit_setting("nodes", &nodes.to_string()));
        SceneView {
            name: run.heading(),
            caption: Some(words::caption(&view, world)),
            lead: Some(words::lead(&view)),
            strip: Some(Strip {
                chart: Arc::new(view.clone()),
                height: (72.0 + 32.0 * table.nodes as f32).max(136.0),
                period: Some(Window { from: SimTime::ZERO, to: view.axis().1.moment() }),
                steppers: Vec::new(),
            }),
            controls: controls(table),
            size: Some(Menu {
                label: size(table.nodes).0,
                about: "The size of the cluster. One node is the single CPU of a textbook exercise",
                items: (1..=JobTable::MOST_NODES).map(size).collect(),
            }),
            clicker: Some(Clicker {
                back: Intent::JobTable(TableIntent::PreviousEvent),
                next: Intent::JobTable(TableIntent::NextEvent),
            }),
            slide: Some(Arc::new(slide::Slide(view.clone()))),
            table: Some(view),
            staging: Some(Staging { has_queue_beside: true, hides_replicas: true, ..Staging::default() }),
            is_precomputed: true,
            ..SceneView::default()
        }
    }
}

fn controls(table: &JobTable) -> Vec<SceneControl> {
    let next = Button {
        name: "Next event",
        short: "Next event",
        icon: ButtonIcon::Next,
        about: "Go to the next time that a job arrives, starts or stops",
        intent: Intent::JobTable(TableIntent::NextEvent),
        is_main: true,
    };
    let policy = Choice {
        name: "Policy",
        about: "FCFS is first come, first served. SJF is shortest job first, SRTF is shortest remaining time first, and RR is round robin.",
        options: Rule::ALL
            .map(|rule| (rule.abbreviation().to_owned(), Intent::edit_setting("policy", rule.name())))
            .into(),
        current: table.rule as usize,
        predicted: None,
        is_main: false,
    };
    let (act, value) = if table.hides_answers { ("Show answers", "1") } else { ("Hide answers", "0") };
    let switch = SwitchView {
        name: "Hide answers",
        on: table.hides_answers,
        asked: None,
        act: act.to_owned(),
        intent: Intent::edit_setting("answers", value),
        words: "Goes back to time 0, and hides each result until Next event reaches it.".to_owned(),
    };
    let examples = EXAMPLES
        .iter()
        .zip(0..)
        .map(|((title, _), index)| ((*title).to_owned(), Intent::JobTable(TableIntent::Example(index))));
    vec![
        SceneControl::Button(next),
        SceneControl::Segments(policy),
        SceneControl::Switch { switch, is_main: false },
        SceneControl::Menu(Menu {
            label: "Examples".to_owned(),
            about: "Replace the table with a worked example",
            items: examples.collect(),
        }),
    ]
}
