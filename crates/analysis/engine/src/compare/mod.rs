//! Runs several policies on the same workloads, for the command, the library and the page.

mod experiment;
pub mod plan;
pub mod scoreboard;
mod subject;
mod variants;

use std::sync::Arc;

pub use experiment::Experiment;
pub use plan::{Compared, Plan};
pub use subject::Subject;
use switchyard_format::counted;
use switchyard_inputs::{Error, Session, refuse};
use switchyard_runs::recorded::Check;
use switchyard_runs::replay::{has_teams, reservations_caveat};
use switchyard_runs::replicate::Replicate;
use switchyard_runs::resolve::{Inputs, check_config_is_used};
use switchyard_runs::{ResolvedRun, RunRequest, unused};
use switchyard_scheduler::Policy;
use switchyard_settings::{Unused, Variant};
use switchyard_traces::kubernetes::PodTrace;
pub use variants::{check_at_least_two, variants, with_custom_copies};

use crate::comparison::Design;
use crate::executor::Executor;
use crate::notes;
use crate::runner::{Footing, Wanted};
use crate::trial::Trial;

/// A comparison that is ready to run. The first policy is the baseline.
pub struct Compare {
    pub experiment: Experiment,
    pub variants: Vec<Variant>,
    pub unused: Vec<Unused>,
}

/// What a comparison keeps besides the summary of each replay.
#[derive(Clone, Copy, Debug, Default)]
pub struct Keep {
    /// Whether to keep the curves of the first workload.
    pub curves: bool,
    /// Whether to keep the detailed metrics.
    pub metrics: bool,
    /// Whether to keep the whole [replay](Trial::replay) of the first workload.
    pub replays: bool,
}

/// The results of a comparison.
pub struct Runs {
    pub design: Design,
    /// Indexed by policy, then by workload.
    pub trials: Vec<Vec<Trial>>,
    /// How the replays compare with the trace's recorded waits, if it has any.
    pub recorded: Option<Check>,
    pub footing: Footing,
}

impl Compare {
    pub fn new(
        request: RunRequest,
        mut variants: Vec<Variant>,
        inputs: &mut dyn Inputs,
        session: &mut Session,
    ) -> Result<Compare, Error> {
        variants::make_names_unique(&mut variants)?;
        let Some(first) = variants.first().cloned() else { return refuse!("a comparison needs a policy") };
        let policies = || variants.iter().map(|variant| &variant.policy);
        check_config_is_used(&request.input, policies())?;
        session.expect_schedulers(policies().any(Policy::reads_columns));
        session.say_all(variants.iter().flat_map(|variant| variant.notes.clone()));
        let run = ResolvedRun::with_policy(
            request.with_first_seed(),
            first,
            has_teams(policies()),
            inputs,
            session,
        )?;
        let experiment = Experiment::new(run, None, session)?;
        variants.iter().try_for_each(|variant| experiment.say_about_qos(variant, session))?;
        let unused =
            unused::report(&policies().map(|policy| (&experiment.run, policy)).collect::<Vec<_>>(), session)?;
        Ok(Compare { experiment, variants, unused })
    }

    /// Runs each policy on each workload.
    pub fn run(&self, keep: Keep, execute: Executor<'_>, session: &mut Session) -> Result<Runs, Error> {
        let Compare { experiment, variants, .. } = self;
        let policies: Vec<_> = variants.iter().map(|variant| &variant.policy).collect();
        let wanted = |workload: usize| Wanted {
            curves: keep.curves && workload == 0,
            replay: keep.replays && workload == 0,
            metrics: keep.metrics,
            teams: experiment.run.has_teams,
            packing: policies.iter().any(|policy| policy.discipline.is_per_pod()),
            waits: false,
        };
        let all = (&variants[..], &experiment.replicates[..]);
        // Each slice starts on an empty cluster, so only the whole trace can be compared with its record.
        let is_sliced = experiment.run.request.replicates.slices.is_some();
        let (footing, checked) = match is_sliced {
            true => {
                let whole = (&variants[..], &[Replicate::Whole][..]);
                (experiment.check(whole, &policies, &|_| Wanted::default(), execute, session)?.0, None)
            }
            false => experiment.check(all, &policies, &wanted, execute, session)?,
        };
        let trials = checked.map_or_else(|| experiment.run_all(all, &footing, &wanted, execute), Ok)?;
        let mut script_notes = trials.iter().filter_map(|trials| Some(&trials.first()?.script_notes));
        session.say_all(script_notes.find(|notes| !notes.is_empty()).cloned().unwrap_or_default());
        say_never_started(experiment, variants, &trials, session);
        session.say_all(trials.iter().flatten().find_map(|trial| notes::one_given_up(trial.stopped)));
        let recorded = footing.check().map(|check| Check { is_beside_slices: is_sliced, ..check.clone() });
        Ok(Runs { design: self.design(), trials, recorded, footing })
    }

    fn design(&self) -> Design {
        let Experiment { run, replicates, trace, slowdown, .. } = &self.experiment;
        let policies: Vec<_> = self.variants.iter().map(|variant| variant.policy.clone()).collect();
        let notes = run.pods().map_or(&[][..], |pods| &pods.notes);
        let unreserved = policies.iter().filter_map(|policy| reservations_caveat(policy, &run.cluster.site));
        Design {
            cluster: run.cluster.clone(),
            not_modeled: PodTrace::cautions_among(notes).cloned().chain(unreserved).collect(),
            policies,
            fleet: Arc::clone(&run.fleet),
            trace: trace.clone(),
            replicates: replicates.clone(),
            limits: run.request.spec.limits.unwrap_or_default(),
            overrun: run.request.input.overrun.name(),
            slowdown: *slowdown,
        }
    }
}

/// Warns about jobs that never started, because metrics over different jobs can't be compared.
fn say_never_started(
    experiment: &Experiment,
    variants: &[Variant],
    trials: &[Vec<Trial>],
    session: &mut Session,
) {
    for (variant, of_variant) in variants.iter().zip(trials) {
        let count = |trial: &Trial| trial.summary.never_started;
        let all: usize = of_variant.iter().map(count).sum();
        let first = experiment.replicates.iter().zip(of_variant).find(|(_, trial)| count(trial) > 0);
        if let Some((replicate, trial)) = first {
            let name = &variant.policy.name;
            let jobs = counted(all, "job");
            session.say(format!(
                "{name}: {jobs} never started. Jobs that never start are excluded from its metrics. The first one is in {replicate}: {}",
                trial.never.as_deref().unwrap_or_default()
            ));
        }
    }
}
