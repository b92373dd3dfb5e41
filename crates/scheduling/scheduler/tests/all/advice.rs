//! Advice does what it promises when it is followed, on random sites with limits, reservations and checkpoints.

use std::sync::Arc;

use proptest::prelude::*;
use switchyard_model::{Job, JobId, JobSpec, Oracle, Outcome, SimDuration, SimTime, Truth, duration};
use switchyard_scheduler::{
    Conditions, Excess, Limited, Overrun, Policy, Proposal, Reason, ReplayOptions, ReservationProblem, Run,
    StepwiseReplay, cap_limits,
};

use crate::harness::at;
use crate::random_sites::{Case, cases, simple_cases};
use crate::textbook::policy;

const POLICIES: &[&str] = &[
    "fcfs",
    "easy",
    "easy-machine",
    "conservative",
    "conservative-machine",
    "slurm",
    "slurm+bf_resolution=1+bf_interval=2+sched_interval=2",
    "slurm+bf_resolution=600+bf_interval=45",
    "srtf",
    "rr",
];

#[derive(Clone, Debug)]
struct Setup {
    case: Case,
    policy: Policy,
    conditions: Conditions,
    overrun: Overrun,
}

/// The random cases last a minute or two. This factor makes them long enough for Slurm's timers to matter.
const SLOWER: u64 = 13;

fn setups() -> impl Strategy<Value = Setup> {
    let parts =
        (prop_oneof![cases().boxed(), simple_cases().boxed()], prop::sample::select(POLICIES), any::<bool>());
    parts.prop_map(|(mut case, name, has_checkpoints)| {
        let longer = |time: &mut SimDuration| *time = time.saturating_mul(SLOWER);
        let later = |time: &mut SimTime| *time = SimTime::from_micros(time.as_micros() * SLOWER);
        for job in &mut case.jobs {
            job.truth = Truth::new(Oracle::new().runtime(&job.truth).saturating_mul(SLOWER));
            let spec = Arc::make_mut(&mut job.spec);
            longer(&mut spec.limit);
            later(&mut spec.submit);
        }
        let site = Arc::make_mut(&mut case.site);
        site.reservations.iter_mut().flat_map(|one| [&mut one.start, &mut one.end]).for_each(later);
        site.partitions.iter_mut().filter_map(|one| one.max_time.as_mut()).for_each(longer);
        site.qos.iter_mut().filter_map(|one| one.limits.wall.as_mut()).for_each(longer);
        site.associations.iter_mut().filter_map(|one| one.limits.wall.as_mut()).for_each(longer);
        let mut conditions = Conditions::default();
        conditions.reliability.checkpoint = has_checkpoints.then_some(SimDuration::from_secs(50));
        conditions.reliability.checkpoint_write = SimDuration::from_secs(11);
        Setup { case, policy: policy(name).unwrap(), conditions, overrun: Overrun::Kill }
    })
}

impl Setup {
    fn given(&self, job: JobId) -> Proposal {
        Proposal::new(
            JobSpec::clone(&self.case.jobs[job.0 as usize].spec),
            self.policy.clone(),
            Arc::clone(&self.case.site),
        )
    }

    fn begin(&self, proposal: &Proposal) -> StepwiseReplay<'static> {
        let (fleet, mut jobs) = (Arc::clone(&self.case.fleet), self.case.jobs.clone());
        jobs[proposal.job.id.0 as usize].spec = Arc::new(proposal.job.clone());
        let options = ReplayOptions {
            site: Arc::clone(&proposal.site),
            overrun: self.overrun,
            ..ReplayOptions::default()
        };
        match self.conditions.reliability.checkpoint {
            Some(_) => {
                StepwiseReplay::under(fleet, &jobs, &proposal.policy, options, &self.conditions).unwrap()
            }
            None => StepwiseReplay::new(fleet, &jobs, &proposal.policy, options).unwrap(),
        }
    }

    fn run(&self, proposal: &Proposal) -> Run {
        let mut replay = self.begin(proposal);
        while replay.advance(SimTime::MAX).unwrap() {}
        replay.finish()
    }

    fn start(&self, proposal: &Proposal) -> Option<SimTime> {
        self.run(proposal).spans.iter().find(|span| span.job == proposal.job.id).map(|span| span.start)
    }

    /// The jobs that start here, but not in `changed`. Any change of timing can make a job miss its reservation or its
    /// dependency, or put it on nodes that count more toward a limit on resources, so those are left out.
    fn lost_in(&self, changed: &Setup) -> Vec<(JobId, Reason)> {
        let [before, mut after] =
            [self, changed].map(|setup| setup.run(&setup.given(JobId(0))).never_started);
        after.retain(|(job, reason)| {
            before.iter().all(|(other, _)| other != job)
                && !matches!(
                    reason,
                    Reason::Limit {
                        excess: Excess { limited: Limited::Cpus | Limited::Gpus | Limited::Nodes, .. },
                        ..
                    } | Reason::Dependency { .. }
                        | Reason::DependencyNeverSatisfied { .. }
                        | Reason::Reservation {
                            problem: ReservationProblem::Over { .. } | ReservationProblem::Closing { .. },
                            ..
                        }
                )
        });
        after
    }
}

fn duration_between(text: &str, before: &str, after: &str) -> Option<SimDuration> {
    duration::parse(text.split_once(before)?.1.split_once(after)?.0).ok()
}

proptest! {
    #[test]
    fn following_the_advice_starts_the_job(setup in setups(), now in 10 * SLOWER..70 * SLOWER) {
        let snapshot = setup.begin(&setup.given(JobId(0))).snapshot(at(now)).unwrap();
        for waiting in &snapshot.plan.waiting {
            let mut edited = setup.given(waiting.job);
            let advice = snapshot.advice(&edited, &|proposal| Some(setup.begin(proposal))).unwrap();
            let text = format!("job {}: {}", waiting.job, advice.text);
            for (proposal, start) in &advice.changes {
                prop_assert!(setup.start(proposal).is_some_and(|real| real <= *start), "{text}");
            }
            // A user has only the words, so follow those too.
            if let Some(limit) = duration_between(&text, "With a time limit of ", " or less") {
                let latest = advice.changes[0].1.max(at(now));
                prop_assert!(limit < edited.job.limit || latest > at(now), "{text}");
                for limit in [limit, SimDuration::from_micros(limit.as_micros() / 2)] {
                    edited.job.limit = limit;
                    prop_assert!(setup.start(&edited).is_some_and(|real| real <= latest), "{limit} for {text}");
                }
            } else if let Some(limit) = duration_between(&text, "Request at most ", ".") {
                edited.job.limit = limit;
                prop_assert_eq!(setup.start(&edited).is_none(), text.contains("not enough"), "{}", text);
            }
        }
    }

    #[test]
    fn extending_limits_cuts_off_no_job_and_loses_none(setup in setups()) {
        let extended = Setup { overrun: Overrun::Extend, ..setup.clone() };
        prop_assert_eq!(setup.lost_in(&extended), []);
        prop_assert!(extended.run(&extended.given(JobId(0))).spans.iter().all(|span| span.outcome != Outcome::TimeLimit));
    }

    #[test]
    fn generated_limits_lose_no_job(setup in setups(), factor in 1u64..5) {
        let mut padded = setup.clone();
        let Case { jobs, fleet, site } = &mut padded.case;
        let pad = |job: &mut Job| std::mem::replace(&mut Arc::make_mut(&mut job.spec).limit, Oracle::new().runtime(&job.truth).saturating_mul(factor));
        let originals: Vec<_> = jobs.iter_mut().map(pad).collect();
        cap_limits(jobs, &originals, fleet, site);
        prop_assert_eq!(setup.lost_in(&padded), []);
    }

    #[test]
    fn checkpoints_lose_no_job(setup in setups()) {
        prop_assert_eq!(Setup { conditions: Conditions::default(), ..setup.clone() }.lost_in(&setup), []);
    }
}
