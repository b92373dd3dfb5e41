//! The rules that hold at every moment of every run, in words and in symbols.
//!
//! In the formulas, a replica `r` has a log `log(r)`, of which `disk(r)` would survive a loss of power now. `chosen` is
//! the log as leaders have committed it, and a quorum is more than half of the replicas.

use std::str::FromStr;

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::scenario_syntax::{SpellingError, Word};

macro_rules! invariants {
    ($($variant:ident $word:literal $name:literal $statement:literal $formula:literal)+) => {
        /// A rule that holds at every moment of every run.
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
            /// All of them, in the order in which they are shown.
            pub const ALL: [Invariant; [$($word),+].len()] = [$(Invariant::$variant),+];

            /// Its name in the field.
            pub const fn name(self) -> &'static str {
                match self { $(Invariant::$variant => $name),+ }
            }

            /// The word for it in scenario files.
            pub const fn word(self) -> &'static str {
                match self { $(Invariant::$variant => $word),+ }
            }

            /// What it says.
            pub const fn statement(self) -> &'static str {
                match self { $(Invariant::$variant => $statement),+ }
            }

            /// What it says, in symbols.
            pub const fn formula(self) -> &'static str {
                match self { $(Invariant::$variant => $formula),+ }
            }
        }
    };
}

invariants! {
    ElectionSafety "election_safety" "Election safety"
        "At most one leader is elected in a term."
        "elected(a, t) and elected(b, t) => a = b"
    SingleVote "single_vote" "Single vote"
        "A replica votes for one candidate in a term, whatever crashes in between."
        "votes(r, t, a) and votes(r, t, b) => a = b"
    QuorumElects "quorum_elects" "A quorum elects"
        "Whoever leads a term has the votes of more than half of the replicas in that term."
        "elected(a, t) => |{r : votes(r, t, a)}| > n / 2"
    LeaderAppendOnly "leader_append_only" "Leader append-only"
        "A leader never changes or removes an entry of its own log while it leads."
        "leads(a, t) from x to y => log(a) at x is a prefix of log(a) at y"
    LogMatching "log_matching" "Log matching"
        "Two logs with the same term at an index are the same up to there."
        "term(log(a)[i]) = term(log(b)[i]) => log(a)[1..i] = log(b)[1..i]"
    LeaderCompleteness "leader_completeness" "Leader completeness"
        "A leader's log holds every entry that was committed before its term."
        "elected(a, t) and chosen[i] committed in a term < t => log(a)[i] = chosen[i]"
    StateMachineSafety "state_machine_safety" "State machine safety"
        "All replicas apply the same entry at an index, without gaps."
        "applied(a)[i] = applied(b)[i] = chosen[i]"
    CommittedStays "committed_stays" "Committed entries stay"
        "An entry that is committed is never removed from a log that has it, nor replaced by another."
        "chosen[i] = e => always chosen[i] = e, and log(r)[i] = e => always log(r)[i] = e"
    CommitRule "commit_rule" "Commit rule"
        "A leader commits an entry of its own term that is on the disks of more than half of the replicas, with all before it."
        "leads(a, t) commits i => term(log(a)[i]) = t and |{r : disk(r)[1..i] = log(a)[1..i]}| > n / 2"
    CommitKnown "commit_known" "Followers commit what is committed"
        "What a follower takes for committed, a leader has committed."
        "commit(r) >= i => log(r)[1..i] = chosen[1..i]"
    GroupsOverlap "groups_overlap" "Groups overlap"
        "A leader changes the group only when the change before is committed and so is an entry of its own, and only so far that both groups can't decide apart."
        "a writes group g after f in term t => f and an entry of t are committed, and every quorum of g meets every quorum of f"
    PersistBeforeSend "persist_before_send" "On disk before it is said"
        "A message never says what a loss of power could still take back: a term, a vote, an acknowledged entry."
        "sends(r, m) => term(m) <= term on disk(r), and a vote or an acknowledged entry in m is on disk(r)"
    PromisesKept "promises_kept" "Acknowledged writes survive"
        "A replica starts with all that it ever acknowledged; only one whose disk was destroyed stays down."
        "acknowledged(r, w) before a crash => w on disk(r) after it"
    MatchSoundness "match_soundness" "An acknowledgement is true"
        "What a follower acknowledges is what its leader has."
        "r acknowledges i to the leader a of t => disk(r)[1..i] = log(a)[1..i]"
    StateOrder "state_order" "Applied, committed, written"
        "A replica applies only what it holds for committed, and holds for committed only what is in its log; neither falls while its process runs, nor does its term."
        "applied(r) <= commit(r) <= last(log(r)); applied, commit and term never fall"
    LeaseDisjoint "lease_disjoint" "One lease at a time"
        "While a leader holds its lease, nobody else has been elected for a later term."
        "lease(a, t) now => no (b, u) with u > t was elected until now"
    LeaderStepsDown "leader_steps_down" "A leader without followers steps down"
        "A leader that has heard no quorum for two election timeouts leads no more, nor does one whose disk has hung for 60 ticks."
        "leads(a, t) => |{r : a heard r in the last 2 timeouts}| >= n / 2, and no write of a is older than 60 ticks"
    NoDisruption "no_disruption" "Nobody disturbs a healthy leader"
        "While a leader and more than half of the replicas hear each other, nobody begins a new term."
        "a quorum hears the leader of t without a pause => the highest term is t"
    Progress "progress" "A connected majority has a leader"
        "When nothing was disturbed for twenty election timeouts, and more than half of the replicas run and all hear each other, somebody leads."
        "quiet for 20 timeouts and a connected quorum runs => some r leads"
    AcceptedSurvives "accepted_survives" "Accepted jobs survive"
        "A job that was accepted is in the cluster state of every later leader."
        "answered(accepted, j) before leads(a, t) => j in state(a)"
    FreshReads "fresh_reads" "Reads are fresh"
        "An answer of the control plane shows every job that was accepted before the question was asked."
        "asked(q) after answered(accepted, j) => j in answer(q)"
    ExactlyOnce "exactly_once" "A request counts once"
        "However often a request is repeated, it takes effect once, and all answers to it are the same."
        "each (session, number) takes effect at most once, and answers(session, number) are equal"
    Exclusive "exclusive" "Exclusive allocation"
        "No GPU, processor or byte of memory serves two jobs at once."
        "for each node, the shares of what runs there are disjoint and within its capacity"
    RunsOnce "runs_once" "A job runs once"
        "No job runs in two attempts at the same time, and no attempt runs twice."
        "runs(j, k) and runs(j, l) at one moment => k = l"
    EndsOnce "ends_once" "A job ends once"
        "A job is accepted, started and ended in this order; it ends once, and only when all its parts have ended."
        "each job is pending, running or ended; ended is for good, and then no part of it runs"
    GangWhole "gang_whole" "All of a job or nothing"
        "A job starts with all that it asked for, on all its nodes, or not at all."
        "starts(j) => |placement(j)| = nodes(j), and each share covers what j asks of a node"
    Conserved "conserved" "Nothing leaks"
        "On every node, what the cluster state counts as allocated is what running jobs hold; the rest is free, or broken and given to nobody."
        "for each node, taken = sum of the shares of running jobs, and taken + free + broken = capacity"
    ReservationKept "reservation_kept" "A reservation is kept"
        "Where nodes are kept for the first in line, a job that passes others leaves it enough at the time when it is to start."
        "backfills(j) at x beside a reservation (k, s) => after s there is still room for k with all limits used up"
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
