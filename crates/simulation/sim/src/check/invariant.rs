//! The rules that hold at every moment of every run, in words and in symbols.
//!
//! In the formulas, a replica `r` has a log `log(r)`, of which `disk(r)` would survive a loss of power now. `chosen` is
//! the log as leaders have committed it, and a quorum is more than half of the replicas.
//!
//! # Adding an invariant
//!
//! Add it to this file, and check it in this folder. Add a rule that it must catch to `crates/simulation/sim/src/sabotage.rs`, and
//! break that rule where it is enforced. List the search's result in
//! `docs/evidence/raft.md`. Then regenerate the manual's tables.

use std::str::FromStr;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::scenario_syntax::{SpellingError, Word};

macro_rules! invariants {
    ($($variant:ident $word:literal $name:literal $violation:literal $statement:literal $formula:literal)+) => {
        /// A property that must hold at all times in every run.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Invariant {
            $(
                #[doc = $statement]
                #[doc = ""]
                #[doc = concat!("`", $formula, "`")]
                $variant,
            )+
        }

        impl Invariant {
            /// Every invariant, in display order.
            pub const ALL: [Invariant; [$($word),+].len()] = [$(Invariant::$variant),+];

            /// The invariant's conventional name.
            pub const fn name(self) -> &'static str {
                match self { $(Invariant::$variant => $name),+ }
            }

            /// What went wrong if the invariant is violated, as a sentence without a period.
            pub const fn violation(self) -> &'static str {
                match self { $(Invariant::$variant => $violation),+ }
            }

            /// The keyword in scenario files.
            pub const fn word(self) -> &'static str {
                match self { $(Invariant::$variant => $word),+ }
            }

            /// The invariant as a sentence.
            pub const fn statement(self) -> &'static str {
                match self { $(Invariant::$variant => $statement),+ }
            }

        }
    };
}

invariants! {
    ElectionSafety "election_safety" "Election safety" "Two leaders were elected in one term"
        "At most one leader is elected in a term."
        "elected(a, t) and elected(b, t) => a = b"
    SingleVote "single_vote" "Single vote" "A replica voted twice in one term"
        "A replica votes for at most one candidate per term, even across crashes."
        "votes(r, t, a) and votes(r, t, b) => a = b"
    QuorumElects "quorum_elects" "Election quorum" "A leader was elected without a quorum"
        "The leader of a term has votes from a majority of the replicas in that term."
        "elected(a, t) => |{r : votes(r, t, a)}| > n / 2"
    LeaderAppendOnly "leader_append_only" "Leader append-only" "A leader overwrote its own log"
        "A leader never overwrites or deletes entries in its own log."
        "leads(a, t) from x to y => log(a) at x is a prefix of log(a) at y"
    LogMatching "log_matching" "Log matching" "Two logs diverged before a matching entry"
        "If two logs have the same term at an index, they are identical up to that index."
        "term(log(a)[i]) = term(log(b)[i]) => log(a)[1..i] = log(b)[1..i]"
    LeaderCompleteness "leader_completeness" "Leader completeness" "A leader lacked a committed entry"
        "A leader's log contains every entry that was committed before its term."
        "elected(a, t) and chosen[i] committed in a term < t => log(a)[i] = chosen[i]"
    StateMachineSafety "state_machine_safety" "State machine safety" "Replicas applied different entries"
        "All replicas apply the same entry at each index, without gaps."
        "applied(a)[i] = applied(b)[i] = chosen[i]"
    CommittedStays "committed_stays" "Committed entries are permanent" "A committed entry was lost"
        "A committed entry is never removed or replaced by the leader that committed it, or by a later one."
        "chosen[i] = e => always chosen[i] = e, and log(r)[i] = e => no leader of that term or a later one changes log(r)[i]"
    CommitRule "commit_rule" "Commit rule" "A leader committed an entry too early"
        "A leader only commits an entry from its own term, once a majority has it and all earlier entries on disk."
        "leads(a, t) commits i => term(log(a)[i]) = t and |{r : disk(r)[1..i] = log(a)[1..i]}| > n / 2"
    CommitKnown "commit_known" "Follower commit safety" "A follower treated an uncommitted entry as committed"
        "A follower only considers an entry committed if a leader has committed it."
        "commit(r) >= i => log(r)[1..i] = chosen[1..i]"
    GroupsOverlap "groups_overlap" "Overlapping quorums" "A membership change allowed two separate quorums"
        "A leader only changes the membership after the previous change and an entry of its own term are committed. The old and new quorums always overlap."
        "a writes group g after f in term t => f and an entry of t are committed, and every quorum of g meets every quorum of f"
    PersistBeforeSend "persist_before_send" "Persist before sending" "A replica sent a message before saving its state"
        "A message never carries a term, vote or acknowledgment that a power loss could still undo."
        "sends(r, m) => term(m) <= term on disk(r), and a vote or an acknowledged entry in m is on disk(r)"
    PromisesKept "promises_kept" "Acknowledged writes survive" "An acknowledged write was lost"
        "A replica restarts with everything it has acknowledged. It only stays down if its disk was destroyed."
        "acknowledged(r, w) before a crash => w on disk(r) after it"
    MatchSoundness "match_soundness" "Valid acknowledgments" "A follower acknowledged the wrong entry"
        "The entries that a follower acknowledges match its leader's log."
        "r acknowledges i to the leader a of t => disk(r)[1..i] = log(a)[1..i]"
    StateOrder "state_order" "Index ordering" "A replica's indexes were out of order"
        "A replica only applies committed entries, and only commits entries in its log. Its applied index, commit index and term never decrease while it runs."
        "applied(r) <= commit(r) <= last(log(r)); applied, commit and term never decrease"
    LeaseDisjoint "lease_disjoint" "One lease at a time" "A deposed leader relied on its lease"
        "While a leader holds its lease, no other replica is elected in a later term."
        "lease(a, t) now => no (b, u) with u > t has been elected yet"
    LeaderStepsDown "leader_steps_down" "An isolated leader steps down" "An isolated leader didn't step down"
        "A leader steps down after two election timeouts without a quorum, or after its disk has hung for 60 ticks."
        "leads(a, t) => |{r : a heard r in the last 2 timeouts}| >= n / 2, and no write of a is older than 60 ticks"
    NoDisruption "no_disruption" "A healthy leader is not disrupted" "A healthy leader was disrupted"
        "No replica starts a new term while the leader and a majority can reach each other."
        "a quorum continuously hears from the leader of t => the highest term is t"
    Progress "progress" "A connected majority has a leader" "A connected majority had no leader"
        "If a majority is running and fully connected, there is a leader after twenty election timeouts without faults."
        "no faults for 20 timeouts and a connected quorum is running => some r leads"
    AcceptedSurvives "accepted_survives" "Accepted jobs survive" "An accepted job was lost"
        "An accepted job is in the cluster state of every later leader."
        "answered(accepted, j) before leads(a, t) => j in state(a)"
    FreshReads "fresh_reads" "Reads are fresh" "A read returned stale data"
        "A read returns every job that was accepted before the read was issued."
        "asked(q) after answered(accepted, j) => j in answer(q)"
    ExactlyOnce "exactly_once" "Exactly-once requests" "A retried request took effect twice"
        "A retried request takes effect once, and every retry gets the same reply."
        "each (session, number) takes effect at most once, and answers(session, number) are equal"
    Exclusive "exclusive" "Exclusive allocation" "A resource was allocated to two jobs"
        "No GPU, CPU or memory is allocated to two jobs at once."
        "for each node, the allocations of its running jobs are disjoint and within its capacity"
    RunsOnce "runs_once" "A job runs once" "A job ran twice"
        "A job never has two attempts running at the same time, unless it is a model replica, and no attempt runs twice."
        "runs(j, k) and runs(j, l) at one moment => k = l"
    EndsOnce "ends_once" "A job ends once" "A job's start and end were out of order"
        "A job is accepted, then starts, and then ends. It ends only once, after it has stopped on all its nodes. Only a model replica that is cut off may stop later."
        "each job is pending, running or ended; ended is final, and no part of an ended job runs"
    GangWhole "gang_whole" "All-or-nothing starts" "A job started without all that it requested"
        "A job starts with everything it requested on all its nodes, or not at all."
        "starts(j) => |placement(j)| = nodes(j), and each share covers what j requests per node"
    Conserved "conserved" "No resource leaks" "Resources leaked"
        "On every node, the allocated resources are exactly those that running jobs hold. The rest are free, or broken and unallocated."
        "for each node, taken = sum of the shares of running jobs, and taken + free + broken = capacity"
    ReservationKept "reservation_kept" "Reservations are honored" "Backfill broke a reservation"
        "A backfilled job leaves enough resources for the first job in the queue to start at its reserved time."
        "backfills(j) at x beside a reservation (k, s) => after s there is still room for k even if every job runs to its time limit"
    QuotaLimits "quota_limits" "Queues stay within their limits" "A queue exceeded its limit"
        "Under Kueue, Volcano and KAI, a job only gets quota if its queue and every queue above it stay within their GPU limits."
        "grants(j) => for each queue q above j, the GPUs of the jobs that hold quota in q <= limit(q)"
    SharedGpus "shared_gpus" "Shared GPUs are not overcommitted" "A shared GPU was overcommitted"
        "The shards or fractions on a shared GPU add up to at most one GPU, and no job also holds that entire GPU."
        "for each GPU, sum of its fractions <= 1; for each node, whole GPUs + shared GPUs <= capacity"
    ClockMoves "clock_moves" "The clock moves" "The scheduler kept running at one instant"
        "The scheduler comes to rest at each instant, so that time can pass."
        "passes at one instant <= 100 + 10 x the pending and running jobs"
}

impl FromStr for Invariant {
    type Err = SpellingError;

    fn from_str(word: &str) -> Result<Self, SpellingError> {
        SpellingError::choose("invariant", word, &Invariant::ALL, Invariant::word)
    }
}

impl Serialize for Invariant {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.word())
    }
}

impl<'de> Deserialize<'de> for Invariant {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_str(Word::new("the name of an invariant"))
    }
}
