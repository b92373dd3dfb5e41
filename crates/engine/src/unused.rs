//! Reports the settings and the columns of a trace that have no effect on a command's runs.

use switchyard_inputs::Session;
use switchyard_inputs::options::InputArgs;
use switchyard_inputs::site_files::weighs_qos;
use switchyard_model::Fleet;
use switchyard_scheduler::{Conditions, Policy};
use switchyard_settings::{RunSpec, Unused, Usage};
use switchyard_workload::{Report, Workload};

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
            weighs_qos(policy) || policy.preempt.is_some() || policy.discipline.binds_pods()
        };
        let reason = match self {
            PriorityColumn::Skipped => {
                "a priority column is only read together with a gang column; use qos_factor with PriorityWeightQOS instead"
            }
            PriorityColumn::Qos if !policies.any(uses_qos) => {
                "the trace's priorities become QOS levels, which the policy ignores (see PriorityWeightQOS)"
            }
            _ => return None,
        };
        Some(Unused::new(PRIORITY, reason))
    }
}

/// One of a command's runs.
pub struct Run<'a> {
    pub spec: &'a RunSpec,
    pub policy: &'a Policy,
    pub conditions: Option<&'a Conditions>,
    pub fleet: &'a Fleet,
}

/// Says what has no effect on any of the runs, and returns it for the JSON output.
pub fn report(
    input: &InputArgs,
    priorities: PriorityColumn,
    runs: &[Run<'_>],
    session: &mut Session,
) -> Vec<Unused> {
    let none = Conditions::default();
    let usages: Vec<Usage<'_>> = runs
        .iter()
        .map(|run| {
            let conditions = run.conditions.unwrap_or(&none);
            Usage::new(run.spec, run.policy, conditions, input.origin(run.spec), run.fleet.has_gpus())
        })
        .collect();
    let mut unused = Unused::find(&usages);
    unused.extend(priorities.unused(runs.iter().map(|run| run.policy)));
    say(&unused, session);
    unused
}

pub fn say(unused: &[Unused], session: &mut Session) {
    unused.iter().for_each(|unused| session.say(unused.to_string()));
}
