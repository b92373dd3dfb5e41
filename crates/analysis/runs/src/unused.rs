//! Reports the settings and the columns of a trace that have no effect on a command's runs.

use switchyard_inputs::site_files::weighs_qos;
use switchyard_inputs::{Error, Session, refuse};
use switchyard_scheduler::Policy;
use switchyard_settings::{Defaults, Unused, Usage, table};
use switchyard_workload::{Report, Workload};

use crate::{ResolvedRun, RunRequest};

const PRIORITY: &str = "priority";

/// What a trace's `priority` column became.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum PriorityColumn {
    #[default]
    Absent,
    /// The trace has no gangs, so the reader skipped it.
    Skipped,
    Qos,
}

impl PriorityColumn {
    pub fn of(workload: &Workload, report: &Report) -> PriorityColumn {
        if report.unmodelled.iter().any(|column| column.field.eq_ignore_ascii_case(PRIORITY)) {
            return PriorityColumn::Skipped;
        }
        // The reader gives a gang with priority 100 the QOS `p100`.
        let priority = |qos: Option<&str>| qos?.strip_prefix('p')?.parse::<u32>().ok();
        let priorities: Option<Vec<u32>> =
            workload.jobs.iter().map(|job| priority(job.spec.terms.qos.as_deref())).collect();
        let differ = priorities.is_some_and(|all| all.windows(2).any(|pair| pair[0] != pair[1]));
        if differ { PriorityColumn::Qos } else { PriorityColumn::Absent }
    }

    /// Why none of the policies uses the column, if none does.
    pub fn unused<'a>(self, mut policies: impl Iterator<Item = &'a Policy>) -> Option<Unused> {
        let uses_qos = |policy: &Policy| {
            weighs_qos(policy)
                || policy.order.custom().is_some() && (policy.textbook().is_none() || policy.reads_columns())
                || policy.preempt.is_some()
                || policy.discipline.binds_pods()
        };
        let reason = match self {
            PriorityColumn::Skipped
                if !policies.any(|policy| policy.textbook().is_some() && policy.reads_columns()) =>
            {
                "a priority column is only read together with a gang column; to rank jobs, use the priority policy, or \
                 add a column qos_factor from 0 (lowest) to 1 (highest), and use a multifactor policy with PriorityWeightQOS"
            }
            PriorityColumn::Qos if !policies.any(uses_qos) => {
                "the trace's priorities become QOS levels, which the policy ignores (see PriorityWeightQOS)"
            }
            _ => return None,
        };
        Some(Unused::new(PRIORITY, reason))
    }
}

/// Says what has no effect on any of these policies in their runs, and returns it for the JSON output.
pub fn report(runs: &[(&ResolvedRun, &Policy)], session: &mut Session) -> Result<Vec<Unused>, Error> {
    let usages = runs.iter().map(|(run, policy)| {
        let spec = &run.request.spec;
        Usage::new(
            spec,
            policy,
            &run.cluster.conditions,
            run.request.input.origin(spec),
            run.fleet.has_gpus(),
        )
    });
    let mut unused = Unused::find(&usages.collect::<Vec<_>>());
    let trace = runs.first().and_then(|(run, _)| run.trace.as_ref());
    unused.extend(trace.and_then(|trace| trace.priorities.unused(runs.iter().map(|(_, policy)| *policy))));
    runs.first().map_or(Ok(()), |(run, _)| check_quotas(&unused, &run.request))?;
    say(&unused, session);
    Ok(unused)
}

/// Refuses quotas that no policy enforces. The page's form keeps them while the visitor tries other policies.
pub fn check_quotas(unused: &[Unused], request: &RunRequest) -> Result<(), Error> {
    let quotas = [&table::QUEUES, &table::TEAM, &table::QUOTA, &table::BORROW];
    let ignored = unused.iter().find(|unused| quotas.iter().any(|setting| setting.key == unused.setting));
    match ignored.filter(|_| request.defaults == Defaults::Command) {
        Some(Unused { setting, reason, .. }) => refuse!("--{setting} would be ignored, because {reason}"),
        None => Ok(()),
    }
}

pub fn say(unused: &[Unused], session: &mut Session) {
    unused.iter().for_each(|unused| session.say(unused.to_string()));
}
