//! The public names that `switchyard-sim` gained between 0.1.0 and 0.2.0.

use switchyard_sim::*;

use switchyard_sim::operations::attribution::{
    ALERT_PER_SECOND as _, ALERT_WINDOW_SECS as _, attribute as _,
};
use switchyard_sim::operations::reaper::{
    CANCEL_AFTER as _, DRAIN_AFTER as _, INTERVAL as _, LEAST_SAMPLES as _, MOST_GAP as _, WARM_UP as _,
    WINDOW as _,
};
use switchyard_sim::operations::validator::validate as _;
use switchyard_sim::operations::{
    GPU_MEMORY_MIB as _, attribution as _, fails_at_random as _, reaper as _, validator as _,
};
use switchyard_sim::search::explore_under as _;
use switchyard_sim::{
    CutOff as _, LinkConditions as _, LinkParameter as _, MessageClass as _, OutcomeCounts as _,
    PendingQueue as _, ReadConsistency as _, ResourceTime as _, UsageLedger as _, operations as _,
    scenario_syntax as _,
};

types! {
    AccountingRecord: literal(job at attempt cpus change);
    Agent: items(booted_at);
    Attempt: literal(job number from until backfilled lost);
    Cause: variants(Preempted);
    ClusterState: items(order_error half_started bound_pods preemption checkpointed node_reason);
    Command: variants(SetLimits(_), Submit { nodes, runs, limit }, Drain { node, reason, down }, Inject(_),
        Repair(_), SetDaemon { daemon, mode }, ActOnAbsentEvidence(_));
    CommandError: variants(Workload(_), Reason, FaultTarget(_), FaultStands, NoSuchFault);
    Counts: literal(pending running finished requeued backfilled);
    Damage: literal(readable cut_off acknowledged term);
    Entry: variants(Preempt { job, attempt, terms }, Bind { job, pods, at });
    Environment: literal(site unix_start initial instant) items(is_instant replay_options) traits(Clone Debug
        Default DeserializeOwned PartialEq Serialize);
    Event: variants(JobPreempted { job, attempt, terms }, PodsBound { job, pods }, Found(_));
    Expectation: literal(by that);
    Flight: literal(number from to kind term job sent arrives);
    ForkPoint: literal(branch at);
    HandJob: literal(at nodes runs limit);
    History: items(copy_before branch_before);
    HostAssignment: literal(takes_part life);
    Intervention: literal(at command);
    JobRecord: literal(spec state attempt placement incarnations started_at ended_at backfilled held stop);
    LateStart: items(new with_environment advance progress world finish) traits(Debug);
    LeaderController: items(scheduler);
    Link: literal(from to both);
    Login: items(reply_to);
    Loss: literal(flight at);
    MessageFilter: literal(on only);
    MessageKind: items(class);
    Network: items(is_blocked under_way);
    NodeReason: fields(text since down) traits(Clone Debug DeserializeOwned Eq Serialize);
    Op: variants(SetLimits(_), Drain { node, reason });
    Order: variants(SetLimit { job, limit });
    OrderError: variants(LimitOutOfRange);
    OvertakenJob: literal(job due);
    Preempted: fields(by at until requeue_delay checkpoint) items(mode) traits(Copy Debug DeserializeOwned Eq
        Serialize);
    Record: literal(at event);
    Replica: items(cluster_state controller);
    Request: literal(session seq op);
    RequiredRules: literal(rules breaks);
    Roster: items(assignments);
    RunningPart: literal(job attempt share since);
    Sample: literal(at busy running pending carved mean_wait);
    Scenario: literal(version name about seed fleet workload policy policies replicas spares timing broken
        expect without until interventions);
    Setting: literal(policy backfill);
    Stranded: literal(jobs units time) traits(Copy Debug Default Eq);
    Timing: literal(tick_micros election_ticks heartbeat_ticks entries_per_message latency_micros
        jitter_micros loss_ppm tail_ppm tail_micros duplicate_ppm replay_micros reorder_ppm capacity clog_ppm
        clog_micros fsync_micros fsync_jitter_micros report_micros lease_micros drift_ppm suspect_micros
        client_retry_micros pass_delay_micros accounting_micros accounting_retry_micros snapshot_entries)
        items(conditions);
    Unmet: literal(at expected seen);
    Usage: literal(busy carved);
    Violation: literal(at invariant seen);
    World: items(quick_forecast continue_forecast hide has_hidden_faults starting_at began never_starting
        cluster_state pending_queue stranded ledger lost_by checks_invariants planned operations speed_of
        probe_gpu port_counters telemetry port_attribution port_errors_of_job with_environment environment
        site limits next_job_id stop_checking);
    operations::Daemon: variants(Reaper, Validator, Ports) items(ALL word) traits(Copy Debug DeserializeOwned
        Eq Serialize);
    operations::Fault: fields(kind node gpu job account) items(new on concerns) traits(Clone Debug
        DeserializeOwned Eq Serialize);
    operations::FaultKind: variants(StorageStall, DatabaseStall, DatabaseLock, RpcFlood, StaleKeys,
        RandomFailures, JobLimit, DriverHang, PortErrors, LogsLost, GpuEcc, GpuRemapPending, GpuHot,
        GpuSlowdown, GpuNarrowLink, JobIdle, JobHung, JobStarved, TelemetryMissing, TelemetryLate,
        TelemetryUnreadable, TelemetryWrong) items(ALL word scope about stalls_accounting_after) traits(Copy
        Debug DeserializeOwned Ord Serialize);
    operations::Finding: variants(Waste { job, signature, verdict, enforced }, UnfitGpu { node, job, reason,
        enforced }, PortErrors { node, job, per_second, enforced }, HealthCheckFailed { node }) traits(Clone
        Debug DeserializeOwned PartialEq Serialize);
    operations::GpuReading: fields(process utilisation memory_mib watts clock_mhz celsius corrected
        uncorrectable_sram uncorrectable_dram uncorrectable_lifetime remapped_rows remap_pending remap_failed
        hardware_slowdown software_slowdown narrow_link) traits(Copy Debug Default Eq);
    operations::Mode: variants(Off, Observe, Enforce) items(ALL word) traits(Copy Debug Default
        DeserializeOwned Eq Serialize);
    operations::Operations: items(active outages since has mode acts_on_absent_evidence tally
        accounting_is_stalled scheduler_is_slow) traits(Clone Debug Default);
    operations::Outage: fields(fault since until) traits(Clone Debug Eq);
    operations::PortCounters: fields(data_words symbol_errors sequence_errors) traits(Copy Debug Default Eq);
    operations::Scope: variants(Cluster, Account, Node, AnyNodes, Gpu, Job) items(needs) traits(Copy Debug
        Eq);
    operations::Tally: fields(wasted drained healthy_jobs_hurt blind_checks failed_jobs lost) traits(Clone
        Debug Default DeserializeOwned Eq Serialize);
    operations::Telemetry: fields(at gpus sequence_errors) traits(Clone Debug Eq);
    operations::attribution::Attribution: variants(Job(_), Device(_), Unknown) traits(Copy Debug Eq);
    operations::reaper::Allocation<'static>: literal(job start samples is_drained) traits(Copy Debug);
    operations::reaper::Breach: fields(signature verdict is_new since) traits(Copy Debug Eq);
    operations::reaper::Reaper: items(retain judge) traits(Clone Debug Default);
    operations::reaper::Reason: variants(WarmUp, NoEvidence, TooShort, Alive) traits(Copy Debug Eq);
    operations::reaper::Sample: literal(at utilisation memory_mib watts has_processes) items(of) traits(Eq);
    operations::reaper::Signature: variants(Idle, Hung, Starved, Unknown) items(word) traits(Copy Debug
        DeserializeOwned Eq Serialize);
    operations::reaper::Verdict: variants(Healthy, Alert, Drain, Cancel) items(word) traits(Copy Debug Default
        DeserializeOwned Ord Serialize);
    operations::validator::Probe: variants(Read(_), Absent, Unreadable) traits(Copy Debug Eq);
    operations::validator::Report: fields(severity status exit_code reason) traits(Clone Debug Eq);
    operations::validator::Severity: variants(Ok, Unknown, Transient, Degraded, Fatal) traits(Copy Debug Ord);
    search::Explored: literal(steps failure);
    search::Shrunk: literal(scenario failure runs);
}
