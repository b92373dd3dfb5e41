//! Follow: shows a script's replay in the cluster, from the arrival of the job that waits longest until it starts.

use std::collections::BTreeSet;

use switchyard_actions::pace;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{counted, shape, span};
use switchyard_engine::compare::Subject;
use switchyard_engine::compare::scoreboard::LongestWait;
use switchyard_format::spelled;
use switchyard_model::{CollectTree, JobId, SimDuration, SimTime};
use switchyard_runs::run_source::RunSource;
use switchyard_scheduler::Policy;
use switchyard_sim::{LateStart, World};
use switchyard_workload::LimitModel;

use crate::captions::{Caption, Focus, Topic};

/// How long the wait takes on the wall clock, in seconds.
const WATCH_SECS: f64 = 20.0;
/// Long enough for the started job to appear on its nodes.
const LAUNCH: SimDuration = SimDuration::from_secs(2);

#[derive(Clone, Debug, PartialEq)]
pub struct Follow {
    pub(super) longest: LongestWait,
    pub(super) policy: Policy,
    pub(super) limits: LimitModel,
}

impl Follow {
    /// Prepares the world at the job's arrival.
    ///
    /// # Errors
    /// When the run can't begin at that time.
    pub fn start(&self, source: &RunSource) -> Result<LateStart, String> {
        let (policy, at) = (self.policy.clone(), self.longest.submit);
        let mut source = source.clone();
        source.scenario = Subject::of(&source).opened_at(&policy.name, self.limits, at).scenario;
        source.scenario.policies.retain(|own| own.name != policy.name);
        source.scenario.policies.push(policy);
        source.instant_start(at).map_err(|error| error.to_string())
    }

    pub fn speed(&self) -> f64 {
        pace::clamp((self.longest.start.since(self.longest.submit).as_secs_f64() / WATCH_SECS).ceil())
    }

    pub fn end(&self) -> SimTime {
        self.longest.start + LAUNCH
    }

    /// `progress` is from 0 to 1.
    pub fn loading_caption(&self, world: &World, progress: f64) -> Caption {
        let title = format!("Replaying your script until job {} arrives…", world.job_name(self.longest.job));
        Caption::new(Topic::Script, title, format!("{:.0}% done", 100.0 * progress))
    }

    pub fn caption(&self, world: &World) -> Option<Caption> {
        let LongestWait { job, submit, .. } = self.longest;
        let mut from_job = world.jobs().iter().skip_while(|other| other.spec.id != job);
        let (spec, name) = (&from_job.next()?.spec, world.job_name(job));
        let mut later: BTreeSet<JobId> = from_job
            .take_while(|other| other.spec.submit <= world.now())
            .map(|other| other.spec.id)
            .collect_tree();
        let attempts = || {
            (0..world.attempts().len())
                .rev()
                .filter_map(|index| world.attempts().get(index))
                .take_while(|attempt| attempt.from >= submit)
        };
        let own: Vec<_> = attempts().filter(|attempt| attempt.job == job).collect();
        let started = own.first().map(|attempt| attempt.from);
        let passed = attempts()
            .filter(|attempt| started.is_none_or(|at| attempt.from < at) && later.remove(&attempt.job))
            .count();
        let (passed, wait) = (
            counted(passed as u64, "later job"),
            spelled(started.unwrap_or(world.now()).since(submit).as_secs_f64()),
        );
        let needs = format!("It needs {} for up to {}.", shape(&spec.shape), span(spec.limit));
        // The caption holds still, so the numbers that count up are in the label.
        let stops = own.iter().filter(|attempt| attempt.lost.is_some()).count() as u64;
        let (title, body, label) = if stops > 0 {
            (
                format!("Job {name} takes turns with other jobs."),
                needs,
                format!("Job {name}: stopped {}", counted(stops, "time")),
            )
        } else if started.is_some() {
            (
                format!("Job {name} started after {wait}."),
                format!("It was passed by {passed}."),
                format!("Job {name} started"),
            )
        } else {
            (
                format!("Job {name} is pending under your scheduler."),
                needs,
                format!("Job {name}: passed by {passed}"),
            )
        };
        let focus = Focus { pinned_job: Some(job), ..Focus::of_pointers(&[(Thing::Job(job), label)], true) };
        Some(Caption { focus, ..Caption::new(Topic::Script, title, body) })
    }
}
