//! Finds what would keep a planned run from starting, so that the form can say so next to the right field.

use switchyard_format::count;
use switchyard_model::ServicePlan;
use switchyard_queues::{Kind, Queues};
use switchyard_scheduler::check_queues;
use switchyard_settings::{Setting, table};

use super::{PlanFiles, Refusal};
use crate::ResolvedRun;

fn at<E: ToString>(setting: &'static Setting) -> impl Fn(E) -> Refusal {
    move |error| (setting, error.to_string())
}

pub(super) fn jobs(run: &ResolvedRun) -> Result<(), Refusal> {
    let cluster = &run.cluster;
    let Some(mix) = run.mix(&mut cluster.job_changes.clone()).map_err(at(&table::POLICY))? else {
        return Ok(());
    };
    if cluster.grants_preemption && cluster.site.is_plain() && cluster.conditions.services.is_empty() {
        let problem =
            "preemption needs partitions or QOS; add a slurm.conf, or a trace whose jobs have a QOS";
        return Err((&table::PREEMPT, problem.to_owned()));
    }
    let mut pool = cluster.pool().map_err(at(&table::NODES))?;
    mix.check(&pool).map_err(|refusal| (refusal.setting, refusal.problem))?;
    let run = mix.training_nodes(&pool);
    pool.nodes = pool.nodes.saturating_sub(cluster.conditions.reliability.spares);
    if run > pool.nodes {
        return Err((
            &table::SPARES,
            format!(
                "the training run needs {}, but the spares leave only {}",
                count(run, "node"),
                pool.nodes
            ),
        ));
    }
    Ok(())
}

pub(super) fn services_and_queues(
    ResolvedRun { cluster, fleet, .. }: &ResolvedRun,
    given: &PlanFiles,
) -> Result<(), Refusal> {
    if !cluster.conditions.services.is_empty() {
        ServicePlan::for_live_run(&cluster.conditions.services, fleet, &mut cluster.site.clone(), &[])
            .map_err(at(&table::SERVICE))?;
    }
    let queues = &*cluster.conditions.queues;
    if *queues == Queues::default() {
        return Ok(());
    }
    let kind = cluster.policy.discipline.queue_kind().or_else(|| queues.scheduler()).unwrap_or(Kind::Kueue);

    let scheduler = check_queues(kind, queues, fleet).map_err(at(&table::TEAM))?;
    if let Some(service) =
        cluster.conditions.services.iter().find(|service| !scheduler.has_queue(service.account()))
    {
        let problem =
            format!("the service \"{}\" needs a team named \"{}\"", service.name, service.account());
        return Err((&table::TEAM, problem));
    }
    match given.accounts.iter().find(|account| !scheduler.has_queue(account)).map(|account| &**account) {
        Some("") => {
            Err((&table::TEAM, "some jobs in the trace have no account, so they have no queue".to_owned()))
        }
        Some(account) => {
            Err((&table::TEAM, format!("the trace's account \"{account}\" needs a queue with the same name")))
        }
        None => Ok(()),
    }
}
