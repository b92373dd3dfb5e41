//! Jobs under one policy.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::OnceLock;

use serde_json::{Map, Value};
use switchyard_engine::metric::Metric;
use switchyard_engine::notes;
use switchyard_engine::trial::Trial;
use switchyard_inputs::Session;
use switchyard_model::{Oracle, Outcome, SimTime};
use switchyard_runs::RunRequest;
use switchyard_runs::recorded::Check;
use switchyard_runs::replay::Replayed;
use switchyard_runs::resolve::SingleRun;
use switchyard_scheduler::Span;
use switchyard_scheduler::metrics::Curves;
use switchyard_settings::FrontEnd;

use crate::options::Options;
use crate::origin::Origin;
use crate::{Error, Simulation, Table, show};

/// The result of [`Simulation::replay`].
pub struct Replay {
    metrics: Map<String, Value>,
    notes: Vec<String>,
    pub(crate) single: SingleRun,
    pub(crate) replayed: Replayed,
    pub(crate) trial: Trial,
    pub(crate) recorded: Option<Check>,
    pub(crate) curves: OnceLock<Curves>,
    pub(crate) call: switchyard_report::report::Source,
    origin: Origin,
}

impl Simulation {
    /// Runs the jobs under one policy, without a control plane.
    ///
    /// # Errors
    /// When a setting or an input is invalid, or a custom scheduler fails.
    pub fn replay(&self) -> Result<Replay, Error> {
        let mut options = Options::new(self, "replay");
        let (input, slowdown) = (options.input()?, options.slowdown()?);
        let spec = options.spec(FrontEnd::Replay)?;
        let mut session = options.session;
        session.keep(switchyard_traces::Keep::Ids);
        let mut single =
            SingleRun::open(RunRequest::new(spec, input), &|policy| self.customize(policy), &mut session)?;
        notes::before_replay(&single, &mut session);
        let (replayed, recorded) = single.replay(&mut |_| (), &mut session)?;
        let trial = Trial::of_replay(&replayed, slowdown.rule(single.run.request.input.generate.as_ref()))
            .priced(single.run.cluster.price);
        notes::after_replay(&single, &replayed, &mut session);
        notes::about_queues(&single, &trial, &mut session);
        trial.queue_notes.not_modeled().into_iter().for_each(|note| session.say(note));
        say_recorded(recorded.as_ref(), &mut session);
        Ok(Replay {
            metrics: metrics_of(&trial),
            origin: Origin::of(&single.instance.workload, self),
            notes: crate::keywords::in_notes(session.into_notes()),
            single,
            replayed,
            trial,
            recorded,
            curves: OnceLock::new(),
            call: show::call("replay", self, &[]),
        })
    }
}

impl Replay {
    /// The name of the policy, with its modifiers.
    pub fn policy(&self) -> &str {
        &self.replayed.run.policy
    }

    /// Every metric that applies, by its ID, and the counts `jobs`, `never_started`, `backfilled` and `preemptions`. With a
    /// `price`, it also has the costs, whose keys end in `_usd`.
    pub const fn metrics(&self) -> &Map<String, Value> {
        &self.metrics
    }

    /// One of the [`metrics`](Self::metrics), such as `mean_pending_s`.
    pub fn metric(&self, id: &str) -> Option<f64> {
        self.metrics.get(id)?.as_f64()
    }

    /// What the command would print on standard error: what was assumed, skipped or ignored.
    pub fn notes(&self) -> &[String] {
        &self.notes
    }

    /// One row for each attempt of a job, in the order of submission. Times are in seconds on the trace's clock.
    ///
    /// `input_id` and `input_row` identify the job in an input table. If the input has dates, `submitted_at`, `started_at` and
    /// `ended_at` are the times in ISO 8601.
    pub fn jobs(&self) -> Table {
        let mut spans: Vec<&Span> = self.replayed.run.spans.iter().collect();
        spans.sort_by_key(|span| (span.submit, span.job, span.attempt));
        let jobs: BTreeMap<_, _> =
            self.single.instance.workload.jobs.iter().map(|job| (job.spec.id, job)).collect();
        let origin = self.single.instance.workload.origin.since(SimTime::ZERO);
        let seconds = |at: SimTime| Value::from((at != SimTime::MAX).then(|| (at + origin).as_secs_f64()));
        let responses = BTreeMap::from_iter(self.replayed.run.response_times());
        let ends = BTreeMap::from_iter(spans.iter().map(|span| ((span.job, span.attempt + 1), span.end)));
        let pending_since = |span: &Span| ends.get(&(span.job, span.attempt)).copied().unwrap_or(span.submit);
        let mut table = Table::default();
        let mut add = |name, value: &dyn Fn(&&Span) -> Value| table.add(name, &spans, value);
        add("job_id", &|span| span.job.0.into());
        if self.single.names.jobs().next().is_some() {
            add("name", &|span| self.single.names.job(span.job).into());
        }
        add("attempt", &|span| span.attempt.into());
        add("user", &|span| jobs.get(&span.job).map(|job| &*job.spec.user).into());
        add("account", &|span| jobs.get(&span.job).map(|job| &*job.spec.account).into());
        add("nodes", &|span| span.placement.len().into());
        add("gpus", &|span| span.placement.total().gpus.into());
        add("cpus", &|span| span.placement.total().cpus.into());
        add("limit_s", &|span| jobs.get(&span.job).map(|job| job.spec.limit.as_secs_f64()).into());
        add("submit_s", &|span| seconds(span.submit));
        add("start_s", &|span| seconds(span.start));
        add("end_s", &|span| seconds(span.end));
        add("wait_s", &|span| span.start.since(pending_since(span)).as_secs_f64().into());
        add("backfilled", &|span| span.backfilled.into());
        add("state", &|span| {
            let recorded = jobs.get(&span.job).filter(|_| span.outcome == Outcome::Failed);
            let outcome = recorded.map_or(span.outcome, |job| Oracle::new().outcome(&job.truth));
            if span.end == SimTime::MAX { "running" } else { state(outcome) }.into()
        });
        add("node_list", &|span| span.placement.to_string().into());
        add("response_s", &|span| responses.get(&span.job).map(|time| time.as_secs_f64()).into());
        self.origin.add_keys(&mut table, &spans, &|span| span.job);
        self.origin.add_dates(&mut table, "submitted_at", &spans, &|span| Some(span.submit));
        self.origin.add_dates(&mut table, "started_at", &spans, &|span| Some(span.start));
        self.origin.add_dates(&mut table, "ended_at", &spans, &|span| Some(span.end));
        table
    }

    /// One row for each job that never started, with its `job_id` and the `reason`.
    pub fn never_started(&self) -> Table {
        let (mut table, jobs) = (Table::default(), &self.replayed.run.never_started);
        table.add("job_id", jobs, &|(job, _)| job.0.into());
        table.add("reason", jobs, &|(_, reason)| format!("{reason} {}", reason.evidence()).trim_end().into());
        self.origin.add_keys(&mut table, jobs, &|(job, _)| *job);
        let submits: BTreeMap<_, _> =
            self.single.instance.workload.jobs.iter().map(|job| (job.spec.id, job.spec.submit)).collect();
        self.origin.add_dates(&mut table, "submitted_at", jobs, &|(job, _)| submits.get(job).copied());
        table
    }
}

impl fmt::Debug for Replay {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Replay")
            .field("policy", &self.policy())
            .field("metrics", &self.metrics)
            .finish_non_exhaustive()
    }
}

pub(crate) const fn state(outcome: Outcome) -> &'static str {
    match outcome {
        Outcome::Completed => "completed",
        Outcome::TimeLimit => "timed_out",
        Outcome::Failed => "failed",
        Outcome::NodeFail => "node_failed",
        Outcome::Preempted => "preempted",
        Outcome::Cancelled => "canceled",
    }
}

pub(crate) fn metrics_of(trial: &Trial) -> Map<String, Value> {
    let summary = &trial.summary;
    let counts = [
        ("jobs", summary.jobs),
        ("never_started", summary.never_started),
        ("backfilled", summary.backfilled),
        ("preemptions", summary.preemptions),
    ];
    let counts = counts.map(|(key, count)| (key.to_owned(), count.into()));
    let value = |metric: &Metric| Some((metric.id().to_owned(), metric.of(trial)?.into()));
    let costs = trial.costs().into_iter().map(|(key, cost)| (key, cost.into()));
    // Programs read these without checking for them, so a mean of nothing is null instead of absent.
    let usual = {
        use Metric::*;
        [
            MeanWait,
            MedianWait,
            P95Wait,
            MaxWait,
            Slowdown,
            MeanToLastStart,
            MedianToLastStart,
            P95ToLastStart,
            MaxToLastStart,
            LastAttemptSlowdown,
        ]
    };
    let missing = usual.into_iter().filter(|metric| metric.of(trial).is_none());
    let missing = missing.map(|metric| (metric.id().to_owned(), Value::Null));
    Metric::ALL.iter().filter_map(value).chain(missing).chain(counts).chain(costs).collect()
}

/// Says how the run compares with the waits that its trace recorded.
pub(crate) fn say_recorded(check: Option<&Check>, session: &mut Session) {
    crate::warnings::about_fit(check, session);
    let Some(check) = check else { return };
    session.say(check.warning().unwrap_or_else(|| check.headline()));
    session.say_all(check.slices_note());
    session.say_all(check.calibration_note());
}
