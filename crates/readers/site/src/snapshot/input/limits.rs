//! `sacctmgr --json show qos` and `show assoc` as records, with the headings of `sacctmgr -P`.

use serde_json::Value;

use super::json::filled;
use crate::parse::json::{list, text};
use crate::snapshot::record::Record;

const QOS: &str = "Name=name Priority=priority Flags=flags Preempt=preempt.list PreemptMode=preempt.mode \
    UsageFactor=usage_factor LimitFactor=limits.factor GrpJobs=limits.max.active_jobs.count \
    MaxJobsPU=limits.max.jobs.active_jobs.per.user MaxJobsPA=limits.max.jobs.active_jobs.per.account \
    MaxWall=limits.max.wall_clock.per.job GrpWall=limits.max.wall_clock.per.qos";
const QOS_RESOURCES: &str = "GrpTRES=total GrpTRESMins=minutes.total GrpTRESRunMins=minutes.per.qos \
    MaxTRESMins=minutes.per.job MaxTRESRunMinsPU=minutes.per.user MaxTRESRunMinsPA=minutes.per.account MaxTRES=per.job \
    MaxTRESPerNode=per.node MaxTRESPU=per.user MaxTRESPA=per.account";
const ASSOCIATION: &str = "Cluster=cluster Account=account User=user Partition=partition ParentName=parent_account \
    Share=shares_raw GrpJobs=max.jobs.per.count MaxJobs=max.jobs.active MaxWall=max.jobs.per.wall_clock \
    GrpWall=max.per.account.wall_clock";
const ASSOCIATION_RESOURCES: &str = "GrpTRES=total GrpTRESMins=group.minutes GrpTRESRunMins=group.active \
    MaxTRESMins=minutes.per.job MaxTRES=per.job MaxTRESPerNode=per.node";

pub(super) fn qos(entry: &Value, record: Record) -> Record {
    let record = with_resources(filled(record, entry, QOS), &entry["limits"]["max"]["tres"], QOS_RESOURCES);
    let mut record = with_resources(record, &entry["limits"]["min"]["tres"], "MinTRES=per.job");
    for (key, path) in [("GraceTime", "limits.grace_time"), ("PreemptExemptTime", "preempt.exempt_time")] {
        if let Ok(secs) = text(entry, path).parse::<u32>() {
            record.add(key, &format!("{}:{}", secs / 60, secs % 60));
        }
    }
    record
}

pub(super) fn association(entry: &Value, record: Record) -> Record {
    with_resources(filled(record, entry, ASSOCIATION), &entry["max"]["tres"], ASSOCIATION_RESOURCES)
}

/// Adds lists of `{type, name, count}` as `gres/gpu=4`.
fn with_resources(mut record: Record, limits: &Value, keys: &str) -> Record {
    for (key, path) in keys.split(' ').filter_map(|pair| pair.split_once('=')) {
        let item = |one: &Value| {
            // A limit that was cleared has the count -1, which some releases print without a sign.
            let count = one["count"].as_i64().filter(|count| *count >= 0)?;
            let (kind, name) = (text(one, "type"), text(one, "name"));
            Some(format!("{kind}{}{name}={count}", if name.is_empty() { "" } else { "/" }))
        };
        record.add(key, &list(limits, path).iter().filter_map(item).collect::<Vec<_>>().join(","));
    }
    record
}
