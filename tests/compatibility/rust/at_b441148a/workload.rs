//! The public names of `switchyard-workload` at commit b441148a that the earlier lists don't have.

use switchyard_workload::*;

use switchyard_workload::{
    drop_assumed_cpus as _, generate::Generator as _, generate::JOBS_MAX as _,
    generate::K8S_LAB_GAP_SECS as _, generate::K8S_LAB_LIGHT_GAP_SECS as _, generate::Pace as _,
    generate::Recipe as _, generate::RecipeError as _, generate::SEED_LAB_GAP_SECS as _,
    generate::UnknownGenerator as _, generate::k8s_jobs as _, generate::k8s_lab as _, generate::lublin as _,
    generate::seed_lab as _, generate::seed_lab_v01 as _, generate::yard as _,
    kubernetes::DEFAULT_SCHEDULER as _, kubernetes::KNOWN_SETTINGS as _, kubernetes::PODS_MAX as _,
    kubernetes::SUSPENDED as _, kubernetes::is_dump as _, kubernetes::node as _, kubernetes::pod_spec as _,
    kubernetes::read_scheduler_configuration as _, openb::read_nodes as _, openb::read_pods as _,
    slurm_conf::SlurmConf as _, slurm_conf::expand_hosts as _, snapshot::ONE_LINE as _,
    snapshot::SCRIPT as _, snapshot::SCRIPT_NAME as _, snapshot::is_caution as _, snapshot::part_of as _,
};

types! {
    SiteProblem: traits(Clone Eq Error);
    downtime::Downtime: fields(file table periods cluster_nodes cluster_cpus notes) items(read) traits(Clone
        Debug Eq);
    downtime::Period: fields(line name start end nodes cpus accounts) traits(Clone Debug Eq);
    downtime::Table: items(of command noun) traits(Copy Debug Eq);
    kubernetes::Caveat: fields(what command) items(is_ignored is_unknown_setting) traits(Clone Debug
        DeserializeOwned Ord Serialize);
    kubernetes::ClusterState: fields(nodes pods specs budgets profile notes other_schedulers unlisted_nodes
        has_autoscaler queued) items(queue_scheduler) traits(Clone Debug Default DeserializeOwned Serialize);
    kubernetes::Dump: items(names);
    kubernetes::KnownSettings: fields(scheduler kind prefix names effect) traits(Copy Debug);
    kubernetes::KubernetesError: items(new);
    kubernetes::NodeState: fields(node is_ready) traits(Clone Debug DeserializeOwned Serialize);
    kubernetes::PastEviction: fields(at is_preemption preemptor message) traits(Clone Debug DeserializeOwned
        Serialize);
    kubernetes::PodState: fields(label spec job is_stray node nominated deleted grace_secs is_replaced
        lacks_deadline gates message container_problem is_scaling_up caveats manifest) traits(Clone Debug
        DeserializeOwned Serialize);
    kubernetes::QueueState: fields(kind queues jobs) traits(Clone Debug DeserializeOwned Serialize);
    kubernetes::QueuedJob: fields(job object_name local_queue awaits_admission_checks admission_checks
        eviction lacks_pods pods lacks_deadline message blocked caveats) items(job_at) traits(Clone Debug
        DeserializeOwned Serialize);
    slurm_conf::NodeChoice: variants(ByBlocks);
    snapshot::ClusterSnapshot: fields(node_choice has_no_nodes pods gaps lists_qos lists_associations
        lists_partitions has_completing_jobs kill_wait) items(partition_access);
    snapshot::Gap: fields(kind sentence command jobs) traits(Clone Debug Eq);
    snapshot::GapKind: variants(Allocation, Unmodeled, Missing) traits(Copy Debug Ord);
    snapshot::PartitionAccess: items(refuses) traits(Clone Debug Default DeserializeOwned Eq Serialize);
    snapshot::ReportedJob: fields(partition_limit);
    snapshot::SnapshotOptions: fields(conf topology);
}
