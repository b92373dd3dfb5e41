//! Every public name of `switchyard-sim` in release 0.1.0.

use switchyard_sim::*;

use switchyard_sim::search::{explore as _, play as _, shrink as _};
use switchyard_sim::spelling::duration::{deserialize as _, serialize as _};
use switchyard_sim::spelling::moment::{deserialize as _, serialize as _};
use switchyard_sim::spelling::node::{deserialize as _, serialize as _};
use switchyard_sim::spelling::perhaps_moment::{deserialize as _, serialize as _};
use switchyard_sim::spelling::replica::{deserialize as _, serialize as _};
use switchyard_sim::spelling::{
    End as _, Link as _, SpellingError as _, duration as _, moment as _, node as _, perhaps_moment as _,
    replica as _,
};
use switchyard_sim::{
    SCENARIO_VERSION as _, peer_id as _, replica_of as _, search as _, spelling as _, swizzle as _,
};

types! {
    Accounting: items(records is_frozen is_down lacks) traits(Clone Debug Default);
    AccountingRecord: fields(job at attempt cpus change) traits(Copy Debug DeserializeOwned Eq Serialize);
    Agent: items(gpus is_up is_fenced lease_until running) traits(Clone Debug);
    Applied: variants(Done, Duplicate, Stale) traits(Copy Debug Eq);
    Attempt: fields(job number from until backfilled lost) traits(Clone Debug Eq);
    Attempts: items(len is_empty get begun_before since) traits(Clone Debug Default);
    Book: items(gpu_faults add_to objection new jobs job newest roster nodes node setting accounting answer
        is_past) traits(Clone Debug DeserializeOwned PartialEq Serialize);
    Branch: items(name left world copies) traits(Clone Debug);
    Cause: variants(Lost { node, evidence }, Ordered) traits(Copy Debug DeserializeOwned Eq Serialize);
    Certainty: variants(Quorum, Lease) traits(Copy Debug Default DeserializeOwned Eq Serialize);
    Change: variants(Started, Ended(_), Requeued) traits(Copy Debug DeserializeOwned Eq Serialize);
    Command: variants(CrashReplica(_), RestartReplica(_), BreakDisk { replica, fault }, MendDisk(_),
        CrashNode(_), RestartNode(_), BreakGpu { node, gpu, fault }, ResetGpu { node, gpu }, Partition(_),
        CutLink(_), Mute(_), Topology(_), FailLeaf(_), RestoreLeaf(_), HealSide(_), HealLink(_), Heal, Weather
        { on, set }, Clog { on, lasts }, Hold(_), Pass(_), Release(_), Replay(_), Drop(_), FailFeed(_),
        RestoreFeed(_), Pause(_), Resume(_), SetClock { of, drift_ppm, ahead }, FreezeDatabase, ThawDatabase,
        CrashAccounting, RestartAccounting, MakeStorageReadOnly, MakeStorageWritable, Transfer(_),
        Campaign(_), Ask { at, by }, BreakRule(_), MendRule(_), SetBackfill(_), SetPolicy(_), Order(_))
        traits(Clone Debug DeserializeOwned Eq Serialize);
    Counts: fields(pending running finished requeued backfilled) traits(Copy Debug Default Eq);
    Damage: fields(readable cut_off acknowledged term) traits(Copy DeserializeOwned Eq Error Serialize);
    Departure: fields(branch at) traits(Copy Debug Eq);
    Dial: variants(LatencyMicros, JitterMicros, TailPpm, TailMicros, LossPpm, DuplicatePpm, ReplayMicros,
        ReorderPpm, Capacity, ClogPpm, ClogMicros) traits(Copy Debug DeserializeOwned Ord Serialize);
    Disk: items(faults was_destroyed operations term entries durable_index) traits(Clone Debug);
    DiskFault: variants(Slow(_), Hung, Full, ReadOnly, Reorders, Tears, FsyncFails, Lies, Rots(_), Wiped)
        items(destroys) traits(Copy Debug DeserializeOwned Display Eq Serialize);
    DiskRule: variants(AcknowledgeAfterFsync, StopAfterFailedFsync, VerifyChecksums, KeepAcknowledged,
        NewFileDurableFirst) items(ALL) traits(Copy Debug DeserializeOwned Ord Serialize);
    End: variants(One(_), Everyone) traits(Copy Debug Ord);
    Endpoint: variants(Replica(_), Node(_), Login) items(word) traits(Copy Debug DeserializeOwned Display
        FromStr Ord Serialize);
    Entry: variants(Request(_), Start { job, attempt, placement, at, backfilled }, Finish { job, attempt,
        outcome, at }, Requeue { job, attempt, cause, at }, Node { node, incarnation, state, evidence, at },
        Gpus { node, incarnation, faults, at }) items(encode decode) traits(Clone Debug DeserializeOwned
        PartialEq Serialize);
    Event: variants(Intervened(_), LeaderElected { replica, term }, LeaderStoodDown { replica, term },
        Regrouped { voters, learners }, Answered { replica, accepted, newest }, DiskFailed { replica, error },
        TornTailCut { replica, bytes }, DiskDistrusted { replica, damage }, JobAccepted(_), JobPlaced { job,
        attempt, backfilled }, JobFinished { job, outcome }, JobRequeued { job, attempt, cause },
        NodeFencedItself { node, stopped }, NodeUp(_), NodeSuspect(_), NodeDown(_), GpusChanged { node, broke,
        mended }, Ordered(_), BackfillSet(_), PolicySet(_), AccountingSilent, AccountingCaughtUp { records },
        SubmissionRefused(_)) items(is_landmark) traits(Clone Debug DeserializeOwned PartialEq Serialize);
    Evidence: variants(Report, Silence { since }, LeaseEnded { at }, NewIncarnation { incarnation }, DeadGpu {
        slot, fault }) traits(Copy Debug DeserializeOwned Eq Serialize);
    Expectation: fields(by that) traits(Copy Debug DeserializeOwned Eq Serialize);
    Expected: variants(Breaks(_), SomebodyLeads, NobodyLeads, Leads(_), Accepted(_), AcceptedAtMost(_),
        Finished(_), TermAtMost(_), Voters(_), Answered(_)) traits(Copy Debug DeserializeOwned Display Eq
        Serialize);
    Flight: fields(number from to kind term job sent arrives) traits(Clone Debug Eq);
    HandJob: fields(at nodes runs limit) traits(Copy Debug DeserializeOwned Eq Serialize);
    History: items(new branches current world switch_to keep copies widest_gap run_until step apply at again
        space_copies branch) traits(Clone Debug);
    Hosts: items(racks feeds rack feed_of feed) traits(Clone Debug);
    Intervention: fields(at command) traits(Clone Debug DeserializeOwned Eq Serialize);
    Invariant: variants(ElectionSafety, SingleVote, QuorumElects, LeaderAppendOnly, LogMatching,
        LeaderCompleteness, StateMachineSafety, CommittedStays, CommitRule, CommitKnown, GroupsOverlap,
        PersistBeforeSend, PromisesKept, MatchSoundness, StateOrder, LeaseDisjoint, LeaderStepsDown,
        NoDisruption, Progress, AcceptedSurvives, FreshReads, ExactlyOnce, Exclusive, RunsOnce, EndsOnce,
        GangWhole, Conserved, ReservationKept) items(ALL name word statement formula) traits(Copy Debug
        DeserializeOwned FromStr Ord Serialize);
    JobRecord: fields(spec state attempt placement incarnations started_at ended_at backfilled held stop)
        traits(Clone Debug DeserializeOwned PartialEq Serialize);
    JobState: variants(Pending, Running, Finished(_)) traits(Copy Debug DeserializeOwned Eq Serialize);
    Jobs: items(iter values len is_empty get) traits(Clone Debug Default DeserializeOwned PartialEq
        Serialize);
    Layer: variants(Consensus(_), Disk(_), Cluster) traits(Copy Debug Eq);
    Lead: items(term acts forecast plan planned_at policy priority_of cluster) traits(Clone Debug);
    Letter: variants(VoteRequest, Vote, Append, Snapshot, Heartbeat, Answer, Request, Reply, Report, Lease,
        Launch, Stop, Ended, Notice) traits(Copy Debug DeserializeOwned Ord Serialize);
    Letters: fields(on only) traits(Copy Debug DeserializeOwned Eq Serialize);
    Line: items(len is_empty iter oldest cpus gpus) traits(Clone Debug Default);
    Link: fields(from to both) items(one_way covers named pairs) traits(Copy Debug DeserializeOwned Display
        FromStr Ord Serialize);
    Login: items(unanswered asked refused unanswered_questions answered_questions) traits(Clone Debug);
    Loss: fields(flight at) traits(Clone Debug Eq);
    MessageKind: variants(Append(_), Snapshot, Heartbeat, Answer, VoteRequest, Vote, Request, Reply, Report,
        Lease, Launch, Stop, Ended, Notice) items(letter) traits(Copy Debug Eq);
    Network: items(is_cut separates partitions muted is_cut_anywhere cut_links dead_leaves held hosts)
        traits(Clone Debug);
    NodeRecord: fields(state incarnation drained) items(takes_jobs used is_idle) traits(Clone Debug
        DeserializeOwned PartialEq Serialize);
    NodeState: variants(Joining, Up, Suspect, Down) traits(Copy Debug DeserializeOwned Ord Serialize);
    Objection: variants(NoSuchJob(_), HasEnded(_), Runs(_), Waits(_), TakesNoPart(_), TooFewOthers(_), IsSo)
        traits(Copy Eq Error);
    Op: variants(Submit(_), SetBackfill(_), SetPolicy(_), Order { order, at }, Unsaved(_)) traits(Clone Debug
        DeserializeOwned PartialEq Serialize);
    Order: variants(Drain(_), Resume(_), Hold(_), Release(_), Requeue(_), Cancel(_), AddReplica(_),
        RemoveReplica(_), ReplaceReplica(_)) traits(Copy Debug DeserializeOwned Eq Serialize);
    Passed: fields(job due) traits(Copy Debug Eq);
    Policies: items(new names get first in_force) traits(Clone Debug);
    PolicyProblem: variants(Unknown { name, known }, Taken { name }, Parameters { name, problem }, Preempts {
        name }) traits(Clone Eq Error);
    Progress: variants(Reached, OutOfBudget) traits(Copy Debug Eq);
    Record: fields(at event) traits(Clone Debug DeserializeOwned PartialEq Serialize);
    Refusal: variants(ReplicaIsDown(_), ReplicaIsUp(_), IsSpare(_), NoSuchReplica { replica, replicas },
        NodeIsDown(_), NodeIsUp(_), NoSuchNode { node, nodes }, NoSuchGpu { node, gpu, gpus },
        GpuHasNoPower(_), GpuIsBroken, GpuIsOffBus, GpuIsSound, OneSided, NothingToHeal, Order(_),
        DiskIsSound(_), TooFewReplicas { needed, replicas }, NobodyLeads, CantLead(_), Weather(_), Clock,
        NothingHeld, NoSuchRack { rack, racks }, NoSuchFeed { feed, feeds }, IsOut, IsNotOut, NoPower { feed
        }, NothingToPause, NothingToResume, DatabaseIsFrozen, DatabaseRuns, AccountingIsDown, AccountingIsUp,
        StorageIsReadOnly, StorageIsWritable, RuleIsBroken, RuleIsKept, Policy(_)) traits(Clone Eq Error);
    Replica: items(id is_up is_spare peer raft disk book applied lead) traits(Clone Debug);
    Reply: variants(Accepted, DuplicateJob, NoSuchPolicy, NotPossible, NotSaved) traits(Copy Debug
        DeserializeOwned Eq Serialize);
    Request: fields(session seq op) traits(Clone Debug DeserializeOwned PartialEq Serialize);
    Roster: items(group seats is_settled) traits(Clone Debug DeserializeOwned PartialEq Serialize);
    RunningPart: fields(job attempt share since) traits(Copy Debug Eq);
    Sabotage: variants(DurableVotes, OneVotePerTerm, UpToDateVotes, ElectionMajority, CurrentVotes,
        CommitMajority, OwnTermCommits, DurableAcks, CutOnlyConflicts, PreVote, LeaderStickiness, CheckQuorum,
        ReadsAwaitTerm, ReadsAskQuorum, FreshReadRounds, LeaseFromSending, TransferEndsLease, TimelyTransfers,
        IgnoreOldRejections, WatchDisk, JointChanges, OneChangeAtATime, AcknowledgeAfterFsync,
        StopAfterFailedFsync, VerifyChecksums, KeepAcknowledged, NewFileDurableFirst, RequeueWaitsForTheLease,
        NewLeadersWait, AgentsFenceThemselves, LeasesCountFromSending, StoppedStaysStopped, LeadersNeedALease,
        LeadersCatchUp, AnswersWaitForCommit, RequestsCountOnce, JobsEndWithAllParts, RequeuedJobsHoldNothing,
        GangsStartWhole, ReservationsHold, LimitsNotRuntimes) items(ALL word rule layer caught_by backed_by)
        traits(Copy Debug DeserializeOwned FromStr Ord Serialize);
    Sample: fields(at busy running pending carved mean_wait) traits(Copy Debug PartialEq);
    Scenario: fields(version name about seed fleet workload policy policies replicas spares timing broken
        expect without until interventions) items(from_json without_its_rules last_moment yard to_json)
        traits(Clone Debug DeserializeOwned PartialEq Serialize);
    ScenarioError: variants(Syntax { line, column, problem }, Version { found }, Policy(_), Generator(_),
        Jobs(_), NoTrace { file }, Fleet(_), Replicas { found }, Spares { found }, Intervention { at, refusal
        }, Timing(_)) traits(Error);
    Seat: fields(takes_part life) traits(Copy Debug DeserializeOwned Eq Serialize);
    Setting: fields(policy backfill) traits(Clone Debug DeserializeOwned Eq Serialize);
    SpellingError: variants(Endpoint(_), Link(_), Time(_), Choice { what, word, all }) traits(Clone Eq Error);
    Split: variants(UniformSize, PerEndpoint, IsolateOne) items(ALL side) traits(Copy Debug Eq);
    Stop: variants(Cancel, Requeue) traits(Copy Debug DeserializeOwned Eq Serialize);
    Timing: fields(tick_micros election_ticks heartbeat_ticks entries_per_message latency_micros jitter_micros
        loss_ppm tail_ppm tail_micros duplicate_ppm replay_micros reorder_ppm capacity clog_ppm clog_micros
        fsync_micros fsync_jitter_micros report_micros lease_micros drift_ppm suspect_micros
        client_retry_micros pass_delay_micros accounting_micros accounting_retry_micros snapshot_entries)
        items(lease weather election_timeout_max) traits(Clone Debug Default DeserializeOwned Eq Serialize);
    Topology: variants(Chain, Bridge, Star, DeafLeader, MuteLeader) items(ALL replicas) traits(Copy Debug
        DeserializeOwned Eq Serialize);
    Unmet: fields(at expected seen) traits(Clone Debug Eq);
    Usage: fields(busy carved) traits(Copy Debug Default Eq);
    Violation: fields(at invariant seen) traits(Clone Debug Eq);
    Weather: items(get with problem) traits(Copy Debug Eq);
    Without: fields(rules breaks) traits(Clone Debug DeserializeOwned Eq Serialize);
    WorkloadSource: variants(Generate { name, jobs, seed }, Trace { file, as_is }, Jobs(_)) traits(Clone Debug
        Default DeserializeOwned Eq Serialize);
    World: items(now seed steps fleet timing digest replicas voters agents login network accounting
        accounting_queue storage_is_read_only leader plan forecast book policies setting policy asked_setting
        node_state jobs submitted counts attempts line mean_wait busy_units passed usage figures units is_done
        events landmarks events_dropped samples violations left_out unmet broken_rules is_paused is_judged
        dark_feeds flights raft_flights losses losses_total traffic replica_traffic passes highest_applied
        interventions job weight new from_scenario stop_judging step next_at run_until apply break_disk_rule)
        traits(Clone Debug);
    WriteError: variants(Full, ReadOnly, FsyncFailed) traits(Copy DeserializeOwned Eq Error Serialize);
    search::Explored: fields(steps failure) traits(Clone Debug);
    search::Failure: variants(Broke(_), Stuck(_)) items(line) traits(Clone Debug Eq);
    search::Shrunk: fields(scenario failure runs) traits(Clone Debug);
}
