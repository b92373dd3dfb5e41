//! The public names of `switchyard-scheduler` at commit b441148a that the earlier lists don't have.

use switchyard_scheduler::*;

use switchyard_scheduler::{
    CustomScheduler as _, custom::ClusterView as _, custom::CustomError as _, custom::CustomScheduler as _,
    custom::Hooks as _, custom::JobView as _, custom::NodeView as _, custom::Script as _,
    metrics::ASSUMED_PENALTY_TENTHS as _, metrics::INTERVAL_RULE as _, metrics::NEAREST_RANK_RULE as _,
    metrics::P95_RULE as _, metrics::SIGN_TEST_RULE as _, metrics::SlowdownRule as _, metrics::Summary as _,
    metrics::SummaryOptions as _, metrics::UtilisationOf as _, metrics::definition::ALL as _,
    metrics::definition::ATTEMPT_WAIT as _, metrics::definition::ATTEMPTS as _,
    metrics::definition::BACKFILL_STARTS as _, metrics::definition::BACKFILLED as _,
    metrics::definition::BOUNDED_SLOWDOWN as _, metrics::definition::DELIVERED as _,
    metrics::definition::Definition as _, metrics::definition::FAIRNESS as _,
    metrics::definition::FINISHED as _, metrics::definition::FRAGMENTATION_A as _,
    metrics::definition::FRAGMENTATION_A_OF_FLEET as _, metrics::definition::FRAGMENTATION_B as _,
    metrics::definition::FRAGMENTATION_C as _, metrics::definition::IDLE as _,
    metrics::definition::JOBS as _, metrics::definition::LOCKED as _, metrics::definition::LOST as _,
    metrics::definition::MAKESPAN as _, metrics::definition::MEAN_TIER as _,
    metrics::definition::NEVER_STARTED as _, metrics::definition::NODE_FAILURES as _,
    metrics::definition::NODES_IN_USE as _, metrics::definition::OCCUPANCY as _,
    metrics::definition::PENALTY as _, metrics::definition::PREEMPTIONS as _,
    metrics::definition::QUEUE_TIME as _, metrics::definition::SIZE_WAIT_RHO as _,
    metrics::definition::STARTED as _, metrics::definition::STARVATION as _,
    metrics::definition::THRASHED as _, metrics::definition::TIER_SHARE as _,
    metrics::definition::TIME_LIMIT_ACCURACY as _, metrics::definition::UTILISATION as _,
    metrics::definition::Unit as _, metrics::definition::WAIT as _, metrics::fairness as _,
    queues::Draws as _, queues::kai::DRA_LABEL as _, queues::kai::queue_shares as _,
    queues::kueue::NEVER_ADMITTED as _, queues::kueue::is_checked_per_job as _,
    queues::kueue::weighted_shares as _, replay_with_ledger as _,
};

types! {
    Cluster: items(follow_outages site_with_outages);
    ClusterView: items(pending running nodes idle_gpus idle_cpus idle_memory_gib fits start) traits(Clone
        Debug Default);
    Conditions: fields(aborts_on_nic_failure services);
    CustomError: fields(message line column job) traits(Clone DeserializeOwned Eq Error Serialize);
    Discipline: items(with_whole_jobs);
    EvictionLoop: items(sentence_with) traits(DeserializeOwned Serialize);
    Hooks: literal(priority priority_is_fixed node_score schedule) items(NONE PRIORITY NODE_SCORE SCHEDULE)
        traits(Copy Debug Default Eq);
    JobView: fields(id gpus cpus memory_gib nodes pending_minutes limit_minutes remaining_minutes team user
        attempt) traits(Clone Debug PartialEq);
    NodeSet: traits(Default);
    NodeView: fields(id rack gpus cpus memory_gib idle_gpus idle_cpus idle_memory_gib) traits(Copy Debug
        PartialEq);
    Order: items(custom);
    Policy: items(with_script with_custom script hooks following_hooks preempts_by_qos);
    Scheduler: items(score_of custom_error);
    Script: items(MAX_BYTES EXAMPLES compile text fingerprint) traits(Clone Debug Eq);
    StepwiseReplay<'static>: items(services serving serving_in);
    Stopped: items(at_pace after_waiting after_failures);
    TopologyProblem: variants(Fragmented { needs, free, largest, has_segments, is_outage, segment; .. },
        TooManySwitches { most, needed, until; .. }, UnevenSegments { nodes, segment; .. }, NeverFits { needs,
        largest, segment; .. });
    Wording: items(new sentence evidence remedy) traits(Clone Debug Default);
    custom::CustomOrder: items(script hooks) traits(Clone Debug DeserializeOwned Eq Serialize);
    custom::Example: fields(name text) traits(Copy Debug Eq);
    metrics::GpuHold: literal(job gpus during) traits(Copy Debug Eq);
    metrics::GpuSplit: fields(training serving loading evicting unused) items(parts total) traits(Copy Debug
        Default Eq);
    metrics::ServiceEviction: literal(grace lost) traits(Copy Debug Eq);
    metrics::ServiceResult: fields(name most_needed shortfalls ready) items(served_share served_gpu_hours
        unserved_gpu_hours time_short) traits(Clone Debug Eq);
    metrics::Serving: fields(period services time_short gpu_time training_gained training_lost evictions
        has_waited training_gpus) items(of followed_by served_share) traits(Clone Debug Eq);
    metrics::Shortfall: fields(during replicas) traits(Copy Debug Eq);
    metrics::UsageLedger: fields(inference) items(add_model_replica);
    queues::Action: variants(Admit(_), Enqueue, Bind(_), Evict(_, _)) traits(Clone Debug Eq);
    queues::Admission: fields(flavor flavors is_protected pods nodes since) items(new) traits(Clone Debug
        DeserializeOwned Eq Serialize);
    queues::Binding: fields(node since shared_gpus shared_gpu_mib shared_gpu_milli) items(new) traits(Clone
        Debug Default DeserializeOwned Eq Serialize);
    queues::Cause: variants(Preempt, Reclaim, ReclaimWhileBorrowing, FairSharing, Consolidation, Timeout)
        traits(Copy Debug DeserializeOwned Eq Serialize);
    queues::Decision: fields(job action steps) traits(Clone Debug Eq);
    queues::DumpedCluster: fields(kind at nodes gangs lone_pods fixed_pods) items(new contains min_gpus)
        traits(Clone Debug DeserializeOwned Eq Serialize);
    queues::DumpedGang: fields(job grace) items(new) traits(Clone Debug DeserializeOwned Serialize);
    queues::Job: fields(id name queue created priority min_pods pods admission pod_sets stalled kueue volcano
        kai) items(new has_enough_pods prepare_for_other_scheduler bindings nodes keyed_pods) traits(Clone
        Debug DeserializeOwned Serialize);
    queues::JobState: variants(Running, Terminating, Admitted, Pending) traits(Copy Debug DeserializeOwned Ord
        Serialize);
    queues::JobStatus: fields(id name priority gpus state) traits(Clone Debug DeserializeOwned PartialEq
        Serialize);
    queues::Kind: variants(Kueue, Volcano, VolcanoBinpack, Kai) items(policy_name project of_api_group)
        traits(Copy Debug DeserializeOwned Eq Serialize);
    queues::Pod: fields(spec bound is_terminating has_ended) items(is_pending is_running) traits(Clone Debug
        DeserializeOwned Serialize);
    queues::PodKey: literal(job index) traits(Copy Debug DeserializeOwned Ord Serialize);
    queues::QueueError: items(new in_field object) traits(Clone Eq Error);
    queues::QueueScheduler: items(new set_queues set_explains kind unmodeled set_node set_other_pods first_fit
        node has_queue add_job remove_job job jobs terminate_pod replace_pod end_pod cycle set_search_budget
        search_budget wake_at explain_pending status as_teams) traits(Clone Debug);
    queues::QueueStatus: fields(name parent is_leaf quota limit used reclaims jobs) traits(Clone Debug
        DeserializeOwned PartialEq Serialize);
    queues::Queues: fields(teams reclaim grace_secs objects dump) items(is_dumped grace saves_on_eviction
        scheduler) traits(Clone Debug Default DeserializeOwned Eq Serialize);
    queues::SearchBudget: fields(spent was_cut) items(of) traits(Copy Debug Default);
    queues::Step: fields(kind job text detail) traits(Clone Debug DeserializeOwned Eq Serialize);
    queues::StepKind: variants(Check, Evict, Spare, Start, NoQuota, NoRoom, Wait) traits(Copy Debug
        DeserializeOwned Eq Serialize);
    queues::Subject<'static>: variants(Node(_, _), VictimNode(_, _), Victim(_, _), Domain(_, _), SharedGpu(_,
        _, _), Job(_), Queue(_)) traits(Copy Debug);
    queues::Team: fields(name quota borrow) items(new) traits(Clone Debug DeserializeOwned Display Eq FromStr
        Serialize);
    queues::Usage: fields(gpu_milli cpu_milli memory_bytes pods) items(of_pod gpus covers) traits(Copy Debug
        Default DeserializeOwned Eq Serialize);
    queues::Verdict: fields(kind text detail) items(of) traits(Clone Debug Eq);
    queues::kai::JobOptions: fields(preemptible priority_class preemption_delay staleness_grace_period
        topology shared_gpus uses_claims) items(read binding) traits(Clone Debug Default DeserializeOwned
        Serialize);
    queues::kai::Portion: variants(Fraction(_), MemoryMib(_)) traits(Copy Debug DeserializeOwned PartialEq
        Serialize);
    queues::kai::QueueShare: fields(requested_gpus gpus cpus) traits(Copy Debug PartialEq);
    queues::kai::SharedGpus: fields(portion devices) items(new) traits(Copy Debug DeserializeOwned PartialEq
        Serialize);
    queues::kai::TopologyConstraint: fields(topology required preferred) traits(Clone Debug DeserializeOwned
        Eq Serialize);
    queues::kueue::JobOptions: fields(topology is_deactivated timeouts requeue_at timed_out_at) items(read
        unmodeled) traits(Clone Debug Default DeserializeOwned Serialize);
    queues::kueue::PodSet: fields(name pods requests is_reported topology) traits(Clone Debug Default
        DeserializeOwned Serialize);
    queues::kueue::TopologyRequest: variants(Required(_), Preferred(_), Unconstrained) traits(Clone Debug
        DeserializeOwned Eq Serialize);
    queues::volcano::JobOptions: fields(min_resources awaits_pods is_protected is_critical sla_waiting_time
        network_topology phase nominated_nodes) items(read unmodeled) traits(Clone Debug Default
        DeserializeOwned Serialize);
    queues::volcano::NetworkTopology: variants(Hard(_), Soft) traits(Copy Debug DeserializeOwned Eq
        Serialize);
    queues::volcano::Phase: variants(Pending, Inqueue, Running, Unknown) traits(Copy Debug Default
        DeserializeOwned Eq Serialize);
}
