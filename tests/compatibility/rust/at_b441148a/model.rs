//! The public names of `switchyard-model` at commit b441148a that the earlier lists don't have.

use switchyard_model::*;

use switchyard_model::{
    WHOLE_REPLICA as _, calendar::MONTHS as _, calendar::checked_days_to as _, calendar::date_of as _,
    calendar::days_to as _, calendar::month_name_of as _, calendar::weekday_of as _, dollars as _,
    duration::parse as _, duration::parse_time_limit as _, duration::print as _,
    duration::whole_seconds as _, with_cost as _,
};

types! {
    AdvanceReservation: items(outage is_outage recorded recorded_name deadline);
    Assessment: fields(reason evidence start is_held) traits(Clone Debug Default DeserializeOwned Eq
        Serialize);
    Autoscaler: items(new plan wants next_at pop) traits(Clone Debug);
    DemandCurve: variants(Day, Points(_), File(_)) traits(Clone Debug Display Eq FromStr);
    InitialState: fields(names assessments);
    JobConstraints: items(extras has_extras only_resources) traits(Clone Debug Default DeserializeOwned Eq
        Serialize);
    JobExtras: fields(features resources options) items(NONE) traits(Clone Debug Default Eq);
    JobOption<u32>: items(SEGMENT SWITCHES BILLING name);
    JobOption<SimDuration>: items(SWITCH_WAIT TIME_MIN);
    JobOption<bool>: items(SPREAD_SEGMENTS CONSOLIDATE_SEGMENTS EXCLUSIVE_TOPOLOGY EXCLUSIVE_USER);
    JobOption<String>: items(HETEROGENEOUS_JOB MAGNETIC_RESERVATION MORE_PARTITIONS);
    JobOptions: fields(segment spread_segments consolidate_segments switches switch_wait exclusive_topology
        exclusive_user time_min heterogeneous_job magnetic_reservation more_partitions billing) items(NONE)
        traits(Clone Debug Default Eq);
    LocalClock: fields(unix_start utc_offset) items(new iso weekday date long short) traits(Copy Debug Default
        DeserializeOwned Eq Serialize);
    ModelReplica: fields(service job) traits(Clone Debug);
    Names: fields(clock) items(job jobs) traits(Clone Debug Default DeserializeOwned Eq Serialize);
    NodeClass: items(plain_features);
    PartitionTopology: fields(partitions block_sizes units) items(new with_weights) traits(Clone Debug Default
        DeserializeOwned Eq Serialize);
    PlannedService: fields(service end demand) traits(Clone Debug);
    Price: items(per_gpu_hour cost cost_text) traits(Copy Debug DeserializeOwned Display Eq FromStr
        Serialize);
    PriceError: traits(Copy Eq Error);
    QosTable: fields(levels quotas) items(get) traits(Clone Debug Default Eq);
    Scaling: traits(Clone Debug Eq);
    Service: fields(name gpus min max load delay early demand peak capacity until priority queue partition
        qos) items(period read_demand new account edit check) traits(Clone Debug DeserializeOwned Display Eq
        FromStr Serialize);
    ServiceError: traits(Clone Eq Error);
    ServicePlan: items(new grant_preemption services replicas replica service_of ready_at end names)
        traits(Clone Debug Default);
    Site: items(qos_table find_qos qos_count);
    Topology: fields(by_partition);
}
