//! A scheduling pass in which a custom scheduler decides which jobs start.

use std::collections::BTreeMap;

use super::{ClusterView, CustomError, CustomOrder, Runner};
use crate::pass::Pass;
use crate::pass::explain::PassOutcome;
use crate::{Pending, Reason};

/// The state of [`Discipline::Custom`](crate::Discipline::Custom).
#[derive(Clone, Debug, Default)]
pub(crate) struct CustomPass {
    runner: Option<Runner>,
}

impl CustomPass {
    pub(crate) fn error(&self) -> Option<&CustomError> {
        self.runner.as_ref()?.error()
    }

    pub(crate) fn run<'a>(&mut self, pass: &mut Pass<'a>) {
        if self.runner.is_none() {
            self.runner = pass.policy.order.custom().map(CustomOrder::runner);
        }
        let queue: Vec<&'a Pending> = pass.ranking.entries().filter_map(|entry| pass.job_of(entry)).collect();
        let eligible: Vec<_> =
            queue.iter().copied().filter(|job| pass.out_of_the_plan(job).is_none()).collect();
        let chosen = self.choose(pass, &eligible);
        let mut has_started = vec![false; eligible.len()];
        let mut first_pending = 0;
        // Without a working scheduler, jobs start in queue order until one doesn't fit.
        for position in chosen.clone().unwrap_or_else(|| (0..eligible.len()).collect()) {
            let job = eligible[position];
            // The scheduler doesn't see a site's limits and licenses, so they can still hold the job back.
            let placement = pass.attempt(job, None).ok().filter(|_| pass.out_of_the_plan(job).is_none());
            match placement {
                Some(placement) => pass.start(job, placement, position > first_pending),
                None if chosen.is_some() => continue,
                None => break,
            }
            has_started[position] = true;
            while has_started.get(first_pending) == Some(&true) {
                first_pending += 1;
            }
        }
        if pass.explains {
            let head = eligible.get(first_pending).filter(|_| chosen.is_none());
            explain(pass, &queue, head.copied());
        }
    }

    /// The positions in `eligible` of the jobs to start, or `None` if the scheduler has failed.
    fn choose(&self, pass: &Pass<'_>, eligible: &[&Pending]) -> Option<Vec<usize>> {
        if eligible.is_empty() {
            return Some(Vec::new());
        }
        let mut cluster = ClusterView::new(pass, eligible);
        self.runner.as_ref()?.schedule(&mut cluster)?;
        let positions: BTreeMap<_, _> = eligible.iter().map(|job| job.spec.id).zip(0..).collect();
        Some(cluster.started.iter().filter_map(|job| positions.get(job).copied()).collect())
    }
}

/// Gives each job that stays pending its reason. `head` is the job that blocks the queue after the scheduler has failed.
fn explain<'a>(pass: &mut Pass<'a>, queue: &[&'a Pending], head: Option<&Pending>) {
    for &job in queue {
        if pass.starts.iter().any(|(_, start)| start.job == job.spec.id) {
            continue;
        }
        match (pass.out_of_the_plan(job).or_else(|| pass.attempt(job, None).err()), head) {
            (Some(outcome), _) => pass.note(job, outcome),
            (None, Some(head)) => pass.note(job, PassOutcome::FitsBehindHead { head: head.spec.id }),
            (None, None) => pass.note_reason(job, Reason::NotChosen),
        }
    }
}
