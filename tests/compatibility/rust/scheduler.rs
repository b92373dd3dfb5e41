//! Every public name of `switchyard-scheduler` in release 0.1.0.

use switchyard_scheduler::*;

use switchyard_scheduler::metrics::definition::{
    ALL as _, ATTEMPT_WAIT as _, ATTEMPTS as _, BACKFILL_STARTS as _, BACKFILLED as _, BOUNDED_SLOWDOWN as _,
    DELIVERED as _, Definition as _, FAIRNESS as _, FINISHED as _, FRAGMENTATION_A as _,
    FRAGMENTATION_A_OF_FLEET as _, FRAGMENTATION_B as _, FRAGMENTATION_C as _, IDLE as _, JOBS as _,
    LOCKED as _, LOST as _, MAKESPAN as _, MEAN_TIER as _, NEVER_STARTED as _, NODE_FAILURES as _,
    NODES_IN_USE as _, OCCUPANCY as _, PENALTY as _, PREEMPTIONS as _, QUEUE_TIME as _, SIZE_WAIT_RHO as _,
    STARTED as _, STARVATION as _, THRASHED as _, TIER_SHARE as _, TIME_LIMIT_ACCURACY as _,
    UTILISATION as _, Unit as _, WAIT as _,
};
use switchyard_scheduler::metrics::{
    ASSUMED_PENALTY_TENTHS as _, INTERVAL_RULE as _, NEAREST_RANK_RULE as _, P95_RULE as _,
    SIGN_TEST_RULE as _, SlowdownRule as _, Summary as _, SummaryOptions as _, UtilisationOf as _,
    definition as _, fairness as _,
};
use switchyard_scheduler::{P95_RULE as _, metrics as _, replay as _, replay_until as _, run_pods as _};

types! {
    Charge: variants(AtDispatch, AtEnd, Periodic) traits(Copy Debug DeserializeOwned Eq Serialize);
    Cluster: items(set_broken broken broken_in_service hold release fleet pending waiting running pending_job
        running_job node nodes free capacity unavailable site outcome remember resubmit new with_site submit
        start finish requeue requeue_anew shorten cancel set_available) traits(Clone Debug);
    ClusterError: variants(Duplicate { job }, NotPending { job }, NotRunning { job }, NoSuchNode { node },
        NodeUnavailable { job, node }, NoRoom { job, node }, NoLicences { job }) traits(Clone Eq Error);
    Discipline: variants(Strict, EasyCount, EasyMachine, EasyAggregate, Conservative, ConservativeReplan,
        ConservativeMachine, Slurm(_)) items(NAMES named name sentence) traits(Copy Debug Default
        DeserializeOwned Eq Serialize);
    Excess: fields(limited most used asked) traits(Copy Debug Eq);
    FairShare: variants(Classic, FairTree) traits(Copy Debug Default DeserializeOwned Eq Serialize);
    Fragments: fields(q1 q2 q3 q4 xl xr no_access) items(idle fragmented) traits(Copy Debug Default Eq);
    LimitOf: variants(Qos(_), Account(_), User { user, account }) traits(Clone Debug Display Eq);
    LimitScope: variants(Job, User, Group) traits(Copy Debug Eq);
    Limited: variants(Jobs, Cpus, Gpus, Memory, Nodes, Wall) traits(Copy Debug Eq);
    Machines: items(contains count) traits(Clone Debug Eq);
    Multifactor: fields(weights max_age size favour_small integer fair_share half_life usage_reset
        calendar_offset calc_period charge shares) items(slurm check KEYS set) traits(Clone Debug
        DeserializeOwned Eq Serialize);
    NodeRoom: fields(cpu_milli memory_mib gpu_milli model) items(all_of total_gpu_milli gpus_with has_gpus
        holds gpus_touched) traits(Clone Debug Eq);
    NodeSet: items(contains len is_empty) traits(Clone Debug Eq);
    NodeState: fields(free free_gpus available) traits(Copy Debug Eq);
    Order: variants(Fifo, Shortest, Largest, Smallest, Wfp3, Unicep, F1, F2, F3, F4, Multifactor(_))
        items(NAMES named name sentence) traits(Clone Debug Default DeserializeOwned Eq Serialize);
    Overrun: variants(Kill, Extend, Both) traits(Copy Debug Default DeserializeOwned Eq Serialize);
    ParamProblem: variants(OutOfRange { key, value, least, most, off, default }, Trailing { key, value, read
        }, NoValue { key, default }, NotModelled { key }, Unknown { key }, Repeated { key }, UserAndAssoc)
        traits(Clone Eq Error);
    PartError: variants(Order { name }, Discipline { name }, Placement { name }) traits(Clone Eq Error);
    PassingBy: variants(Nobody, Backfill, Cycle, MovingUp) traits(Copy Debug Eq);
    Pending: fields(spec submitted not_before attempt request machines) items(eligible is_exclusive
        wants_one_domain) traits(Clone Debug);
    PlacementRule: variants(FirstFit, BestFit, WorstFit, Topology, Domain, LeastFragmentation, Consecutive)
        items(ALL NAMES named name sentence) traits(Copy Debug Default DeserializeOwned Eq Serialize);
    Plan: fields(starts preemptions reservations waiting) items(head_reservation) traits(Clone Debug Default
        Eq);
    PlanOn: variants(WillRun, FirstFree, Lowest) items(KEY ALL) traits(Copy Debug Default DeserializeOwned Eq
        Serialize);
    PodCluster: items(new fragments rooms place place_at best_nodes) traits(Clone Debug);
    PodEnd: fields(cpu_milli memory_mib gpus gpu_milli fragments typical) traits(Copy Debug PartialEq);
    PodOptions: fields(seed ties typical) traits(Clone Debug Default);
    PodPoint: fields(allocated fragmented fragmented_of_idle) traits(Copy Debug PartialEq);
    PodPolicy: variants(Random, DotProd, Clustering, Packing, BestFit, Fgd) items(ALL NAMES named name)
        traits(Copy Debug DeserializeOwned Display Hash Ord Serialize);
    PodReason: variants(NeverFits(_), Resources(_), Fragmented(_)) items(code refusals evidence) traits(Copy
        Debug Display Eq);
    PodRun: fields(policy capacity_gpu_milli outcomes steps end) items(scheduled refused curve at)
        traits(Clone Debug PartialEq);
    PodShape: fields(cpu_milli gpu_milli gpus models) items(of total_gpu_milli shares_a_gpu accepts)
        traits(Clone Debug Ord);
    PodStep: fields(arrived_gpu_milli used_gpu_milli fragmented_gpu_milli) traits(Copy Debug PartialEq);
    Policy: fields(name order discipline placement preempt) items(meaning NAMES named has_backfill
        backfill_off backfill_on without_foresight longest_timer charge sentence with_order with_discipline
        with_placement set check) traits(Clone Debug DeserializeOwned Eq Serialize);
    Predecessor: variants(Unknown, Waits, Runs) traits(Copy Debug Eq);
    Preempt: fields(by mode within priority exempt grace youngest_first strict_order reorder_count
        requeue_delay repeat_after checkpoint) items(configured set check) traits(Clone Debug Default
        DeserializeOwned Eq Serialize);
    PreemptBy: variants(Qos, PartitionPriority) traits(Copy Debug Default DeserializeOwned Eq Serialize);
    PreemptError: variants(ModeWithoutType, TypeWithoutMode { type_name }, UnknownType { text }, Loop { chain
        }) traits(Clone Eq Error);
    PreemptSetting: fields(base within priority gang) items(of_qos) traits(Copy Debug Default Eq FromStr);
    PreemptSettingError: variants(TwoModes { text, first, second }, GangWith { text, flag }, Suspends { text
        }, Unknown { text, word }) traits(Clone Eq Error);
    Preemption: fields(victim by mode grace) traits(Copy Debug Eq);
    PriorityBreakdown: fields(priority tier as_of age fairshare job_size partition qos tres nice) traits(Copy
        Debug Default PartialEq);
    PriorityError: variants(NeverForgets, ShortPeriod { period }) traits(Copy Eq Error);
    Progress: fields(started jobs) traits(Copy Debug Eq);
    Reason: variants(Resources(_), FragmentedResources(_), ScatteredDomains { ask, free, domains, most },
        NotIdle { nodes, idle, among }, TooSpread { ask, nodes, most }, Licences { name, asked, free, total },
        WouldDelayReservation { head, until, left, limit }, BehindHead { head, passing }, NotReached { passing
        }, NodesUnavailable { ask, in_service, unavailable, broken_gpus }, ReservedNodes { ask, open,
        reservation, start, end, maintenance }, NeverFits { ask }, BadConstraints { ask, wants, nodes },
        NoSuchDomain { ask, most }, BeginTime { at, requeued }, Held, Dependency { on, kind, state },
        DependencyNeverSatisfied { on, kind, outcome }, ArrayTaskLimit { array, running, throttle },
        PartitionDown { partition }, UnknownPartition { partition }, PartitionTimeLimit { partition, limit,
        most }, PartitionNodeLimit { partition, nodes, most }, Limit { of, scope, excess }, Reservation {
        name, problem }) items(evidence remedy slurm_code) traits(Clone Debug Display Eq);
    Refusals: fields(model both gpu cpu memory free_gpu_milli ask_gpu_milli) traits(Copy Debug Default Eq);
    ReplayError: variants(DuplicateJob { job }, ImpossiblePlan { policy, source }) traits(Clone Eq Error);
    ReplayOptions: fields(overrun site unix_start progress) traits(Debug Default);
    Request: fields(shape total possible whole_nodes) items(parts fits_fleet) traits(Copy Debug Eq);
    Reservation: fields(job at nodes waits_for) traits(Clone Debug Eq);
    ReservationProblem: variants(Ahead { start }, Unknown, Over { end }, Denied, TooShort { length, limit },
        Closing { left, limit }) traits(Copy Debug Eq);
    Run: fields(policy capacity spans never_started) traits(Clone Debug Eq);
    Running: fields(spec submitted attempt start expected_end placement) traits(Clone Debug);
    Scheduler: items(new without_forecasts without_reasons copy_with policy set_policy usage charge
        priority_of plan forecast wake_at) traits(Clone Debug);
    SettingError: variants(Unknown { key }, NoPart { key, part, policy, remedy }, Value { key, expected, found
        }, Number { key, least, most, off, found }, Priority(_), Preempt(_), PreemptMode(_)) traits(Clone Eq
        Error);
    SettingNote: variants(NotModelled { key, value }, Unknown { key, value }, Scheduler(_)) traits(Clone Debug
        Display Eq);
    Shortage: fields(ask fits free on_nodes among) traits(Copy Debug Eq);
    SizeRule: variants(Cpus, NodesAndCpus, RelativeToTime) traits(Copy Debug Default DeserializeOwned Eq
        Serialize);
    SlowdownRule: items(CLASSICAL SEED_LAB with_threshold threshold at_least_one definition of) traits(Copy
        Debug Default Eq);
    SlurmParams: fields(default_queue_depth sched_interval partition_job_depth bf_interval bf_window
        bf_resolution bf_max_job_test bf_max_job_start bf_max_job_user bf_max_job_part bf_max_job_user_part
        bf_max_job_assoc bf_min_prio_reserve bf_licenses plan_on) items(has_backfill keys set parse)
        traits(Copy Debug Default DeserializeOwned Eq Serialize);
    SlurmSettings: items(set policy) traits(Clone Debug Default);
    Snapshot: fields(at pass_at cluster plan ended) items(priority_of ahead_of) traits(Clone Debug);
    Span: fields(job attempt submit eligible start end placement backfilled outcome preempted_at) traits(Clone
        Debug Eq);
    Start: fields(job placement backfilled) traits(Clone Debug Eq);
    Summary: fields(jobs never_started mean_wait_secs median_wait_secs p95_wait_secs max_wait_secs
        mean_bounded_slowdown utilisation makespan_secs backfilled preemptions options) items(of) traits(Clone
        Debug PartialEq);
    SummaryOptions: fields(slowdown utilisation) traits(Copy Debug Default Eq);
    Ties: variants(AsGiven, ByName, Shuffled) traits(Copy Debug Default Eq);
    TresWeights: fields(cpus gpus memory) traits(Copy Debug Default DeserializeOwned Eq Serialize);
    TypicalPods: items(POPULARITY_PERCENT of shapes total fragments) traits(Clone Debug Eq);
    UnknownPodPolicy: fields(name) traits(Clone Eq Error);
    UnknownPolicy: fields(name) traits(Clone Eq Error);
    Usage: items(accounts users total half_life) traits(Clone Debug);
    UsageReset: variants(None, Now, Daily, Weekly) traits(Copy Debug Default DeserializeOwned Eq Serialize);
    UtilisationOf: variants(Cpus, Gpus) items(definition) traits(Copy Debug Default Eq);
    Verdict: variants(LacksBoth, LacksGpu, Fits, LacksCpu, CpuOnlyFits, CpuOnlyLacks, NoAccess) items(of)
        traits(Copy Debug Eq);
    Waiting: fields(job reason expected) traits(Clone Debug Eq);
    Weights: fields(age fairshare job_size partition qos tres) traits(Copy Debug Default DeserializeOwned Eq
        Serialize);
    metrics::Better: variants(Lower, Higher) items(name judge) traits(Copy Debug Eq);
    metrics::Bucket: fields(from to jobs queue_time) traits(Copy Debug Default PartialEq);
    metrics::Counted: variants(Cpus, Gpus, Any) items(ALL name) traits(Copy Debug Ord);
    metrics::Counts: fields(jobs started finished never_started attempts backfilled backfill_starts
        preemptions thrashed node_failures) traits(Copy Debug Default Eq);
    metrics::Curves: fields(cpus gpus memory nodes running pending) items(of) traits(Clone Debug Default Eq);
    metrics::Definition: fields(key unit formula source) items(better) traits(Copy Debug Eq);
    metrics::Demand: fields(demanded delivered) items(ratio) traits(Copy Debug Default Eq);
    metrics::Fragmentation: fields(cpus gpus structural) items(of structural) traits(Copy Debug Default Eq);
    metrics::Group: fields(name jobs started wait cpus gpus memory) items(demand) traits(Clone Debug Default
        PartialEq);
    metrics::Horizon: variants(FirstSubmitToLastEnd, FirstStartToLastEnd, FirstSubmitToLastSubmit,
        ZeroToLastEnd) items(ALL definition window) traits(Copy Debug Default Eq);
    metrics::Interval: fields(low high) items(excludes) traits(Copy Debug PartialEq);
    metrics::Ledger: fields(capacity delivered idle lost locked) items(utilisation occupancy) traits(Copy
        Debug Default Eq);
    metrics::Ledgers: fields(cpus gpus memory nodes_in_use nodes) items(of) traits(Copy Debug Default Eq);
    metrics::Metrics: fields(options window counts makespan waits bounded_slowdown ledgers fragmentation
        placements accounts users fairness sizes time_limit_accuracy) items(of rows) traits(Clone Debug
        PartialEq);
    metrics::MetricsOptions: fields(slowdown horizon size) traits(Copy Debug Default Eq);
    metrics::Paired: fields(difference better worse equal interval sign_p) items(of) traits(Copy Debug
        PartialEq);
    metrics::Placements: fields(jobs gpus) items(share mean_tier assumed_penalty) traits(Copy Debug Default
        Eq);
    metrics::Resource: variants(Cpus, Gpus, Memory) items(ALL name amount) traits(Copy Debug Ord);
    metrics::ResourceTime: items(of as_micros as_secs_f64 as_hours_f64 share_of) traits(Copy Debug Default
        Ord);
    metrics::Row: fields(definition of value) items(key) traits(Clone Debug PartialEq);
    metrics::Sample: fields(n mean sd) items(of) traits(Copy Debug Default PartialEq);
    metrics::Series: items(of_changes steps at max integral mean) traits(Clone Debug Default Eq);
    metrics::SizeOf: variants(Gpus, Cpus, Parts) items(natural name size) traits(Copy Debug Eq);
    metrics::Sizes: fields(of large buckets rho starvation) traits(Clone Debug PartialEq);
    metrics::Step: fields(at value) traits(Copy Debug Eq);
    metrics::Stranded: fields(queue largest reference free capacity) items(a a_of_fleet b) traits(Copy Debug
        Default Eq);
    metrics::Structural: fields(node rack switch free) items(LEVELS shares) traits(Copy Debug Default Eq);
    metrics::TimeStats: fields(count mean_secs median_secs p95_secs p95_nearest_secs max_secs) traits(Copy
        Debug Default PartialEq);
    metrics::Unit: variants(Seconds, Share, Ratio, Jobs, Attempts, ResourceHours) items(symbol) traits(Copy
        Debug Hash Ord);
    metrics::Verdict: variants(Better, Worse, Equal) traits(Copy Debug Eq);
    metrics::Waits: fields(per_job per_attempt queue_time) traits(Copy Debug Default PartialEq);
    metrics::Window: fields(from to) items(length overlap) traits(Copy Debug Default Eq);
}

const _: fn() -> metrics::TimeStats = || metrics::TimeStats::of([]);
