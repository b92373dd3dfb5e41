//! The public names that `switchyard-sim` gained between 0.2.0 and commit 082562b9.

use switchyard_sim::*;

use switchyard_sim::Goodput as _;

types! {
    ClusterState: items(gpu_faults add_to queues admissions admission new jobs job newest roster nodes node
        setting accounting answer is_past objection);
    Command: variants(SubmitJob(_), CreateReservation(_), DeleteReservation(_), SetQueues(_), SetReclaim(_));
    CommandError: variants(ReplicaIsDown(_), ReplicaIsUp(_), IsSpare(_), NoSuchReplica { replica, replicas },
        NodeIsDown(_), NodeIsUp(_), NoSuchNode { node, nodes }, NoSuchGpu { node, gpu, gpus },
        GpuHasNoPower(_), GpuIsBroken, GpuIsOffBus, GpuIsSound, OneSided, NothingToHeal, Order(_),
        DiskIsSound(_), TooFewReplicas { needed, replicas }, NobodyLeads, CantLead(_), Weather(_), Clock,
        NothingHeld, NoSuchRack { rack, racks }, NoSuchFeed { feed, feeds }, IsOut, IsNotOut, NoPower { feed
        }, NothingToPause, NothingToResume, DatabaseIsFrozen, DatabaseRuns, AccountingIsDown, AccountingIsUp,
        StorageIsReadOnly, StorageIsWritable, RuleIsBroken, RuleIsKept, Policy(_), NoHardware(_),
        GpuIsUnavailable);
    DetailedJob: fields(at nodes runs limit user account partition qos priority tasks gpus cpus memory_mib
        gpu_model resources features exclusive nice begin after reservation profile segment switches
        switches_wait checkpoint) traits(Clone Debug Default DeserializeOwned Eq Serialize);
    Entry: variants(Admit { job, attempt, admission, at }, Revoke { job, eviction });
    Event: variants(NodeFailed { node, cause }, NodeRepaired(_), JobAdmitted(_), AdmissionRevoked { job,
        eviction }, EvictionLoop(_), QueuesSet, ReclaimSet(_));
    Eviction: fields(by cause) traits(Copy Debug DeserializeOwned Eq Serialize);
    HardwareSettings: traits(Clone Debug Default Eq);
    Invariant: variants(QuotaLimits, SharedGpus);
    JobRecord: items(queued_at);
    LeaderController: items(term acts forecast plan planned_at policy priority_of cluster);
    LinkConditions: items(get with problem) traits(Copy Debug Eq);
    NodeFailure: fields(cause since until) traits(Copy Debug Eq);
    Objection: variants(LimitOutOfRange, HasStarted(_));
    Op: variants(CreateReservation(_), DeleteReservation(_), SetQueues(_), SetReclaim(_));
    Order: variants(SetNice { job, nice });
    PendingQueue: items(len is_empty iter oldest cpus gpus) traits(Clone Debug Default);
    ProgressStrip: fields(stretches lost units interruptions checkpoints ettr done) traits(Clone Debug Default
        PartialEq);
    Sabotage: variants(BorrowingLimitsHold);
    Scenario: items(hardware profiles reliability queues with_queues with_hardware on_hardware with_profiles
        with_reliability jobs jobs_mut environment has_environment with_environment fit);
    StateMachine: items(new cluster apply snapshot restore) traits(Clone Debug);
    Stretch: fields(kind from until) traits(Copy Debug Eq);
    StretchKind: variants(Pending, Restart, Saved, Checkpoint, Unsaved, Lost, Expected) traits(Copy Debug Eq);
    WorkloadSource: variants(DetailedJobs(_)) items(listed);
    World: items(reliability spares node_failure failed_nodes node_failures goodput is_lemon fabric profiles
        fault_of fault_logs lease_until skips_heartbeats progress_strip queues asked_queues queue_scheduler
        queue_decisions pending_steps eviction_loop eviction_cause check_submit set_rate);
    faults::Action: fields(label sentence) traits(Debug);
    faults::Component: variants(Controller, Database, Storage, Node) traits(Copy Debug Eq);
    faults::Fault: fields(kind node gpu job account nvswitch nic leaf spine replica rack feed) items(on_part
        part command is_active host);
    faults::FaultEntry: fields(word name about announced assumed scope component health job_error load logs
        begin end in_menu caption) items(action) traits(Debug);
    faults::FaultKind: variants(ReplicaDown, NodeDown, GpuMemoryError, GpuOffBus, Paused, LeafDown, FeedDown,
        DatabaseFrozen, AccountingDown, StorageReadOnly, GpuFailed, GpuSlow, NvSwitchFailed, NvLinkFailed,
        NvLinkReplays, NicFailed, NicSlow, RailLeafFailed, SpineFailed) items(CATALOG entry HARDWARE
        injectable is_hardware for_part);
    faults::LogLine: fields(host unit when text) items(text_for) traits(Debug);
    faults::Phase: variants(Begin, End) traits(Copy Debug Eq);
    faults::Scope: variants(Replica, Host, Rack, Feed, NvSwitch, Nic, Leaf, Spine);
    faults::When: variants(Once, Repeated(_, _), EveryMinute, OnAbort) items(times) traits(Copy Debug);
}
