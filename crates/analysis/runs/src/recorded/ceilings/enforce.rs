//! Adds ceilings to a site as the limits that an operator would have set.

use std::collections::BTreeSet;
use std::sync::Arc;

use switchyard_model::{Association, Job, JobSpec, Limits, Partition, Qos, Site};

use super::{Capped, Ceiling, Scope};

/// An account above all others, whose limits per user cover a user's jobs in every account.
const ALL_ACCOUNTS: &str = "inferred-limits";

pub fn enforce(ceilings: &[Ceiling], jobs: &[Job], site: &mut Site) {
    for ceiling in ceilings {
        let mut seen = BTreeSet::new();
        for job in jobs.iter().map(|job| &*job.spec).filter(|job| ceiling.covers(job)) {
            if !seen.insert((ceiling.per.of(job), &*job.account)) {
                continue;
            }
            let limits = match ceiling.within.as_ref().map_or(ceiling.per, |(scope, _)| *scope) {
                Scope::User if ceiling.name.is_none() => of_all_accounts(site, &job.account),
                Scope::User => of_association(site, &job.account, Some(&job.user)),
                Scope::Account => of_association(site, &job.account, None),
                Scope::Qos => of_qos(site, Scope::Qos.of(job), job.qos.0.into()),
                Scope::Partition => of_partition(site, job, jobs),
            };
            set(ceiling, limits);
        }
    }
}

/// A limit that the site already has stays, because a what-if may be asking about it.
fn set(ceiling: &Ceiling, limits: &mut Limits) {
    let (jobs, running) = match ceiling.per {
        Scope::User => (&mut limits.jobs_per_user, &mut limits.running_per_user),
        _ => (&mut limits.jobs, &mut limits.running),
    };
    let running = running.get_or_insert_default();
    let limit = match ceiling.resource {
        Capped::Jobs => jobs,
        Capped::Gpus => &mut running.gpus,
        Capped::Cpus => &mut running.cpus,
        Capped::Nodes => &mut running.nodes,
        Capped::MemoryMib => {
            running.memory_mib.get_or_insert(ceiling.max);
            return;
        }
    };
    *limit = limit.or(ceiling.max.try_into().ok());
}

fn find_or_add<T>(all: &mut Vec<T>, is_it: impl Fn(&T) -> bool, new: T) -> &mut T {
    let index = all.iter().position(is_it).unwrap_or_else(|| {
        all.push(new);
        all.len() - 1
    });
    &mut all[index]
}

fn of_association<'a>(site: &'a mut Site, account: &str, user: Option<&str>) -> &'a mut Limits {
    let limits = Limits::default();
    let new =
        Association { account: account.into(), user: user.map(Arc::from), parent: None, shares: 1, limits };
    &mut find_or_add(
        &mut site.associations,
        |one| *one.account == *account && one.user.as_deref() == user,
        new,
    )
    .limits
}

fn of_all_accounts<'a>(site: &'a mut Site, account: &str) -> &'a mut Limits {
    of_association(site, account, None);
    for one in site.associations.iter_mut().filter(|one| one.user.is_none() && *one.account != *ALL_ACCOUNTS)
    {
        one.parent.get_or_insert_with(|| ALL_ACCOUNTS.into());
    }
    of_association(site, ALL_ACCOUNTS, None)
}

fn of_qos<'a>(site: &'a mut Site, name: &str, priority: u32) -> &'a mut Limits {
    let new = Qos { name: name.into(), priority, ..Qos::default() };
    &mut find_or_add(&mut site.qos, |qos| *qos.name == *name, new).limits
}

/// As in Slurm, a partition gets its limits from a QOS.
fn of_partition<'a>(site: &'a mut Site, job: &JobSpec, jobs: &[Job]) -> &'a mut Limits {
    if site.partitions.is_empty() {
        // The first partition takes the jobs that name none.
        for name in
            ["default"].into_iter().chain(jobs.iter().filter_map(|job| job.spec.terms.partition.as_deref()))
        {
            find_or_add(
                &mut site.partitions,
                |partition| *partition.name == *name,
                Partition::new(name, None),
            );
        }
    }
    let (partition, quotas) = (Scope::Partition.of(job), site.quotas.get_or_insert_default());
    let qos = quotas
        .partition_qos
        .entry(partition.into())
        .or_insert(format!("inferred-{partition}").into())
        .clone();
    of_qos(site, &qos, 0)
}
