//! Qualities of service and associations, from `sacctmgr -P show qos` and `show assoc`.

use std::collections::BTreeSet;
use std::sync::Arc;

use switchyard_model::{Association, Limits, Qos, ResourceCap, Site};

use super::Result;
use super::assumptions::Assumptions;
use super::input::{Input, Kind};
use super::record::Record;
use super::site::{length, preempt_mode};
use super::values::narrow;

const NOT_MODELLED: &str = "These sacctmgr limits are not modeled";

pub(super) fn add(
    input: &Input,
    cluster: &str,
    site: &mut Site,
    assumptions: &mut Assumptions,
) -> Result<()> {
    let enforces = |word| input.settings.says("AccountingStorageEnforce", word);
    let enforced = input.settings.len() == 0 || ["limits", "safe", "all"].into_iter().any(enforces);
    let (mut names, mut associations) = (BTreeSet::new(), BTreeSet::new());
    for record in input.all(Kind::Qos).iter().filter(|record| names.insert(record.get("Name"))) {
        site.qos.push(Qos {
            name: record.get("Name").into(),
            priority: narrow(record.count("Priority")?.unwrap_or(0)),
            preempt: record.names("Preempt"),
            preempt_mode: preempt_mode(record),
            grace: length(record, "GraceTime")?.unwrap_or_default(),
            exempt: length(record, "PreemptExemptTime")?,
            limits: limits(record, enforced, assumptions)?,
        });
    }
    let records = input.all(Kind::Association);
    let own = records.iter().find(|record| record.get("Cluster") == cluster).or(records.first());
    let cluster = own.map_or("", |record| record.get("Cluster"));
    // With `tree`, the accounts above the present row.
    let mut above: Vec<Arc<str>> = Vec::new();
    for record in records {
        let (account, user) = (record.get("Account"), record.get("User"));
        if record.get("Cluster") != cluster {
            assumptions.about("Only one cluster's associations are used", cluster);
            continue;
        }
        if !associations.insert((account, user)) {
            assumptions.about(
                "If a user has associations for several partitions, the first one applies to all of them",
                user,
            );
            continue;
        }
        let mut limits = limits(record, enforced, assumptions)?;
        let mut parent = None;
        if user.is_empty() {
            // The others are defaults for its users, whose own rows show them.
            limits = Limits { jobs: limits.jobs, running: limits.running, ..Limits::default() };
            above.truncate(record.count("Depth")?.unwrap_or(0) as usize);
            parent = record.names(record.first(&["ParentName", "Par Name"])).pop().or(above.last().cloned());
            above.push(account.into());
            if parent.is_none() && account != "root" {
                assumptions.say(
                    "All accounts are treated as children of root. Add the output of sacctmgr -P show assoc \
                     tree to get the hierarchy",
                );
            }
        }
        if record.get("Share") == "parent" {
            assumptions.about("Fairshare=parent is treated as one share", account);
        }
        if account == "root" && limits == Limits::default() {
            continue;
        }
        let limited_root =
            site.associations.first().is_some_and(|first| &*first.account == "root" && first.user.is_none());
        site.associations.push(Association {
            account: account.into(),
            user: record.names("User").pop(),
            parent: parent.filter(|parent| &**parent != account && (limited_root || &**parent != "root")),
            shares: if record.get("Share") == "parent" {
                1
            } else {
                narrow(record.count("Share")?.unwrap_or(1))
            },
            limits,
        });
    }
    Ok(())
}

fn limits(record: &Record, enforced: bool, assumptions: &mut Assumptions) -> Result<Limits> {
    for key in "GrpTRESMins GrpTRESRunMins GrpWall MaxTRESPerNode MaxTRESMins MaxTRESPA MaxJobsPA".split(' ')
    {
        if record.has(key) {
            assumptions.about(NOT_MODELLED, key);
        }
    }
    let mut cap = |key| -> Result<Option<ResourceCap>> {
        let tres = record.tres(key)?;
        if !tres.models.is_empty() || tres.others || record.get(key).contains("billing") {
            assumptions.about(NOT_MODELLED, "limits on billing or on a specific GPU or GRES type");
        }
        let gpus = tres.gpus.filter(|_| record.get(key).contains("gpu=")).map(narrow);
        let cap = ResourceCap {
            cpus: tres.cpus.map(narrow),
            gpus,
            memory_mib: tres.memory,
            nodes: tres.nodes.map(narrow),
        };
        Ok(Some(cap).filter(|cap| *cap != ResourceCap::default()))
    };
    let limits = Limits {
        jobs: record.count("GrpJobs")?.map(narrow),
        jobs_per_user: record.count(record.first(&["MaxJobsPU", "MaxJobs"]))?.map(narrow),
        running: cap("GrpTRES")?,
        running_per_user: cap("MaxTRESPU")?,
        per_job: cap("MaxTRES")?,
        wall: length(record, "MaxWall")?,
    };
    if !enforced && limits != Limits::default() {
        assumptions
            .say("The sacctmgr limits are not enforced, because AccountingStorageEnforce doesn't include \"limits\"");
        return Ok(Limits::default());
    }
    Ok(limits)
}
