//! Fits a workload, a site and a policy to each other before they run.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_model::{CollectTree, Fleet, Job, Qos, Site};
use switchyard_scheduler::{Policy, PreemptBy};
use switchyard_settings::job_changes::JobChanges;
use switchyard_site::slurm_conf::SlurmConf;
use switchyard_workload::{TransformError, Workload};

/// A workload and a policy that have been fitted to the cluster.
#[derive(Clone, Debug)]
pub struct Fitted {
    pub workload: Workload,
    pub policy: Policy,
    /// Notes about what was changed or is unknown, one sentence each.
    pub notes: Vec<String>,
}

/// Applies `job_changes` to the jobs for this cluster, and aligns the policy with their dates.
pub fn fit(
    workload: Workload,
    job_changes: &JobChanges,
    conf: Option<&SlurmConf>,
    fleet: &Fleet,
    site: &Site,
    policy: Policy,
) -> Result<Fitted, TransformError> {
    let (workload, mut notes) = job_changes.apply(workload, fleet, site)?;
    notes.extend(qos_note(site, &workload.jobs, &policy));
    let without_memory = workload.jobs.iter().filter(|job| job.spec.shape.total().memory_mib == 0).count();
    if without_memory > 0 && conf.is_some_and(SlurmConf::gives_default_memory) {
        notes.push(format!(
            "Jobs with no memory request ({without_memory} in total) use no memory in the simulation. Slurm \
             would give them the default amount, or all the memory on their nodes."
        ));
    }
    if policy.follows_calendar() && workload.unix_start.is_none() {
        notes.push(
            "PriorityUsageResetPeriod: the jobs have no dates, so the first job is assumed to arrive \
             at 00:00 on Sunday, January 1."
                .to_owned(),
        );
    }
    Ok(Fitted { policy: dated(policy, &workload), workload, notes })
}

/// Aligns the policy's calendar with the jobs' dates, if they have any.
pub fn dated(policy: Policy, workload: &Workload) -> Policy {
    match workload.unix_start {
        Some(start) => policy.beginning_at(start.saturating_add(workload.origin.as_micros() / 1_000_000)),
        None => policy,
    }
}

/// Creates QOS levels from the jobs if the policy preempts by QOS and the site has none. Each may preempt
/// those with lower priority. Returns a note for the user.
pub fn give_rights(site: &mut Site, jobs: &[Job], policy: &Policy) -> Option<String> {
    let by_qos = policy.preempt.as_ref().is_some_and(|rules| rules.by == PreemptBy::Qos);
    if !by_qos || !site.qos.is_empty() {
        return None;
    }
    let named = |job: &Job| Some((job.spec.terms.qos.clone()?, u32::from(job.spec.qos.0)));
    let ladder: BTreeMap<Arc<str>, u32> = jobs.iter().filter_map(named).collect_tree();
    let below = |priority: u32| {
        let lower = ladder.iter().filter(move |(_, other)| **other < priority);
        lower.map(|(name, _)| Arc::clone(name)).collect::<Vec<_>>()
    };
    let rung = |(name, &priority): (&Arc<str>, &u32)| Qos {
        name: Arc::clone(name),
        priority,
        preempt: below(priority),
        ..Qos::default()
    };
    site.qos.extend(ladder.iter().map(rung));
    Some(match ladder.len() {
        0 | 1 => "No job can preempt another, because they all have the same QOS.".to_owned(),
        count => {
            format!("The jobs use {count} QOS levels, and each can preempt those with lower priority.")
        }
    })
}

/// A warning for when job priority depends on QOS, but some QOS priorities are unknown.
pub fn qos_note(site: &Site, jobs: &[Job], policy: &Policy) -> Option<String> {
    if !weighs_qos(policy) || jobs.iter().any(|job| job.spec.qos.0 > 0) {
        return None;
    }
    let named: BTreeSet<&Arc<str>> = jobs.iter().filter_map(|job| job.spec.terms.qos.as_ref()).collect_tree();
    let is_unknown = |name: &&&Arc<str>| site.find_qos(name).is_none();
    let unknown: Vec<&str> = named.iter().filter(is_unknown).map(|name| &***name).collect();
    (named.len() > 1 && !unknown.is_empty()).then(|| {
        format!(
            "PriorityWeightQOS: the priority of each of these QOS levels is unknown and treated as 0: {}; \
             set them in a JSON site file (the --site option).",
            unknown.join(", ")
        )
    })
}

/// Whether the policy's priorities have a QOS weight.
pub fn weighs_qos(policy: &Policy) -> bool {
    policy.order.multifactor().is_some_and(|rules| rules.weights.qos > 0)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_model::{JobId, JobSpec, PerMille, Quotas, Resources, Shape, SimDuration, SimTime, Truth};
    use switchyard_scheduler::Preempt;

    use super::*;

    #[test]
    fn a_site_with_quotas_but_no_qos_gets_qos_levels() {
        let job = |qos: &str, priority| {
            let shape = Shape::Tasks { tasks: 1, per_task: Resources::cpus(1) };
            let mut spec = JobSpec::new(JobId(1), SimTime::ZERO, SimDuration::ZERO, shape);
            spec.qos = PerMille(priority);
            spec.terms.qos = Some(qos.into());
            Job { spec: Arc::new(spec), truth: Truth::new(SimDuration::ZERO) }
        };
        let mut policy = Policy::named("slurm").unwrap();
        policy.preempt = Some(Preempt::default());
        let mut site = Site { quotas: Some(Quotas::default()), ..Site::default() };

        give_rights(&mut site, &[job("low", 0), job("high", 900)], &policy);
        assert_eq!(site.find_qos("high").map(|qos| qos.preempt.clone()), Some(vec!["low".into()]));
        assert_eq!(site.quotas, Some(Quotas::default()));
    }
}
