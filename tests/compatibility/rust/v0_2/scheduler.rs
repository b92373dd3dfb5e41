//! The public names that `switchyard-scheduler` gained between 0.1.0 and 0.2.0.

use switchyard_scheduler::*;

use switchyard_scheduler::replay_with_ledger as _;

types! {
    BoundPod: literal(share since) traits(Copy Debug DeserializeOwned Eq Serialize);
    Cluster: items(put_off set_unix_start set_limit);
    Discipline: variants(SlurmWith { params, options }, Kubernetes(_)) items(slurm slurm_params is_kubernetes
        is_conservative slurm_options);
    Excess: literal(limited most used asked);
    Forecast: items(new next_pass_at preempted advance starts unknown) traits(Debug);
    Fragments: literal(q1 q2 q3 q4 xl xr no_access);
    Multifactor: literal(weights max_age size favour_small integer fair_share half_life usage_reset
        calendar_offset calc_period charge shares);
    NodeRoom: literal(cpu_milli memory_mib gpu_milli model);
    NodeState: literal(free free_gpus available);
    Order: variants(MultifactorWith(_, _)) items(multifactor multifactor_mut);
    Plan: literal(starts preemptions reservations waiting);
    PodEnd: literal(cpu_milli memory_mib gpus gpu_milli fragments typical);
    PodOptions: literal(seed ties typical);
    PodPoint: literal(allocated fragmented fragmented_of_idle);
    PodRun: literal(policy capacity_gpu_milli outcomes steps end);
    PodShape: literal(cpu_milli gpu_milli gpus models);
    PodStep: literal(arrived_gpu_milli used_gpu_milli fragmented_gpu_milli);
    Policy: literal(name order discipline placement preempt) items(follows_calendar beginning_at billing_on
        billing KUBERNETES_NAMES all_names);
    Preempt: literal(by mode within priority exempt grace youngest_first strict_order reorder_count
        requeue_delay repeat_after checkpoint);
    PreemptSetting: literal(base within priority gang);
    Preemption: literal(victim by mode grace);
    PriorityBreakdown: literal(priority tier as_of age fairshare job_size partition qos tres nice);
    PriorityOptions: traits(Clone Debug Default DeserializeOwned Eq Serialize);
    Progress: literal(started jobs);
    Reason: variants(PodsPending { pods, bound, held, message }) items(json_sentence json_remedy);
    Refusals: literal(model both gpu cpu memory free_gpu_milli ask_gpu_milli);
    ReplayOptions<'static>: literal(overrun site unix_start progress);
    Request: literal(shape total possible whole_nodes);
    Reservation: literal(job at nodes waits_for);
    Run: literal(policy capacity spans never_started) items(lost_by);
    Scheduler: items(bound_pods restore_pods shares);
    SettingError: variants(KubernetesParts { policy });
    ShareRow: fields(account user depth raw_shares norm_shares raw_usage effective_usage factor) traits(Clone
        Debug PartialEq);
    Shortage: literal(ask fits free on_nodes among);
    SlurmOptions: fields(bf_max_job_array_resv) traits(Copy Debug Default DeserializeOwned Eq Serialize);
    SlurmParams: literal(default_queue_depth sched_interval partition_job_depth bf_interval bf_window
        bf_resolution bf_max_job_test bf_max_job_start bf_max_job_user bf_max_job_part bf_max_job_user_part
        bf_max_job_assoc bf_min_prio_reserve bf_licenses plan_on) items(set_with parse_with_options);
    Span: literal(job attempt submit eligible start end placement backfilled outcome preempted_at);
    Start: literal(job placement backfilled);
    StepwiseReplay<'static>: items(hand_over preempt_mode ledger new resume advance cluster explain finish now
        spans) traits(Debug);
    Summary: literal(jobs never_started mean_wait_secs median_wait_secs p95_wait_secs max_wait_secs
        mean_bounded_slowdown utilisation makespan_secs backfilled preemptions options);
    SummaryOptions: literal(slowdown utilisation);
    TresWeights: literal(cpus gpus memory);
    UnknownPodPolicy: literal(name);
    UnknownPolicy: literal(name);
    Verdict: variants(LacksBoth, LacksGpu, Fits, LacksCpu, CpuOnlyFits, CpuOnlyLacks, NoAccess) items(of);
    Waiting: literal(job reason expected);
    Weights: literal(age fairshare job_size partition qos tres);
    metrics::Bucket: literal(from to jobs queue_time);
    metrics::Counts: literal(jobs started finished never_started attempts backfilled backfill_starts
        preemptions thrashed node_failures);
    metrics::Curves: literal(cpus gpus memory nodes running pending);
    metrics::CutOff: fields(jobs time demanded) items(of share add_demand add_timeout) traits(Copy Debug
        Default Eq);
    metrics::Definition: literal(key unit formula source);
    metrics::Demand: literal(demanded delivered);
    metrics::Fragmentation: literal(cpus gpus structural);
    metrics::Group: literal(name jobs started wait cpus gpus memory);
    metrics::Interval: literal(low high);
    metrics::Ledger: literal(capacity delivered idle lost locked);
    metrics::Ledgers: literal(cpus gpus memory nodes_in_use nodes);
    metrics::Metrics: literal(options window counts makespan waits bounded_slowdown ledgers fragmentation
        placements accounts users fairness sizes time_limit_accuracy);
    metrics::MetricsOptions: literal(slowdown horizon size);
    metrics::OutcomeCounts: fields(completed failed timed_out canceled preempted requeued) items(add ended)
        traits(Copy Debug Default Eq);
    metrics::Paired: literal(difference better worse equal interval sign_p);
    metrics::Placements: literal(jobs gpus);
    metrics::Resource: items(main);
    metrics::Row: literal(definition of value);
    metrics::Sample: literal(n mean sd);
    metrics::Sizes: literal(of large buckets rho starvation);
    metrics::Step: literal(at value);
    metrics::Stranded: literal(queue largest reference free capacity);
    metrics::Structural: literal(node rack switch free);
    metrics::TimeStats: literal(count mean_secs median_secs p95_secs p95_nearest_secs max_secs);
    metrics::UsageLedger: fields(capacity completed running failed interrupted canceled timed_out stranded
        idle down jobs cut_off) items(parts lost delivered allocated utilization add_attempt balanced)
        traits(Copy Debug Default Eq);
    metrics::Waits: literal(per_job per_attempt queue_time);
    metrics::Window: literal(from to);
}
