//! Every public name of `switchyard-model` in release 0.1.0.

use switchyard_model::*;

use switchyard_model::{Stream as _, WHOLE_GPU as _, slurm_time as _, stream as _};

types! {
    AdvanceReservation: fields(name start end nodes users accounts) items(admits) traits(Clone Debug
        DeserializeOwned Eq Serialize);
    ArrayTask: fields(array index throttle) traits(Copy Debug DeserializeOwned Eq Serialize);
    Association: fields(account user parent shares limits) traits(Clone Debug DeserializeOwned Eq Serialize);
    Dependency: fields(job kind) traits(Copy Debug DeserializeOwned Eq Serialize);
    DependencyKind: variants(After, AfterAny, AfterOk, AfterNotOk) traits(Copy Debug DeserializeOwned Eq
        Serialize);
    Destination: variants(Anywhere, Partition(_), Unknown) traits(Copy Debug Eq);
    DomainId: fields(node part) traits(Copy Debug Hash Ord);
    DomainSpan: fields(id nodes gpus) traits(Clone Debug Eq);
    Domains: variants(Node, None, PerNode { gpus }, Nodes { nodes }) traits(Copy Debug Default
        DeserializeOwned Eq Serialize);
    Fleet: items(name nodes racks by_name node capacity has_gpus domain_of domains_at domains switch_of
        switches tier) traits(Clone Debug Eq);
    FleetError: variants(Empty { name }, NoCpus { class }, TooManyCpus { class, cpus }, TooManyCpusInAll {
        name, cpus }, NoNodesPerRack { class }, TooManyGpus { class, gpus }, TooManyNodes { name, nodes },
        Racks { name, problem }) traits(Clone Eq Error);
    FleetSpec: fields(name classes racks_per_switch racks) items(uniform of build NAMES named about yard
        processors seed_lab k8s_lab k8s_lab_homogeneous) traits(Clone Debug DeserializeOwned Eq Serialize);
    GpuFault: variants(MemoryError, OffBus) traits(Copy Debug DeserializeOwned Ord Serialize);
    GpuFaults: items(with all is_empty of set iter) traits(Copy Debug Default DeserializeOwned Eq Serialize);
    GpuId: fields(0) traits(Copy Debug DeserializeOwned Display Hash Ord Serialize);
    GpuSet: fields(0) items(first len is_empty contains union minus intersection overlaps lowest slots)
        traits(Copy Debug Default DeserializeOwned Eq Serialize);
    Job: fields(spec truth) traits(Clone Debug);
    JobId: fields(0) traits(Copy Debug DeserializeOwned Display Hash Ord Serialize);
    JobSpec: fields(id user account submit limit shape qos terms) items(new) traits(Clone Debug
        DeserializeOwned Eq Serialize);
    Kept: items(shares nodes len is_empty total share_of unpack) traits(Clone Debug Default Display Eq);
    LicenceAsk: fields(name count) traits(Clone Debug DeserializeOwned Eq Serialize);
    Limits: fields(jobs jobs_per_user running running_per_user per_job wall) traits(Copy Debug Default
        DeserializeOwned Eq Serialize);
    Naming: variants(FromOne, DashFromZero) traits(Copy Debug Default DeserializeOwned Eq Serialize);
    Node: fields(id name rack tray capacity first_gpu class gpu_model features) traits(Clone Debug Eq);
    NodeClass: fields(name naming names count node nodes_per_rack domains gpu_model features) items(new)
        traits(Clone Debug DeserializeOwned Eq Serialize);
    NodeId: fields(0) items(index) traits(Copy Debug DeserializeOwned Display Hash Ord Serialize);
    NodeShare: fields(node cpus memory_mib gpus) items(resources) traits(Copy Debug DeserializeOwned Eq
        Serialize);
    Oracle: items(new runtime fails) traits(Clone Debug);
    Outcome: variants(Completed, TimeLimit, Failed, NodeFail, Preempted, Cancelled) traits(Copy Debug
        DeserializeOwned Hash Ord Serialize);
    Partition: fields(name nodes default max_time default_time max_nodes tier job_factor preempt grace
        exclusive down) items(new) traits(Clone Debug DeserializeOwned Eq Serialize);
    PerMille: fields(0) items(as_factor) traits(Copy Debug Default DeserializeOwned Ord Serialize);
    Placement: fields(0) items(nodes total share_of) traits(Clone Debug Default DeserializeOwned Display Eq
        Serialize);
    PodNode: fields(name cpu_milli memory_mib gpus model) items(GPUS_MAX usable_gpus total_gpu_milli)
        traits(Clone Debug DeserializeOwned Eq Serialize);
    PodPlacement: fields(node gpus) traits(Copy Debug DeserializeOwned Eq Serialize);
    PodSpec: fields(name cpu_milli memory_mib gpus gpu_milli models created scheduled deleted) items(cpu_only
        with_gpus total_gpu_milli shares_a_gpu) traits(Clone Debug DeserializeOwned Eq Serialize);
    PreemptMode: variants(Off, Cancel, Requeue) traits(Copy Debug DeserializeOwned Eq Serialize);
    Qos: fields(name priority preempt preempt_mode grace exempt limits) traits(Clone Debug Default
        DeserializeOwned Eq Serialize);
    Rack: fields(id nodes switch) traits(Clone Debug Eq);
    RackId: fields(0) traits(Copy Debug DeserializeOwned Display Hash Ord Serialize);
    RackSpec: fields(nodes switch) traits(Clone Debug DeserializeOwned Eq Serialize);
    ReplicaId: fields(0) items(index letter) traits(Copy Debug DeserializeOwned Display Hash Ord Serialize);
    ResourceCap: fields(cpus gpus memory_mib nodes) items(allows) traits(Copy Debug Default DeserializeOwned
        Eq Serialize);
    Resources: fields(cpus gpus memory_mib) items(cpus covers times plus minus min scaled) traits(Copy Debug
        Default DeserializeOwned Eq Serialize);
    RunDigest: fields(0) items(absorb) traits(Copy Debug Default DeserializeOwned Display Eq Serialize);
    Shape: variants(Nodes { nodes, per_node }, Tasks { tasks, per_task }) items(total parts) traits(Copy Debug
        DeserializeOwned Eq Serialize);
    SimDuration: items(ZERO MAX from_micros from_millis from_secs from_secs_f64 as_micros as_secs_f64
        saturating_mul is_zero) traits(Copy Debug Default DeserializeOwned Display Hash Ord Serialize);
    SimTime: items(ZERO MAX from_micros from_secs from_secs_f64 as_micros as_secs_f64 since) traits(Copy Debug
        Default DeserializeOwned Display Hash Ord Serialize);
    Site: fields(partitions qos associations licences reservations) items(is_plain destination with_limit)
        traits(Clone Debug Default DeserializeOwned Eq Serialize);
    Terms: fields(partition qos nice begin after array licences exclusive features gpu_models one_domain
        reservation no_requeue) traits(Clone Debug Default DeserializeOwned Eq Serialize);
    Tier: variants(Domain, Node, Rack, Switch, Fleet) items(ALL name) traits(Copy Debug Hash Ord);
    Truth: items(new failing) traits(Copy Debug Eq);
}
