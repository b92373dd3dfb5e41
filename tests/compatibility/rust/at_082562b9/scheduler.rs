//! The public names that `switchyard-scheduler` gained between 0.2.0 and commit 082562b9.

use switchyard_scheduler::*;

use switchyard_scheduler::{abort_cause as _, check_queues as _, queues as _};

types! {
    Cluster: items(revise set_nice set_queues queues set_seed);
    Conditions: fields(hardware profiles reliability seed part_faults until queues) items(is_off) traits(Clone
        Debug Default Eq);
    Discipline: variants(KubeScheduler(_), FirstFit(_), Queues(_)) items(is_per_pod binds_pods profile_mut
        seed_mut queue_kind);
    EvictionLoop: fields(at jobs) items(sentence) traits(Clone Debug Display Eq);
    FirstFit: fields(order has_queue seed) traits(Copy Debug Eq Serialize);
    LimitScope: variants(Account, Node);
    Limited: variants(GpusOfModel, GenericResource, Licenses, Billing, CpuMinutes, GpuMinutes, MemoryMinutes,
        NodeMinutes, BillingMinutes, LicenseMinutes);
    NamedPolicy: fields(name aliases sentence) items(all find policy) traits(Copy Debug);
    PartFault: fields(at part health) items(new) traits(Copy Debug Eq);
    PlacementRule: variants(Block, Tree) items(refusal all topology);
    PodOrder: variants(Fifo, Random { draws_when_idle }, Largest, Preempt) traits(Copy Debug Eq Serialize);
    Policy: items(TOPOLOGY_NAMES QUEUE_NAMES);
    Reason: variants(Topology(_));
    ReplayError: variants(PerPod { policy }, Reliability(_), Hardware(_), Part(_), PartFaultsWithoutHardware,
        Queues(_));
    Scheduler: items(admissions restore_admission queue_scheduler decisions eviction_loop revised
        keeping_time_limits);
    SlurmOptions: fields(bf_max_job_array_resv max_switch_wait);
    StepwiseReplay<'static>: items(goodput under set_queues queue_scheduler eviction_loops saved_by_victims
        stopped snapshot set_rate set_throttle work);
    Stopped: variants(Until, NoProgress { job, interruptions, saved, work }, TooFewNodes { job, waited, down
        }, FailedPart { job }, TooManyFailures { failures }) traits(Copy Debug Display Eq);
    Throttle: fields(timers_resume passes_resume cycle_limit) traits(Copy Debug Default Eq);
    TopologyProblem: items(is_permanent sbatch_error) traits(Clone Debug Display Eq);
    Work: fields(timers passes has_cut_a_cycle) traits(Copy Debug Default Eq);
    metrics::AttemptGroup: fields(attempts interruptions failed_jobs running time) items(mean_time_to_failure)
        traits(Copy Debug Default Eq);
    metrics::AttemptUsage: fields(units length time outcome cause is_requeued tier) items(new keeping)
        traits(Copy Debug Eq);
    metrics::Goodput: fields(ettr goodput energy_kwh tally) items(time interruptions) traits(Clone Debug
        PartialEq);
    metrics::GoodputTally: fields(all by_size by_placement causes saved node_failures) items(add report)
        traits(Clone Debug Default Eq);
    metrics::TimeSplit: fields(useful slowdown writing restarting lost) items(parts productive overhead total
        ettr slowdown_factor) traits(Copy Debug Default Eq);
    metrics::UsageLedger: fields(capacity completed running failed interrupted saved canceled timed_out
        stranded idle down jobs cut_off);
}
