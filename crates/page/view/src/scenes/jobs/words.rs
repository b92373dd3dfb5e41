//! The caption and the leading number of Jobs by hand.

use std::cmp::Ordering;

use switchyard_controls::scenes::Scene;
use switchyard_exercises::job_table::{JobTable, Minutes, Rule};
use switchyard_format::{counted, listed_up_to};
use switchyard_sim::World;

use super::{Solved, TableView};
use crate::captions::{Caption, LabLink, Tone, Topic};
use crate::cost::Cost;
use crate::scenes::Lead;
use crate::scenes::own_caption::ending;

const LAB: LabLink = LabLink { name: "backfill", title: "Backfill", question: "Which jobs can skip ahead?" };

/// Narrates the event that the visitor has stepped to. At other times it sums up the schedule, unless that is hidden.
pub(super) fn caption(view: &TableView, world: &World) -> Caption {
    let Solved { table, schedule, sooner, .. } = &*view.solved;
    let latest = schedule.events.iter().copied().rfind(|at| *at <= view.now);
    let is_on_event = latest.is_some_and(|at| at.moment() == world.now() && at.0 > 0 && at < schedule.end());
    if is_on_event || !view.reveals_means() {
        let title = latest.map_or("No job has arrived yet.".to_owned(), |at| event(&view.solved, at));
        let pending = world.plan().into_iter().flat_map(|plan| &plan.waiting);
        let queue: Vec<String> = pending.map(|job| table.names.get(job.job.0 as usize - 1)).collect();
        let queue = if queue.is_empty() { "empty".to_owned() } else { queue.join(", ") };
        return Caption::new(
            Topic::JobTable,
            title,
            format!("The queue is {queue}. {}", table.explanation()),
        );
    }
    let advice = sooner.map(|(job, start)| {
        let (name, row) = (table.names.get(job), table.rows[job]);
        format!("The scheduler only knows {name}'s {}-minute limit, not its runtime. Change it to {}, and {name} starts at {start} instead of {}.", row.limit, row.runtime, schedule.starts[job])
    });
    let mut caption =
        Caption::new(Topic::JobTable, summary(&view.solved), advice.unwrap_or_else(|| table.explanation()));
    if view.now >= schedule.end() {
        caption.offers.extend(ending(Scene::Scheduler));
    }
    caption
}

fn names(table: &JobTable, jobs: &[usize]) -> String {
    listed_up_to(5, jobs.iter().map(|job| table.names.get(*job)).collect(), "and")
}

fn summary(solved: &Solved) -> String {
    let Solved { table, schedule, means, .. } = solved;
    let longest = schedule.waits.iter().enumerate().rev().max_by_key(|(_, wait)| **wait);
    let Some((job, wait)) = longest.filter(|(_, wait)| wait.0 > 0) else {
        return "No job has to wait.".to_owned();
    };
    let own = schedule.mean_wait();
    let (fcfs, minutes) = (means.first().map_or(own, |(_, mean)| *mean), counted(own, "minute"));
    match (table.rule, own.cmp(&fcfs)) {
        (Rule::Fcfs, _) => {
            format!(
                "Under FCFS, job {} has the longest wait: {}.",
                table.names.get(job),
                counted(wait, "minute")
            )
        }
        (Rule::Backfill, _) => backfilled(solved),
        (_, Ordering::Equal) => format!("The mean wait is {minutes}, the same as under FCFS."),
        (_, Ordering::Less) => format!("The mean wait falls to {minutes}, from {fcfs} under FCFS."),
        (_, Ordering::Greater) => format!("The mean wait rises to {minutes}, from {fcfs} under FCFS."),
    }
}

fn backfilled(Solved { table, schedule, .. }: &Solved) -> String {
    let (jobs, place) = (0..table.rows.len(), |job: &usize| (table.rows[*job].arrival, *job));
    // The job that was first in the queue when this one passed it.
    let passed = |job: usize| {
        let later = jobs.clone().filter(|other| schedule.starts[*other] > schedule.starts[job]);
        later.min_by_key(place).filter(|head| place(head) < place(&job))
    };
    let Some(head) = jobs.clone().find_map(passed) else {
        return "No job can skip ahead, so backfill is the same as FCFS.".to_owned();
    };
    match &jobs.clone().filter(|job| passed(*job) == Some(head)).collect::<Vec<_>>()[..] {
        [job] => format!(
            "Job {} skips ahead because it can't delay job {}.",
            table.names.get(*job),
            table.names.get(head)
        ),
        several => {
            format!(
                "Jobs {} skip ahead because they can't delay job {}.",
                names(table, several),
                table.names.get(head)
            )
        }
    }
}

fn event(Solved { table, schedule, .. }: &Solved, at: Minutes) -> String {
    let begins = |job| schedule.turns.iter().any(|turn| turn.job == job && turn.start == at);
    let stops = |job| schedule.turns.iter().any(|turn| turn.job == job && turn.end == at);
    let mut clauses = Vec::new();
    let mut say = |one: &str, many: &str, applies: &dyn Fn(usize) -> bool| {
        let jobs: Vec<usize> = (0..table.rows.len()).filter(|job| applies(*job)).collect();
        if !jobs.is_empty() {
            clauses.push(format!("{} {}", names(table, &jobs), if jobs.len() == 1 { one } else { many }));
        }
    };
    let (arrives, starts) =
        (|job: usize| table.rows[job].arrival == at, |job: usize| schedule.starts[job] == at);
    say("ends", "end", &|job| schedule.ends[job] == at);
    say("arrives", "arrive", &|job| arrives(job) && !starts(job));
    say("is preempted", "are preempted", &|job| stops(job) && !begins(job) && schedule.ends[job] > at);
    say("starts on arrival", "start on arrival", &|job| arrives(job) && starts(job));
    say("starts", "start", &|job| !arrives(job) && starts(job));
    say("resumes", "resume", &|job| begins(job) && !stops(job) && !starts(job));
    say("moves", "move", &|job| begins(job) && stops(job));
    let last = clauses.pop().unwrap_or_default();
    if clauses.is_empty() {
        format!("At {at}, {last}.")
    } else {
        format!("At {at}, {}, and {last}.", clauses.join(", "))
    }
}

pub(super) fn lead(view: &TableView) -> Lead {
    let [value, ..] = view.answers(None);
    let about =
        "A job's turnaround is its end minus its arrival. Its wait is its turnaround minus its runtime.";
    let number = Cost {
        label: "Mean wait",
        value,
        unit: "min".to_owned(),
        detail: String::new(),
        about,
        tone: Tone::Plain,
    };
    Lead::new(number, LAB)
}
