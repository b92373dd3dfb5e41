//! Slurm's JSON as records. Where releases name a member differently, a key has several paths and the first that is set counts.

use serde_json::Value;

use super::{Input, Kind, limits};
use crate::parse::json::{at, list, plain, text};
use crate::snapshot::record::Record;

const JOB: &str = "JobId=job_id ArrayJobId=array_job_id ArrayTaskId=array_task_string ArrayTaskId=array_task_id \
    ArrayTaskThrottle=array_max_tasks HetJobId=het_job_id HetJobOffset=het_job_offset JobName=name UserId=user_name \
    UserId=user_id Account=account QOS=qos Priority=priority Nice=nice JobState=job_state Reason=state_description Reason=state_reason \
    Dependency=dependency Requeue=requeue Hold=hold TimeLimit=time_limit SubmitTime=submit_time \
    EligibleTime=eligible_time StartTime=start_time EndTime=end_time SuspendTime=suspend_time \
    SecsPreSuspend=pre_sus_time LastSchedEval=last_sched_evaluation Partition=partition ReqNodeList=required_nodes \
    ExcNodeList=excluded_nodes NodeList=nodes NodeList=job_resources.nodes NodeList=job_resources.nodes.list \
    SchedNodeList=scheduled_nodes NumNodes=node_count MaxNodes=max_nodes NumCPUs=cpus NumTasks=tasks \
    CPUs/Task=cpus_per_task NtasksPerN:B:S:C=tasks_per_node Socks/Node=sockets_per_node ReqTRES=tres_req_str \
    AllocTRES=tres_alloc_str MinCPUsNode=minimum_cpus_per_node MinMemoryCPU=memory_per_cpu \
    MinMemoryNode=memory_per_node Features=features OverSubscribe=shared Exclusive=exclusive Licenses=licenses \
    Reservation=resv_name TresPerJob=tres_per_job TresPerNode=tres_per_node TresPerSocket=tres_per_socket \
    TresPerTask=tres_per_task CpusPerTres=cpus_per_tres MemPerTres=memory_per_tres Cluster=cluster \
    TimeMin=time_minimum ReqB:S:C:T=threads_per_core NtasksPerCore=tasks_per_core SegmentSize=segment_size \
    Contiguous=contiguous Deadline=deadline BurstBuffer=burst_buffer MinTmpDiskNode=minimum_tmp_disk_per_node \
    ReqCores=cores_per_socket SLUID=step_id.sluid ExitCode=exit_code.return_code";
const NODE: &str = "NodeName=name CPUTot=cpus CPUEfctv=effective_cpus CPUAlloc=alloc_cpus RealMemory=real_memory \
    MemSpecLimit=specialized_memory AllocMem=alloc_memory Sockets=sockets CoresPerSocket=cores ThreadsPerCore=threads \
    Gres=gres GresUsed=gres_used CfgTRES=tres AllocTRES=tres_used AvailableFeatures=features Partitions=partitions \
    Weight=weight Reason=reason LastBusyTime=last_busy SlurmdStartTime=slurmd_start_time TmpDisk=temporary_disk \
    Topology=topology";
/// The JSON paths for `sinfo` since 23.02, where an entry is a group of similar nodes in one partition.
const NODE_GROUP: &str = "NodeName=nodes.nodes State=node.state CPUTot=cpus.minimum CPUTotSum=cpus.total \
    CPUAllocSum=cpus.allocated RealMemory=memory.minimum RealMemory=memory.maximum Gres=gres.total GresUsed=gres.used \
    AvailableFeatures=features.total Partitions=partition.name Reason=reason.description \
    MostCPUs=cpus.maximum MostMemory=memory.maximum";
const PARTITION: &str = "PartitionName=name Nodes=nodes.configured Nodes=nodes State=partition.state State=state \
    MaxTime=maximums.time MaxTime=max_time_limit DefaultTime=defaults.time DefaultTime=default_time_limit \
    MaxNodes=maximums.nodes MaxNodes=maximum_nodes_per_job PriorityTier=priority.tier PriorityTier=priority_tier \
    PriorityJobFactor=priority.job_factor PriorityJobFactor=priority_job_factor GraceTime=grace_time \
    GraceTime=preemption_grace_time QOS=qos.assigned QOS=qos TRESBillingWeights=tres.billing_weights \
    TRESBillingWeights=billing_weights OverSubscribe=partition.oversubscribe Flags=flags \
    MaxCPUsPerNode=maximums.cpus_per_node OverTimeLimit=maximums.over_time_limit \
    AllowAccounts=accounts.allowed DenyAccounts=accounts.deny AllowGroups=groups.allowed AllowQos=qos.allowed \
    DenyQos=qos.deny AllowAccounts=allowed_accounts DenyAccounts=denied_accounts AllowGroups=allowed_groups \
    AllowQos=allowed_qos DenyQos=denied_qos Topology=topology MinNodes=minimums.nodes \
    MinNodes=minimum_nodes_per_job TotalNodes=nodes.total TotalCPUs=cpus.total \
    MaxMemPerNode=maximums.partition_memory_per_node MaxMemPerCPU=maximums.partition_memory_per_cpu";
const RESERVATION: &str = "ReservationName=name StartTime=start_time EndTime=end_time Nodes=node_list Flags=flags \
    Users=users Accounts=accounts Groups=groups";
const LICENSE: &str =
    "LicenseName=LicenseName Total=Total Used=Used Free=Free Reserved=Reserved LastDeficit=LastDeficit";

pub(super) fn filled(mut record: Record, entry: &Value, keys: &str) -> Record {
    for (key, path) in keys.split(' ').filter_map(|pair| pair.split_once('=')) {
        record.add(key, &text(entry, path));
    }
    record
}

impl Input {
    /// Adds an entry of a list, or the document around the lists, as `record`.
    pub(in crate::snapshot) fn add_json(&mut self, entry: &Value, record: Record) {
        let has = |name: &str| entry.get(name).is_some();
        if has("job_id") || has("job_state") {
            self.add(Kind::Job, job(entry, record));
        } else if has("name") && has("limits") {
            self.add(Kind::Qos, limits::qos(entry, record));
        } else if has("account") {
            self.add(Kind::Association, limits::association(entry, record));
        } else if has("node") && has("nodes") {
            self.add(Kind::Partition, partition(&entry["partition"], record.clone()));
            self.add(Kind::Node, filled(record, entry, NODE_GROUP));
        } else if has("node_list") {
            let mut record = filled(record, entry, RESERVATION);
            record.add("CoreIDs", &text(&entry["core_specializations"][0], "core"));
            self.add(Kind::Reservation, record);
        } else if has("name") && has("nodes") {
            self.add(Kind::Partition, partition(entry, record));
        } else if has("name") {
            let mut record = filled(record, entry, NODE);
            record.add("State", &format!("{},{}", text(entry, "state"), text(entry, "state_flags")));
            self.add(Kind::Node, record);
        } else if has("LicenseName") {
            self.add(Kind::Licence, filled(record, entry, LICENSE));
        } else {
            let keys = if has("jobs") {
                "Time=last_update NotBefore=last_backfill"
            } else {
                "NotBefore=last_update Written=last_update"
            };
            self.add(
                Kind::Moment,
                filled(
                    filled(record, entry, keys),
                    entry,
                    "Cluster=meta.slurm.cluster Release=meta.slurm.release",
                ),
            );
        }
    }
}

fn partition(entry: &Value, mut record: Record) -> Record {
    // Newer releases have an `exclusive` field. In older ones, a partition without any sharing gives out whole nodes.
    let exclusive = text(entry, "partition.exclusive");
    if exclusive == "NODE" || exclusive.is_empty() && text(entry, "maximums.shares") == "0" {
        record.add("OverSubscribe", "EXCLUSIVE");
    }
    if ["USER", "TOPO"].contains(&exclusive.as_str()) {
        record.add("Exclusive", &exclusive);
    }
    if let Ok(jobs @ 2..) = text(entry, "maximums.oversubscribe.jobs").parse::<u16>() {
        let is_forced = text(entry, "maximums.oversubscribe.flags").contains("force");
        record.add("OverSubscribe", &format!("{}:{jobs}", if is_forced { "FORCE" } else { "YES" }));
    }
    let mut record = filled(record, entry, PARTITION);
    for (flag, key) in [("default", "Default"), ("REQ_RESV", "ReqResv"), ("ROOT_ONLY", "RootOnly")] {
        if record.says("Flags", flag) {
            record.add(key, "YES");
        }
    }
    // For a QOS, `DISABLED` means the cluster's mode instead. Both modes at once can only be the bits of "not set".
    let mode = text(entry, "preempt_mode").replace("DISABLED", "OFF");
    if !(mode.contains("REQUEUE") && mode.contains("CANCEL")) {
        record.add("PreemptMode", &mode);
    }
    record
}

fn job(entry: &Value, record: Record) -> Record {
    let mut record = filled(record, entry, JOB);
    record.add("TellsGpus", "1");
    record.add("IsJson", "1");
    let flags = text(entry, "flags");
    for (flag, key) in
        [("SPREAD_SEGMENTS", "SpreadSegments"), ("CONSOLIDATE_SEGMENTS", "ConsolidateSegments")]
    {
        record.add(key, if flags.contains(flag) { "Yes" } else { "" });
    }
    if let Ok(switches @ 1..) = text(entry, "required_switches").parse::<u32>() {
        let secs: u32 = text(entry, "maximum_switch_wait_time").parse().unwrap_or(0);
        record.add("Switches", &format!("{switches}@{}:{}", secs / 60, secs % 60));
    }
    // 26.05 has no member for it, so only the command line can tell.
    if !record.has("OverSubscribe") {
        let line = text(entry, "submit_line");
        match line.split(' ').find_map(|word| word.strip_prefix("--exclusive")) {
            Some("") => record.add("Exclusive", "NODE"),
            Some(kind) => record.add("Exclusive", kind.trim_start_matches('=')),
            None => {}
        }
    }
    // Up to 22.05, null stands for no limit.
    if entry.get("time_limit").is_some_and(Value::is_null) {
        record.add("TimeLimit", "UNLIMITED");
    }
    let gpus = list(entry, "gres_detail");
    let older = at(entry, "job_resources.allocated_nodes");
    let newer = at(entry, "job_resources.nodes.allocation");
    for place in 0.. {
        // Slurm 21.08 uses an object keyed by index.
        let node =
            newer.get(place).or_else(|| older.get(place)).or_else(|| older.get(place.to_string().as_str()));
        if node.is_none() && place >= gpus.len() {
            break;
        }
        let node = node.unwrap_or(&Value::Null);
        let number = |paths: &[&str]| paths.iter().find_map(|path| at(node, path).as_u64());
        let cpus = number(&["cpus.count", "cpus"]).unwrap_or_else(|| allocated_cores(&node["sockets"]));
        let memory = number(&["memory.allocated", "memory_allocated", "memory"]).map(|mib| mib.to_string());
        let gpus = gpus.get(place).map(plain).unwrap_or_default();
        record.add("Share", &format!("- {cpus} {} {gpus}", memory.unwrap_or_default()));
    }
    record
}

/// 22.05 to 23.11 name a job's cores on a node, and not the number of its CPUs.
fn allocated_cores(sockets: &Value) -> u64 {
    match sockets {
        Value::Object(members) => members.values().map(allocated_cores).sum(),
        Value::String(state) => state.starts_with("allocated").into(),
        _ => 0,
    }
}
