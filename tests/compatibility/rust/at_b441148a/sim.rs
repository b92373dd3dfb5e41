//! The public names of `switchyard-sim` at commit b441148a that the earlier lists don't have.

use switchyard_sim::*;

use switchyard_sim::{
    Goodput as _, faults::fails_at_random as _, operations::GPU_MEMORY_MIB as _,
    operations::attribution::ALERT_PER_SECOND as _, operations::attribution::ALERT_WINDOW_SECS as _,
    operations::attribution::attribute as _, operations::fails_at_random as _,
    operations::reaper::CANCEL_AFTER as _, operations::reaper::DRAIN_AFTER as _,
    operations::reaper::INTERVAL as _, operations::reaper::LEAST_SAMPLES as _,
    operations::reaper::MOST_GAP as _, operations::reaper::WARM_UP as _, operations::reaper::WINDOW as _,
    operations::validator::validate as _, scenario_syntax::End as _, scenario_syntax::Link as _,
    scenario_syntax::SpellingError as _, scenario_syntax::duration::deserialize as _,
    scenario_syntax::duration::serialize as _, scenario_syntax::moment::deserialize as _,
    scenario_syntax::moment::serialize as _, scenario_syntax::node::deserialize as _,
    scenario_syntax::node::serialize as _, scenario_syntax::perhaps_moment::deserialize as _,
    scenario_syntax::perhaps_moment::serialize as _, scenario_syntax::replica::deserialize as _,
    scenario_syntax::replica::serialize as _, search::explore as _, search::explore_under as _,
    search::play as _, search::shrink as _, spelling::End as _, spelling::Link as _,
    spelling::SpellingError as _, spelling::duration::deserialize as _, spelling::duration::serialize as _,
    spelling::moment::deserialize as _, spelling::moment::serialize as _, spelling::node::deserialize as _,
    spelling::node::serialize as _, spelling::perhaps_moment::deserialize as _,
    spelling::perhaps_moment::serialize as _, spelling::replica::deserialize as _,
    spelling::replica::serialize as _,
};

types! {
    ClusterState: traits(Clone Debug DeserializeOwned PartialEq Serialize);
    CommandError: traits(Clone Eq Error);
    Environment: traits(Eq);
    ForkPoint: traits(Copy Debug Eq);
    History: items(set_price);
    HostAssignment: traits(Copy Debug DeserializeOwned Eq Serialize);
    LeaderController: items(score_of lease_bound) traits(Clone Debug);
    MessageFilter: traits(Copy Debug DeserializeOwned Eq Serialize);
    OvertakenJob: traits(Copy Debug Eq);
    Policies: items(for_script);
    RequiredRules: traits(Clone Debug DeserializeOwned Eq Serialize);
    Scenario: items(has_nic_failover with_nic_failover price with_price services with_services);
    World: items(script_error services serving serving_in is_model_replica replica_ready_at price set_price
        names job_name);
    faults::Fault: items(new on concerns) traits(Clone Debug DeserializeOwned Eq Serialize);
    faults::FaultKind: variants(StorageStall, DatabaseStall, DatabaseLock, RpcFlood, StaleKeys,
        RandomFailures, JobLimit, DriverHang, PortErrors, LogsLost, GpuEcc, GpuRemapPending, GpuHot,
        GpuSlowdown, GpuNarrowLink, JobIdle, JobHung, JobStarved, TelemetryMissing, TelemetryLate,
        TelemetryUnreadable, TelemetryWrong) items(ALL word scope about stalls_accounting_after) traits(Copy
        Debug DeserializeOwned Ord Serialize);
    faults::Scope: items(needs) traits(Copy Debug Eq);
    operations::reaper::Sample: traits(Copy Debug);
}
