//! Matches every released enum that isn't `#[non_exhaustive]` without a wildcard arm, as a user's program may.
//! A new variant in one of them fails to compile here. Put the new case in a new type instead.

use switchyard_kube as kube;
use switchyard_model as model;
use switchyard_raft as raft;
use switchyard_scheduler as scheduler;
use switchyard_sim as sim;
use switchyard_workload as workload;

types! {
    model::DependencyKind: exhaustive(After, AfterAny, AfterOk, AfterNotOk);
    model::Destination: exhaustive(Anywhere, Partition(_), Unknown);
    model::Domains: exhaustive(Node, None, PerNode { gpus }, Nodes { nodes });
    model::FleetError: exhaustive(Empty { name }, NoCpus { class }, TooManyCpus { class, cpus },
        TooManyCpusInAll { name, cpus }, NoNodesPerRack { class }, TooManyGpus { class, gpus }, TooManyNodes {
        name, nodes }, Racks { name, problem }, NamedResources { class, problem }, Topology { name, problem
        });
    model::GpuFault: exhaustive(MemoryError, OffBus, Unavailable);
    model::Naming: exhaustive(FromOne, DashFromZero);
    model::Outcome: exhaustive(Completed, TimeLimit, Failed, NodeFail, Preempted, Cancelled);
    model::PreemptMode: exhaustive(Off, Cancel, Requeue);
    model::Scaling: exhaustive(Up(_), Down(_));
    model::Shape: exhaustive(Nodes { nodes, per_node }, Tasks { tasks, per_task });
    model::Tier: exhaustive(Domain, Node, Rack, Switch, Fleet);
}

types! {
    kube::Decision: exhaustive(Bound { node }, Unschedulable, Preempts { node, victims });
    kube::Effect: exhaustive(NoSchedule, PreferNoSchedule, NoExecute);
    kube::GangEvent: exhaustive(Bound { job, pod, node, is_complete }, Restarted { job });
    kube::Operator: exhaustive(In, NotIn, Exists, DoesNotExist, Gt, Lt);
    kube::Plugin: exhaustive(TaintToleration, NodeAffinity, NodeResourcesFit, PodTopologySpread,
        InterPodAffinity, NodeResourcesBalancedAllocation, ImageLocality);
    kube::Resource: exhaustive(Cpu, Memory, Gpu);
    kube::Strategy: exhaustive(LeastAllocated, MostAllocated, RequestedToCapacityRatio(_));
}

types! {
    workload::ChangeKind: exhaustive(OverLimit, ZeroRuntime, NoLimit, NoLimitMinutes, RunsToLimit, Unlimited,
        ProcessorsUnknown, AllocationDiffers, NodesUnknown, UnevenNodes, LeakedMemoryFlag, MemoryOfJob,
        StillRunning, HeldBack, GpuModelGiven, Constraint, ArrayRange, HetComponent, Repaired, ExtraFields,
        IdNotANumber, IdRepeated, OutOfOrder, NotUtf8, Resized, CpusToGpus, RaisedToOne, CutToFleet,
        NoSuchGpuModel, NoSuchFeature, NoSuchReservation, NoSuchResource, OtherGres);
    workload::FileKind: exhaustive(Jobs(_), Pods, PodNodes, SlurmConf, TopologyConf, GresConf, FleetYaml,
        FleetJson);
    workload::Format: exhaustive(Swf, Sacct, Batsim, Csv, Json);
    workload::Generator: exhaustive(SeedLab, SeedLabV01, K8sLab, K8sLabLight, Poisson, Lublin, LublinBatch,
        LublinInteractive, LublinTypeless, Yard);
    workload::InflateError: exhaustive(NoGpuPods { pods }, NoGpus, Demand { demand });
    workload::LimitModel: exhaustive(AsGiven, Exact, Padded { factor }, Synthetic { seed }, F { f, seed });
    workload::LimitModelError: exhaustive(Unknown { found }, Factor { found }, Synthetic { found }, F { found
        });
    workload::LoadScale: exhaustive(Times(_), Percent(_), GpuPercent(_));
    workload::Lost: exhaustive(Gpus, Nodes, QosFactor, OtherTerms, Profile);
    workload::Pace: exhaustive(Usual, Gap(_), Load(_));
    workload::Place: exhaustive(Line(_), Entry(_), Job(_));
    workload::Quirk: exhaustive(CancelledBy, NoNodesAssigned, LeakedMemoryFlag, PartitionLimit, UnlimitedTime,
        NoPartition, Gpus, Array, HetComponent);
    workload::ReadError: exhaustive(Empty { file }, Compressed { file, tool }, Unpack { file, tool, problem },
        UnpacksTooFar { file, ratio, mebibytes }, Unreadable { file, problem }, LongLine { file, line,
        mebibytes }, TooLarge { file, mebibytes }, TooManyJobs { file, line, limit }, Binary { file, offset },
        WebPage { file, line, found }, UnknownFormat { file, line, found }, UnknownTable { file, line, found
        }, NoMeaning { file, line, meaning, found }, RepeatedColumn { file, line, column }, ColumnMeaning {
        file, found, problem }, SemicolonFields { file, line, found }, OtherSeparator { file, separator },
        Field { file, line, number, name, expected, found }, FieldCount { file, line, expected, found }, Json
        { file, line, column, problem }, Member { file, member, expected, found }, NoHeader { file, found },
        MissingColumn { file, missing }, TooManyTasks { file, line, limit }, NoColumn { file, line, missing,
        columns }, NoRows { file, rows, columns }, NoJobs { file, why }, OtherKind { file, kind, remedy },
        Ambiguous { file, line, name, found, problem });
    workload::RecipeError: exhaustive(Parts { found }, Generator(_), Jobs { found }, Seed { found }, Pace {
        found }, NoGap { generator }, NoLoad { generator });
    workload::SkipReason: exhaustive(CancelledBeforeStart, NotEnded, UnknownState, Revoked, Step,
        EarlierAttempt, RepeatedRow, Burst, NoProcessors, NoRuntime, NegativeRuntime, NoSubmitTime,
        NegativeSubmitTime, Damaged, NeedsPlatform, StepWithoutJob);
    workload::Slice: exhaustive(Jobs { from, to }, Time { from, to });
    workload::Status: exhaustive(Unknown, Completed, Failed, TimedOut, Cancelled, NodeFailed, Preempted,
        OutOfMemory);
    workload::TransformError: exhaustive(Slice { found }, EmptySlice { workload, slice, jobs, span }, Load {
        found }, NoLoad { workload, load }, NoGpus { load }, Partitions { found }, NoPartition { found, known
        }, Shake { found });
    workload::WriteFormat: exhaustive(Swf, Csv, Json);
    workload::downtime::Table: exhaustive(Events, Reservations);
    workload::generate::LublinJobs: exhaustive(Both, Batch, Interactive, Typeless);
    workload::openb::Remark: exhaustive(NeverScheduled, PartsOfSeveralGpus, ShareWithoutGpu, ModelWithoutGpu,
        NoModel, NotUtf8);
    workload::slurm_conf::SlurmConfError: exhaustive(ZeroByte { at }, NoPair { at, found }, Value { at, key,
        expected, found }, Machines { at, source }, TooManyHosts { at, found, most }, NodeTwice { at, node },
        PartitionTwice { at, partition }, Include { at, file, problem }, TooDeep { at, file, depth },
        NoGresName { at }, GresCount { at, count, files }, SwitchTwice { at, switch, first }, NoSuchSwitch {
        at, switch }, SwitchCircle { at, switch }, NodesAndSwitches { at, switch }, TopologyYaml { at, column,
        problem }, SwitchesAndBlocks { at, first });
}

types! {
    raft::AppendOutcome: exhaustive(Accepted { index }, Rejected { prev_index, hint_index, hint_term });
    raft::Body: exhaustive(PreVote { last_index, last_term }, PreVoteReply { granted, campaign_term }, Vote {
        last_index, last_term, transfer }, VoteReply { granted, campaign_term }, Append { prev_index,
        prev_term, entries, commit, round }, AppendReply { outcome, round }, Snapshot { snapshot, round },
        Heartbeat { commit, round }, HeartbeatReply { round }, Read { attempt, mode }, ReadReply { attempt,
        index }, Confirm { round }, ConfirmReply { round }, TimeoutNow { last_index });
    raft::ChangeError: exhaustive(NotLeader { leader }, UnderWay { index }, TooEarly { term }, UnknownMember {
        id }, NoVoters, NothingToChange);
    raft::CompactError: exhaustive(NotApplied { index, applied }, NotNewer { index, newest });
    raft::ConfigError: exhaustive(NotAVoter { id }, DuplicateVoter { id }, NoHeartbeat,
        ElectionNotAboveHeartbeat { election_ticks, heartbeat_ticks }, ElectionTooLong { election_ticks },
        ZeroLimit { option });
    raft::MemberChange: exhaustive(Voter(_), Learner(_), Remove(_));
    raft::NewError: exhaustive(Config(_), Gap { expected, found }, SnapshotOffLog { index, term }, FallingTerm
        { index, term, previous }, TermBehindLog { term, last_term }, CommitBeyondLog { commit, last_index });
    raft::Pace: exhaustive(Probe, Replicate, Snapshot);
    raft::Payload: exhaustive(Nothing, Command(_), Membership(_));
    raft::ProposeError: exhaustive(NotLeader { leader }, HandingOver { target }, Empty);
    raft::ReadError: exhaustive(NoLeader);
    raft::ReadMode: exhaustive(Quorum, Lease);
    raft::Role: exhaustive(Follower, PreCandidate, Candidate, Leader);
    raft::Rule: exhaustive(DurableVotes, OneVotePerTerm, UpToDateVotes, ElectionMajority, CurrentVotes,
        CommitMajority, OwnTermCommits, VerifiedCommits, ExactAcks, DurableAcks, CutOnlyConflicts,
        IgnoreOldRejections, PreVote, LeaderStickiness, CheckQuorum, LeaseFromSending, WatchDisk,
        ReadsAwaitTerm, ReadsAskQuorum, FreshReadRounds, TransferEndsLease, TimelyTransfers, JointChanges,
        OneChangeAtATime);
    raft::StepError: exhaustive(WrongRecipient { to, id }, OwnMessage { id }, NoTerm { from, kind },
        MalformedEntries { from, place }, MalformedSnapshot { from, index }, SecondLeader { from, leader, term
        }, CommittedConflict { from, term, index }, UnaskedAnswer { from, kind });
    raft::TransferError: exhaustive(NotLeader { leader }, NotAnotherVoter { target });
}

types! {
    scheduler::Charge: exhaustive(AtDispatch, AtEnd, Periodic);
    scheduler::ClusterError: exhaustive(Duplicate { job }, NotPending { job }, NotRunning { job }, NoSuchNode
        { node }, NodeUnavailable { job, node }, NoRoom { job, node }, NoLicences { job });
    scheduler::Discipline: exhaustive(Strict, EasyCount, EasyMachine, EasyAggregate, Conservative,
        ConservativeReplan, ConservativeMachine, Slurm(_), SlurmWith { params, options }, Kubernetes(_),
        KubeScheduler(_), FirstFit(_), Queues(_), Custom);
    scheduler::FairShare: exhaustive(Classic, FairTree);
    scheduler::LimitOf: exhaustive(Qos(_), Account(_), User { user, account });
    scheduler::LimitScope: exhaustive(Job, User, Group, Account, Node);
    scheduler::Limited: exhaustive(Jobs, Cpus, Gpus, Memory, Nodes, Wall, GpusOfModel, GenericResource,
        Licenses, Billing, CpuMinutes, GpuMinutes, MemoryMinutes, NodeMinutes, BillingMinutes,
        LicenseMinutes);
    scheduler::Order: exhaustive(Fifo, Shortest, Largest, Smallest, Wfp3, Unicep, F1, F2, F3, F4,
        Multifactor(_), MultifactorWith(_, _), Custom(_));
    scheduler::Overrun: exhaustive(Kill, Extend, Both);
    scheduler::ParamProblem: exhaustive(OutOfRange { key, value, least, most, off, default }, Trailing { key,
        value, read }, NoValue { key, default }, NotModelled { key }, Unknown { key }, Repeated { key },
        UserAndAssoc);
    scheduler::PartError: exhaustive(Order { name }, Discipline { name }, Placement { name });
    scheduler::PassingBy: exhaustive(Nobody, Backfill, Cycle, MovingUp);
    scheduler::PlacementRule: exhaustive(FirstFit, BestFit, WorstFit, Topology, Domain, LeastFragmentation,
        Consecutive, Block, Tree, Custom);
    scheduler::PlanOn: exhaustive(WillRun, FirstFree, Lowest);
    scheduler::PodPolicy: exhaustive(Random, DotProd, Clustering, Packing, BestFit, Fgd);
    scheduler::PodReason: exhaustive(NeverFits(_), Resources(_), Fragmented(_));
    scheduler::Predecessor: exhaustive(Unknown, Waits, Runs);
    scheduler::PreemptBy: exhaustive(Qos, PartitionPriority);
    scheduler::PreemptError: exhaustive(ModeWithoutType, TypeWithoutMode { type_name }, UnknownType { text },
        Loop { chain });
    scheduler::PreemptSettingError: exhaustive(TwoModes { text, first, second }, GangWith { text, flag },
        Suspends { text }, Unknown { text, word });
    scheduler::PriorityError: exhaustive(NeverForgets, ShortPeriod { period });
    scheduler::Reason: exhaustive(Resources(_), FragmentedResources(_), ScatteredDomains { ask, free, domains,
        most }, NotIdle { nodes, idle, among }, TooSpread { ask, nodes, most }, NamedResource { name, ask,
        fits; .. }, Licences { name, asked, free, total }, WouldDelayReservation { head, until, left, limit },
        BehindHead { head, passing }, NotReached { passing }, NotChosen, NodesUnavailable { ask, in_service,
        unavailable, broken_gpus }, ReservedNodes { ask, open, reservation, start, end, maintenance },
        NeverFits { ask }, BadConstraints { ask, wants, nodes }, NoSuchDomain { ask, most }, BeginTime { at,
        requeued }, Held, Dependency { on, kind, state }, DependencyNeverSatisfied { on, kind, outcome },
        ArrayTaskLimit { array, running, throttle }, PartitionDown { partition }, UnknownPartition { partition
        }, PartitionTimeLimit { partition, limit, most }, PartitionNodeLimit { partition, nodes, most }, Limit
        { of, scope, excess }, Reservation { name, problem }, PodsPending { pods, bound, held, message },
        Topology(_), Component { other; .. }, Queued { kind, text, detail; .. }, NoQueue { problem; .. },
        EvictionLoop { jobs; .. });
    scheduler::ReplayError: exhaustive(DuplicateJob { job }, PerPod { policy }, ImpossiblePlan { policy,
        source }, Reliability(_), Hardware(_), Part(_), PartFaultsWithoutHardware, Queues(_), Service(_),
        Custom(_));
    scheduler::ReservationProblem: exhaustive(Ahead { start }, Unknown, Over { end }, Denied, TooShort {
        length, limit }, Closing { left, limit });
    scheduler::SettingError: exhaustive(Unknown { key }, NoPart { key, part, policy, remedy }, Value { key,
        expected, found }, Number { key, least, most, off, found }, KubernetesParts { policy },
        KubernetesScript { policy }, Priority(_), Preempt(_), PreemptMode(_));
    scheduler::SettingNote: exhaustive(NotModelled { key, value }, Unknown { key, value }, Scheduler(_));
    scheduler::SizeRule: exhaustive(Cpus, NodesAndCpus, RelativeToTime);
    scheduler::Ties: exhaustive(AsGiven, ByName, Shuffled);
    scheduler::UsageReset: exhaustive(None, Now, Daily, Weekly);
    scheduler::UtilisationOf: exhaustive(Cpus, Gpus);
    scheduler::Verdict: exhaustive(LacksBoth, LacksGpu, Fits, LacksCpu, CpuOnlyFits, CpuOnlyLacks, NoAccess);
    scheduler::metrics::Better: exhaustive(Lower, Higher);
    scheduler::metrics::Counted: exhaustive(Cpus, Gpus, Any);
    scheduler::metrics::Horizon: exhaustive(FirstSubmitToLastEnd, FirstStartToLastEnd,
        FirstSubmitToLastSubmit, ZeroToLastEnd);
    scheduler::metrics::Resource: exhaustive(Cpus, Gpus, Memory);
    scheduler::metrics::SizeOf: exhaustive(Gpus, Cpus, Parts);
    scheduler::metrics::Unit: exhaustive(Seconds, Share, Ratio, Jobs, Attempts, ResourceHours);
    scheduler::metrics::Verdict: exhaustive(Better, Worse, Equal);
}

types! {
    sim::Applied: exhaustive(Done, Duplicate, Stale);
    sim::Cause: exhaustive(Lost { node, evidence }, Ordered, Preempted);
    sim::Certainty: exhaustive(Quorum, Lease);
    sim::Change: exhaustive(Started, Ended(_), Requeued);
    sim::Command: exhaustive(CrashReplica(_), RestartReplica(_), BreakDisk { replica, fault }, MendDisk(_),
        CrashNode(_), RestartNode(_), BreakGpu { node, gpu, fault }, ResetGpu { node, gpu }, Partition(_),
        CutLink(_), Mute(_), Topology(_), FailLeaf(_), RestoreLeaf(_), HealSide(_), HealLink(_), Heal, Weather
        { on, set }, Clog { on, lasts }, Hold(_), Pass(_), Release(_), Replay(_), Drop(_), FailFeed(_),
        RestoreFeed(_), Pause(_), Resume(_), SetClock { of, drift_ppm, ahead }, FreezeDatabase, ThawDatabase,
        CrashAccounting, RestartAccounting, MakeStorageReadOnly, MakeStorageWritable, Transfer(_),
        Campaign(_), Ask { at, by }, BreakRule(_), MendRule(_), SetBackfill(_), SetPolicy(_), Order(_),
        SetLimits(_), Submit { nodes, runs, limit }, Drain { node, reason, down }, Inject(_), Repair(_),
        SetDaemon { daemon, mode }, ActOnAbsentEvidence(_), SubmitJob(_), CreateReservation(_),
        DeleteReservation(_), SetQueues(_), SetReclaim(_), SetScript(_));
    sim::CommandError: exhaustive(ReplicaIsDown(_), ReplicaIsUp(_), IsSpare(_), NoSuchReplica { replica,
        replicas }, NodeIsDown(_), NodeIsUp(_), NoSuchNode { node, nodes }, NoSuchGpu { node, gpu, gpus },
        GpuHasNoPower(_), GpuIsBroken, GpuIsOffBus, GpuIsSound, OneSided, NothingToHeal, Order(_),
        DiskIsSound(_), TooFewReplicas { needed, replicas }, NobodyLeads, CantLead(_), Weather(_), Clock,
        NothingHeld, NoSuchRack { rack, racks }, NoSuchFeed { feed, feeds }, IsOut, IsNotOut, NoPower { feed
        }, NothingToPause, NothingToResume, DatabaseIsFrozen, DatabaseRuns, AccountingIsDown, AccountingIsUp,
        StorageIsReadOnly, StorageIsWritable, RuleIsBroken, RuleIsKept, Policy(_), Workload(_), Reason,
        FaultTarget(_), FaultStands, NoSuchFault, NoHardware(_), GpuIsUnavailable);
    sim::Dial: exhaustive(LatencyMicros, JitterMicros, TailPpm, TailMicros, LossPpm, DuplicatePpm,
        ReplayMicros, ReorderPpm, Capacity, ClogPpm, ClogMicros);
    sim::DiskFault: exhaustive(Slow(_), Hung, Full, ReadOnly, Reorders, Tears, FsyncFails, Lies, Rots(_),
        Wiped);
    sim::DiskRule: exhaustive(AcknowledgeAfterFsync, StopAfterFailedFsync, VerifyChecksums, KeepAcknowledged,
        NewFileDurableFirst);
    sim::End: exhaustive(One(_), Everyone);
    sim::Endpoint: exhaustive(Replica(_), Node(_), Login);
    sim::Entry: exhaustive(Request(_), Start { job, attempt, placement, at, backfilled }, Finish { job,
        attempt, outcome, at }, Requeue { job, attempt, cause, at }, Node { node, incarnation, state,
        evidence, at }, Gpus { node, incarnation, faults, at }, Preempt { job, attempt, terms }, Bind { job,
        pods, at }, Admit { job, attempt, admission, at }, Revoke { job, eviction });
    sim::Event: exhaustive(Intervened(_), LeaderElected { replica, term }, LeaderStoodDown { replica, term },
        Regrouped { voters, learners }, Answered { replica, accepted, newest }, DiskFailed { replica, error },
        TornTailCut { replica, bytes }, DiskDistrusted { replica, damage }, JobAccepted(_), JobPlaced { job,
        attempt, backfilled }, JobFinished { job, outcome }, JobRequeued { job, attempt, cause },
        NodeFencedItself { node, stopped }, NodeUp(_), NodeSuspect(_), NodeDown(_), GpusChanged { node, broke,
        mended }, Ordered(_), BackfillSet(_), PolicySet(_), AccountingSilent, AccountingCaughtUp { records },
        SubmissionRefused(_), JobPreempted { job, attempt, terms }, PodsBound { job, pods }, Found(_),
        NodeFailed { node, cause }, NodeRepaired(_), JobAdmitted(_), AdmissionRevoked { job, eviction },
        EvictionLoop(_), QueuesSet, ReclaimSet(_));
    sim::Evidence: exhaustive(Report, Silence { since }, LeaseEnded { at }, NewIncarnation { incarnation },
        DeadGpu { slot, fault });
    sim::Expected: exhaustive(Breaks(_), SomebodyLeads, NobodyLeads, Leads(_), Accepted(_), AcceptedAtMost(_),
        Finished(_), TermAtMost(_), Voters(_), Answered(_));
    sim::Invariant: exhaustive(ElectionSafety, SingleVote, QuorumElects, LeaderAppendOnly, LogMatching,
        LeaderCompleteness, StateMachineSafety, CommittedStays, CommitRule, CommitKnown, GroupsOverlap,
        PersistBeforeSend, PromisesKept, MatchSoundness, StateOrder, LeaseDisjoint, LeaderStepsDown,
        NoDisruption, Progress, AcceptedSurvives, FreshReads, ExactlyOnce, Exclusive, RunsOnce, EndsOnce,
        GangWhole, Conserved, ReservationKept, QuotaLimits, SharedGpus);
    sim::JobState: exhaustive(Pending, Running, Finished(_));
    sim::Layer: exhaustive(Consensus(_), Disk(_), Cluster);
    sim::Letter: exhaustive(VoteRequest, Vote, Append, Snapshot, Heartbeat, Answer, Request, Reply, Report,
        Lease, Launch, Stop, Ended, Notice);
    sim::MessageKind: exhaustive(Append(_), Snapshot, Heartbeat, Answer, VoteRequest, Vote, Request, Reply,
        Report, Lease, Launch, Stop, Ended, Notice);
    sim::NodeState: exhaustive(Joining, Up, Suspect, Down);
    sim::Objection: exhaustive(NoSuchJob(_), HasEnded(_), Runs(_), Waits(_), TakesNoPart(_), TooFewOthers(_),
        IsSo, LimitOutOfRange, HasStarted(_));
    sim::Op: exhaustive(Submit(_), SetBackfill(_), SetPolicy(_), Order { order, at }, Unsaved(_),
        SetLimits(_), Drain { node, reason }, CreateReservation(_), DeleteReservation(_), SetQueues(_),
        SetReclaim(_));
    sim::Order: exhaustive(Drain(_), Resume(_), Hold(_), Release(_), Requeue(_), Cancel(_), AddReplica(_),
        RemoveReplica(_), ReplaceReplica(_), SetLimit { job, limit }, SetNice { job, nice });
    sim::PolicyProblem: exhaustive(Unknown { name, known }, Taken { name }, Parameters { name, problem },
        Preempts { name }, Script(_));
    sim::Progress: exhaustive(Reached, OutOfBudget);
    sim::Reply: exhaustive(Accepted, DuplicateJob, NoSuchPolicy, NotPossible, NotSaved);
    sim::Sabotage: exhaustive(DurableVotes, OneVotePerTerm, UpToDateVotes, ElectionMajority, CurrentVotes,
        CommitMajority, OwnTermCommits, DurableAcks, CutOnlyConflicts, PreVote, LeaderStickiness, CheckQuorum,
        ReadsAwaitTerm, ReadsAskQuorum, FreshReadRounds, LeaseFromSending, TransferEndsLease, TimelyTransfers,
        IgnoreOldRejections, WatchDisk, JointChanges, OneChangeAtATime, AcknowledgeAfterFsync,
        StopAfterFailedFsync, VerifyChecksums, KeepAcknowledged, NewFileDurableFirst, RequeueWaitsForTheLease,
        NewLeadersWait, AgentsFenceThemselves, LeasesCountFromSending, StoppedStaysStopped, LeadersNeedALease,
        LeadersCatchUp, AnswersWaitForCommit, RequestsCountOnce, JobsEndWithAllParts, RequeuedJobsHoldNothing,
        GangsStartWhole, ReservationsHold, LimitsNotRuntimes, BorrowingLimitsHold);
    sim::ScenarioError: exhaustive(Syntax { line, column, problem }, Version { found }, Policy(_),
        Generator(_), Jobs(_), NoTrace { file }, Fleet(_), Replicas { found }, Spares { found }, Intervention
        { at, refusal }, Timing(_), Field { field, problem; .. });
    sim::SpellingError: exhaustive(Endpoint(_), Link(_), Time(_), Choice { what, word, all });
    sim::Split: exhaustive(UniformSize, PerEndpoint, IsolateOne);
    sim::Stop: exhaustive(Cancel, Requeue);
    sim::Topology: exhaustive(Chain, Bridge, Star, DeafLeader, MuteLeader);
    sim::WorkloadSource: exhaustive(Generate { name, jobs, seed }, Trace { file, as_is }, Jobs(_),
        DetailedJobs(_), InEnvironment { jobs, environment; .. }, OnHardware { jobs, settings; .. });
    sim::WriteError: exhaustive(Full, ReadOnly, FsyncFailed);
    sim::faults::Scope: exhaustive(Cluster, Account, Node, AnyNodes, Gpu, Job, Replica, Host, Rack, Feed,
        NvSwitch, Nic, Leaf, Spine);
    sim::operations::Daemon: exhaustive(Reaper, Validator, Ports);
    sim::operations::Mode: exhaustive(Off, Observe, Enforce);
    sim::search::Failure: exhaustive(Broke(_), Stuck(_));
    sim::operations::attribution::Attribution: exhaustive(Job(_), Device(_), Unknown);
    sim::operations::reaper::Reason: exhaustive(WarmUp, NoEvidence, TooShort, Alive);
    sim::operations::reaper::Signature: exhaustive(Idle, Hung, Starved, Unknown);
    sim::operations::reaper::Verdict: exhaustive(Healthy, Alert, Drain, Cancel);
    sim::operations::validator::Probe: exhaustive(Read(_), Absent, Unreadable);
    sim::operations::validator::Severity: exhaustive(Ok, Unknown, Transient, Degraded, Fatal);
}
