//! The public names that `switchyard-model` gained between 0.1.0 and 0.2.0.

use switchyard_model::*;

use switchyard_model::calendar::{
    MONTHS as _, checked_days_to as _, date_of as _, days_to as _, month_name_of as _, weekday_of as _,
};
use switchyard_model::{
    CollectTree as _, CompactPlacement as _, SharedSort as _, calendar as _, order_by as _,
};

types! {
    AdvanceReservation: literal(name start end nodes users accounts);
    ArrayTask: literal(array index throttle);
    Association: literal(account user parent shares limits);
    Dependency: literal(job kind);
    DomainId: literal(node part);
    DomainSpan: literal(id nodes gpus);
    FleetSpec: literal(name classes racks_per_switch racks);
    GpuId: literal(0);
    GpuSet: literal(0);
    InitialState: fields(at running held unavailable) traits(Clone Debug Default DeserializeOwned Eq
        Serialize);
    Job: literal(spec truth);
    JobConstraints: literal(partition qos nice begin after array licences exclusive features gpu_models
        one_domain reservation no_requeue);
    JobId: literal(0);
    JobSpec: literal(id user account submit limit shape qos terms);
    LicenceAsk: literal(name count);
    Limits: literal(jobs jobs_per_user running running_per_user per_job wall);
    Node: literal(id name rack tray capacity first_gpu class gpu_model features);
    NodeClass: literal(name naming names count node nodes_per_rack domains gpu_model features);
    NodeId: literal(0);
    NodeShare: literal(node cpus memory_mib gpus);
    Partition: literal(name nodes default max_time default_time max_nodes tier job_factor preempt grace
        exclusive down);
    PerMille: literal(0);
    Placement: literal(0);
    PodNode: literal(name cpu_milli memory_mib gpus model);
    PodPlacement: literal(node gpus);
    PodSpec: literal(name cpu_milli memory_mib gpus gpu_milli models created scheduled deleted);
    Qos: literal(name priority preempt preempt_mode grace exempt limits);
    Rack: literal(id nodes switch);
    RackId: literal(0);
    RackSpec: literal(nodes switch);
    ReplicaId: literal(0);
    ResourceCap: literal(cpus gpus memory_mib nodes);
    Resources: literal(cpus gpus memory_mib);
    RunDigest: literal(0);
    Site: literal(partitions qos associations licences reservations);
    StartedJob: literal(job start placement) traits(Clone Debug DeserializeOwned Eq Serialize);
    UnavailableNode: literal(node down reason) traits(Clone Debug DeserializeOwned Eq Serialize);
}
