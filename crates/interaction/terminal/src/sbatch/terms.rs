//! The options of `sbatch` that say where and when a job may run, and Slurm's refusals of them.

use switchyard_model::{Dependency, DependencyKind, JobId, Partition, slurm_time};
use switchyard_sim::ListedJob;

use super::FAILED;
use crate::context::Context;
use crate::options::Options;
use crate::{Complaint, refuse};

pub(super) fn read(
    context: &Context<'_>,
    options: &Options<'_>,
    job: &mut ListedJob,
) -> Result<(), Complaint> {
    if let Some(name) = options.value("-p") {
        if name.contains(',') {
            return refuse!("sbatch: this terminal supports only one partition per job");
        }
        if context.partitions().iter().all(|partition| *partition.name != *name) {
            return refuse!(
                "sbatch: error: invalid partition specified: {name}\n{FAILED}: Invalid partition name specified"
            );
        }
        job.partition = Some(name.into());
    }
    job.account = options.value("-A").unwrap_or_default().into();
    // Jobs without a QOS are shown as "normal", so that name is valid even if the site doesn't list it.
    let is_listed = |name: &str| context.world.site().find_qos(name).is_some();
    job.qos = options.value("-q").filter(|name| *name != "normal" || is_listed(name)).map(Into::into);
    job.reservation = options.value("--reservation").map(Into::into);
    job.features =
        options.value("-C").into_iter().flat_map(|list| list.split(['&', ','])).map(Into::into).collect();
    job.exclusive = options.has("--exclusive");
    if let Some(text) = options.value("--nice") {
        job.nice = text.parse().map_err(|_| options.invalid("--nice value", text))?;
    }
    if let Some(text) = options.value("-b") {
        job.begin = context.future_moment(text).ok_or_else(|| options.invalid("time", text))?;
    }
    if let Some(text) = options.value("-d") {
        job.after = dependencies(text).ok_or_else(|| {
            Complaint::new(format!("{FAILED}: Job dependency problem\n(Use after, afterany, afterok or afternotok, as in afterok:7.)"))
        })?;
    }
    if let Some(text) = options.value("--switches") {
        let invalid = || options.invalid("--switches value", text);
        let (count, wait) = text.split_once('@').map_or((text, None), |(count, wait)| (count, Some(wait)));
        job.switches = Some(count.parse().ok().filter(|count| *count > 0).ok_or_else(invalid)?);
        job.switches_wait = wait.map(|wait| slurm_time(wait).ok_or_else(invalid)).transpose()?;
    }
    Ok(())
}

/// `afterok:7:8,afterany:9`. A bare job ID means `afterany`.
fn dependencies(text: &str) -> Option<Vec<Dependency>> {
    let mut all = Vec::new();
    for item in text.split(',') {
        let (kind, jobs) = item.split_once(':').unwrap_or(("afterany", item));
        let kind = match kind {
            "after" => DependencyKind::After,
            "afterany" => DependencyKind::AfterAny,
            "afterok" => DependencyKind::AfterOk,
            "afternotok" => DependencyKind::AfterNotOk,
            _ => return None,
        };
        for job in jobs.split(':') {
            all.push(Dependency { job: JobId(job.parse().ok()?), kind });
        }
    }
    Some(all)
}

/// The partition that the job goes to.
pub(super) fn partition<'a>(context: &'a Context<'_>, job: &ListedJob) -> &'a Partition {
    let (name, all) =
        (job.partition.as_deref().unwrap_or_else(|| context.default_partition()), context.partitions());
    all.iter().find(|partition| *partition.name == *name).unwrap_or(&all[0])
}

/// Refuses names that the controller doesn't know, and notes options that the scheduler will ignore.
pub(super) fn check(context: &Context<'_>, job: &ListedJob) -> Result<(), Complaint> {
    let (world, site) = (context.world, context.world.site());
    let has_feature = |choices: &str| {
        choices.split('|').any(|name| {
            world.fleet().nodes().iter().any(|node| node.features.iter().any(|own| **own == *name))
        })
    };
    let reservation =
        job.reservation.as_ref().map(|name| site.reservations.iter().find(|one| one.name == *name));
    let is_known_account =
        site.associations.is_empty() || site.associations.iter().any(|one| one.account == job.account);
    let problem = match reservation {
        _ if !job.account.is_empty() && !is_known_account => {
            "Invalid account or account/partition combination specified"
        }
        _ if job.qos.as_ref().is_some_and(|name| site.find_qos(name).is_none()) => {
            "Invalid qos specification"
        }
        _ if !job.features.iter().all(|feature| has_feature(feature)) => "Invalid feature specification",
        _ if job.after.iter().any(|after| world.job(after.job).is_none()) => "Job dependency problem",
        Some(None) => "Requested reservation is invalid",
        Some(Some(reservation)) if reservation.end <= world.now() => "Requested reservation is invalid",
        Some(Some(reservation))
            if !reservation.users.contains(&job.user) && !reservation.accounts.contains(&job.account) =>
        {
            "Access denied to requested reservation"
        }
        _ => {
            note_ignored(context, job);
            return Ok(());
        }
    };
    refuse!("{FAILED}: {problem}")
}

fn note_ignored(context: &Context<'_>, job: &ListedJob) {
    let policy = context.world.policy();
    let topology = policy.placement.topology(context.world.fleet());
    let uses = |blocks: bool| {
        topology.as_ref().is_some_and(|topology| {
            topology.has_blocks() == blocks
                || topology.by_partition.iter().any(|own| own.block_sizes.is_empty() != blocks)
        })
    };
    if job.segment.is_some() && !uses(true) {
        context.warn("(--segment has no effect, because the scheduler doesn't use topology/block.)");
    }
    if job.switches.is_some() && !uses(false) {
        context.warn("(--switches has no effect, because the scheduler doesn't use topology/tree.)");
    }
    if job.nice != 0 && policy.order.multifactor().is_none() {
        context.warn("(--nice has no effect, because the scheduler doesn't use priorities.)");
    }
}
