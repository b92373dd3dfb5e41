//! A scenario's expectations, and what was observed when they weren't met.

use serde::{Deserialize, Serialize};
use switchyard_model::{ReplicaId, SimTime};

use crate::check::Invariant;
use crate::control::LeaderController;
use crate::scenario_syntax;
use crate::world::World;

/// Something that must be true. In a scenario file: `{"leads": "B"}`, `"nobody_leads"`, `{"finished": 12}`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(rename = "expected"))]
#[serde(rename_all = "snake_case", deny_unknown_fields)]
pub enum Expected {
    /// This [invariant](models/overview.md#invariants) has been violated.
    ///
    /// A violation that isn't expected fails any scenario.
    Breaks(Invariant),
    /// There is an active leader.
    SomebodyLeads,
    /// There is no active leader.
    NobodyLeads,
    /// This replica has the highest term among running replicas that consider themselves leader, and has applied an
    /// entry of that term, even if it is now isolated or paused.
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Replica"))]
    Leads(#[serde(with = "scenario_syntax::replica")] ReplicaId),
    /// At least this many submissions are applied, acknowledged or not.
    Accepted(u32),
    /// At most this many submissions are applied.
    AcceptedAtMost(u32),
    /// At least this many job endings are committed, with any outcome.
    Finished(u32),
    /// No running replica has a higher term.
    TermAtMost(u64),
    /// The last committed configuration has exactly this many voters, running or not, counting both halves of a joint
    /// configuration.
    Voters(u32),
    /// Exactly this many `ask` queries were answered.
    Answered(u32),
}

/// What must be true, and when.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub struct Expectation {
    /// When to check, after all events at that time. `None` checks at the end of the run.
    #[serde(default, with = "scenario_syntax::perhaps_moment", skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "schemars", schemars(with = "crate::schema::Time"))]
    pub by: Option<SimTime>,
    /// The condition that must be true.
    pub that: Expected,
}

/// An expectation that wasn't met.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unmet {
    /// When it was checked.
    pub at: SimTime,
    /// What was expected.
    pub expected: Expected,
    /// A sentence that describes what was observed.
    pub seen: String,
}

impl Expected {
    /// Checks the expectation now. The error describes the actual state.
    pub(crate) fn look(self, world: &World) -> Result<(), String> {
        let leader =
            world.leader().filter(|(replica, _)| replica.controller().is_some_and(LeaderController::acts));
        let leader = leader.map(|(replica, _)| replica.id());
        let who = || {
            leader.map_or("there is no leader".to_owned(), |leader| {
                format!("{} is the leader", leader.letter())
            })
        };
        let counts = world.counts();
        let accepted = counts.pending + counts.running + counts.finished;
        let term =
            world.replicas().iter().filter_map(|replica| Some(replica.raft()?.term())).max().unwrap_or(0);
        let (voters, answered) = (world.voters().count() as u32, world.login().answered_questions() as u32);
        let (holds, seen) = match self {
            Expected::Breaks(invariant) => {
                let broke = world.violations().iter().any(|violation| violation.invariant == invariant);
                (broke, format!("{} held", invariant.word()))
            }
            Expected::SomebodyLeads => (leader.is_some(), who()),
            Expected::NobodyLeads => (leader.is_none(), who()),
            Expected::Leads(replica) => (leader == Some(replica), who()),
            Expected::Accepted(least) => {
                (accepted >= least, format!("the number of accepted jobs is {accepted}"))
            }
            Expected::AcceptedAtMost(most) => {
                (accepted <= most, format!("the number of accepted jobs is {accepted}"))
            }
            Expected::Finished(least) => (
                counts.finished >= least,
                format!("the number of jobs that have ended is {}", counts.finished),
            ),
            Expected::TermAtMost(most) => (term <= most, format!("the term is {term}")),
            Expected::Voters(number) => (voters == number, format!("the number of voters is {voters}")),
            Expected::Answered(number) => {
                (answered == number, format!("the number of answered reads is {answered}"))
            }
        };
        if holds { Ok(()) } else { Err(seen) }
    }
}

impl std::fmt::Display for Expected {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self {
            Expected::Breaks(invariant) => write!(f, "{} is violated", invariant.word()),
            Expected::SomebodyLeads => write!(f, "there is a leader"),
            Expected::NobodyLeads => write!(f, "there is no leader"),
            Expected::Leads(replica) => write!(f, "{} is the leader", replica.letter()),
            Expected::Accepted(1) => write!(f, "at least 1 job is accepted"),
            Expected::AcceptedAtMost(1) => write!(f, "at most 1 job is accepted"),
            Expected::Finished(1) => write!(f, "at least 1 job has ended"),
            Expected::Voters(1) => write!(f, "1 replica is a voter"),
            Expected::Answered(1) => write!(f, "1 read was answered"),
            Expected::Accepted(least) => write!(f, "at least {least} jobs are accepted"),
            Expected::AcceptedAtMost(most) => write!(f, "at most {most} jobs are accepted"),
            Expected::Finished(least) => write!(f, "at least {least} jobs have ended"),
            Expected::TermAtMost(most) => write!(f, "the term is at most {most}"),
            Expected::Voters(number) => write!(f, "{number} replicas are voters"),
            Expected::Answered(number) => write!(f, "{number} reads were answered"),
        }
    }
}
