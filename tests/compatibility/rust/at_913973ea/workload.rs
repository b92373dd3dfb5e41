//! The public names of `switchyard-workload` at commit 913973ea that the earlier lists don't have.

use switchyard_workload::*;

use switchyard_workload::{
    fault_trace::read as _, guess_fleet as _, kubernetes::DUMP_COMMAND as _,
    kubernetes::refusal_of_printed as _, pack_on_fewest_nodes as _, read_keeping as _,
};

types! {
    Keep: variants(Nothing, Ids, Columns) traits(Copy Debug Default Ord);
    SlurmConf: items(cluster_name);
    TableError: variants(Read(_), Invalid(_)) traits(Clone Eq Error);
    Workload: items(first_submit input_table);
    demand::Demand: items(read recognizes counts_replicas notes apply_to) traits(Clone Debug DeserializeOwned
        Eq Serialize);
    downtime::Downtime: fields(cluster);
    kubernetes::Caveat: items(is_obstacle);
    kubernetes::ClusterState: fields(quotas stuck_pods);
    kubernetes::Diagnosis: fields(blocker misfit idle_nodes quota_wait quota_charges startup_problem
        is_starting) traits(Clone Debug Default DeserializeOwned Serialize);
    kubernetes::PodState: fields(controller is_uncreated diagnosis);
    kubernetes::Quota: fields(hard used) traits(Clone Debug DeserializeOwned Serialize);
    snapshot::BlockingLimit: fields(sentence command is_permanent) traits(Clone Debug Eq);
    snapshot::ClusterSnapshot: fields(lists_nodes lists_submit_times);
    snapshot::GapKind: variants(Incomplete);
    snapshot::ReportedJob: fields(blocking_limit size_given);
}
