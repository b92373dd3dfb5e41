//! The Raft board: the student drives the replicas of Raft by hand from a given state to a goal.

use std::sync::Arc;

use serde::Deserialize;
use switchyard_actions::events::decisions::letter;
use switchyard_actions::words::counted;
use switchyard_controls::intent::RaftIntent;
use switchyard_exercises::raft_by_hand::{Group, Logs, MOST_ENTRIES, Move, Outcome, Script, Session, Slot};
use switchyard_raft::{Index, PeerId, Role, Rule};

use super::{Choice, NO_SUCH_MOVE};

/// A stored place holds two replicas and a message's position, as digits in this base.
const BASE: usize = 10;

#[derive(Clone, Debug, Deserialize)]
#[cfg_attr(feature = "schemars", derive(schemars::JsonSchema), schemars(inline))]
#[serde(deny_unknown_fields)]
pub(in crate::lab) struct RaftSpec {
    /// The replicas' logs, as in a link to Raft by hand.
    logs: String,
    /// The names to display, such as `S1,S2,S3`. Moves and goals still use letters.
    names: Option<String>,
    /// The moves that lead from those logs to the starting state.
    #[serde(default)]
    moves: Vec<String>,
    #[cfg_attr(feature = "schemars", schemars(extend("examples" = ["leader C", "commit 3", "overwrite B", "two_leaders", "violation"])))]
    goal: String,
    /// Pairs of another goal and a caption. Reaching one of these first ends the try, and its caption says why.
    #[serde(default)]
    missed: Vec<(String, String)>,
    /// How many moves the student may make.
    #[cfg_attr(feature = "schemars", schemars(range(min = 1)))]
    most: Option<usize>,
}

#[derive(Clone, Copy, Debug)]
enum Goal {
    Leader(PeerId),
    Commit(Index),
    /// The replica loses one of the entries that it started with.
    Overwrite(PeerId),
    TwoLeaders,
    Violation,
}

impl Goal {
    fn read(text: &str, group: &Group) -> Option<Goal> {
        let (verb, object) = text.split_once(' ').unwrap_or((text, ""));
        let peer = group.peers().find(|peer| object.eq_ignore_ascii_case(&letter(*peer).to_string()));
        match (verb, object) {
            ("leader", _) => peer.map(Goal::Leader),
            ("commit", _) => {
                object.parse().ok().filter(|index| *index <= MOST_ENTRIES as Index).map(Goal::Commit)
            }
            ("overwrite", _) => peer.map(Goal::Overwrite),
            ("two_leaders", "") => Some(Goal::TwoLeaders),
            ("violation", "") => Some(Goal::Violation),
            _ => None,
        }
    }

    fn is_met(self, start: &Group, now: &Group) -> bool {
        match self {
            // Killing the new leader doesn't make a deposed one the leader again.
            Goal::Leader(peer) => {
                now.leader() == Some(peer)
                    && now.members.iter().all(|other| other.term() <= now.member(peer).term())
            }
            Goal::Commit(index) => now.checker.committed() >= index,
            Goal::Overwrite(peer) => {
                start.member(peer).shared_with(now.member(peer)) < start.member(peer).disk.entries.len()
            }
            Goal::TwoLeaders => {
                now.members.iter().filter(|member| member.role() == Some(Role::Leader)).count() > 1
            }
            Goal::Violation => now.worst_violation().is_some(),
        }
    }

    /// Catches the goals that plainly make no exercise. It doesn't search for a solution.
    fn check(self, start: &Group) -> Result<(), &'static str> {
        let is_safe =
            [Rule::UpToDateVotes, Rule::OwnTermCommits, Rule::ElectionMajority, Rule::CommitMajority]
                .into_iter()
                .all(|rule| start.enforces(rule));
        match self {
            _ if self.is_met(start, start) => Err("the goal is already met before the first move"),
            Goal::Violation if is_safe => {
                Err("Raft is safe while all of its rules are on, so turn one off first")
            }
            Goal::Overwrite(peer)
                if is_safe
                    && start.member(peer).commit() == start.member(peer).disk.entries.len() as Index =>
            {
                Err("that replica has no uncommitted entry to lose")
            }
            _ => Ok(()),
        }
    }
}

#[derive(Clone, Debug)]
pub struct RaftBoard {
    pub session: Arc<Session>,
    pub most_moves: Option<usize>,
    start: Arc<Session>,
    goal: Goal,
    dead_ends: Vec<(Goal, String)>,
}

/// The session is copied on write, so a view that still shares it is up to date.
impl PartialEq for RaftBoard {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.session, &other.session)
    }
}

impl RaftBoard {
    pub(super) fn new(spec: &RaftSpec) -> Result<Self, String> {
        let logs = Logs::from_link(&spec.logs)?.named(spec.names.as_deref())?;
        let read = |text: &String| {
            Move::read(text, logs.rows().len())
                .ok_or_else(|| format!("\"{text}\" isn't a move such as timeout:A"))
        };
        let moves = spec.moves.iter().map(read).collect::<Result<Vec<_>, _>>()?;
        let start = Arc::new(Session::new(Script { example: None, logs, position: moves.len(), moves })?);
        let goal = Goal::read(&spec.goal, start.group()).ok_or(
            "the goal must be like \"leader C\", \"commit 3\" (up to 24), \"overwrite B\", \"two_leaders\" or \"violation\"",
        )?;
        goal.check(start.group())?;
        if spec.most == Some(0) {
            return Err("\"most\" must allow at least one move".to_owned());
        }
        let mut dead_ends = Vec::new();
        for (text, reason) in &spec.missed {
            let end =
                Goal::read(text, start.group()).ok_or("each entry of \"missed\" must start with a goal")?;
            end.check(start.group())?;
            dead_ends.push((end, reason.clone()));
        }
        Ok(RaftBoard { session: Arc::clone(&start), most_moves: spec.most, start, goal, dead_ends })
    }

    /// What each of the student's moves did.
    pub fn outcomes(&self) -> &[Outcome] {
        &self.session.outcomes()[self.start.outcomes().len()..]
    }

    fn made(&self) -> &[Move] {
        &self.session.script().moves[self.start.outcomes().len()..self.session.outcomes().len()]
    }

    /// How many moves count against the limit.
    pub fn moves_used(&self) -> usize {
        self.made().chunk_by(is_same_move).count()
    }

    pub(super) fn is_met(&self) -> bool {
        self.goal.is_met(self.start.group(), self.session.group())
    }

    /// Why the goal is out of reach, if the student has run into one of the board's dead ends.
    pub(super) fn miss(&self) -> Option<&String> {
        let reached =
            self.dead_ends.iter().find(|(end, _)| end.is_met(self.start.group(), self.session.group()));
        reached.filter(|_| !self.is_met()).map(|(_, reason)| reason)
    }

    pub(super) fn make(&mut self, choice: Choice) -> Result<(), String> {
        if let Some(reason) = self.miss() {
            return Err(reason.clone());
        }
        let step = decode(choice).and_then(|step| self.read(&step.to_string())).ok_or(NO_SUCH_MOVE)?;
        let is_free = self.made().last().is_some_and(|last| is_same_move(last, &step));
        if let Some(most) = self.most_moves.filter(|most| self.moves_used() >= *most && !is_free) {
            return Err(format!(
                "You only have {}, so undo one or start over.",
                counted(most as u64, "move")
            ));
        }
        Arc::make_mut(&mut self.session).make(step)
    }

    /// Keeps only this many of the student's moves.
    pub(super) fn rewind(&mut self, moves: usize) {
        Arc::make_mut(&mut self.session).seek(self.start.outcomes().len() + moves);
    }

    /// Changes the selection, or returns the choice that stands for a move.
    pub(super) fn steer(&mut self, intent: &RaftIntent) -> Option<Choice> {
        match intent {
            RaftIntent::Do(text) => encode(self.read(text)?),
            RaftIntent::SelectReplica(_) | RaftIntent::SelectMessage(_) => {
                Arc::make_mut(&mut self.session).apply(intent).ok()?;
                None
            }
            _ => None,
        }
    }

    /// Reading a move also checks that its replicas exist.
    fn read(&self, text: &str) -> Option<Move> {
        Move::read(text, self.start.group().members.len())
    }

    /// Refuses a limit on moves if a short search shows that no student could meet it.
    pub(super) fn check_limit(&self) -> Result<(), String> {
        const DEEPEST: usize = 3;
        let mut budget = 30_000;
        match self.most_moves {
            Some(most @ ..=DEEPEST) if !self.may_reach_goal(self.start.group(), most, &mut budget) => {
                Err(format!("the goal can't be reached in {}", counted(most as u64, "move")))
            }
            _ => Ok(()),
        }
    }

    /// Tries every sequence of moves. It assumes that there is a solution once it has tried `budget` moves.
    fn may_reach_goal(&self, group: &Group, moves: usize, budget: &mut u32) -> bool {
        if *budget == 0 || self.goal.is_met(self.start.group(), group) {
            return true;
        }
        *budget -= 1;
        moves > 0
            && offered_moves(group).into_iter().any(|step| {
                let repeat = |last: &Group| {
                    (step == Move::Wave && !last.in_flight.is_empty()).then(|| last.after(step).ok())?
                };
                std::iter::successors(group.after(step).ok(), repeat)
                    .any(|next| self.may_reach_goal(&next, moves - 1, budget))
            })
    }
}

/// The moves that the board has buttons for.
fn offered_moves(group: &Group) -> Vec<Move> {
    let mut moves = vec![Move::Wave];
    for peer in group.peers() {
        moves.extend([Move::TimeOut(peer), Move::Request(peer), Move::Restart(peer), Move::Kill(peer)]);
        moves.extend((0..peer).map(|other| {
            if group.is_cut(peer, other) { Move::Join(peer, other) } else { Move::Cut(peer, other) }
        }));
    }
    for slot in (0..group.in_flight.len()).filter_map(|position| group.slot(position)) {
        moves.extend([Move::Deliver(slot), Move::Drop(slot), Move::Duplicate(slot)]);
    }
    moves.push(Move::DropAll);
    moves
}

/// Consecutive waves count as one move, because stored limits assume that one move can deliver the replies too.
const fn is_same_move(one: &Move, next: &Move) -> bool {
    matches!((one, next), (Move::Wave, Move::Wave))
}

/// The moves that a student can make, which don't include changing a rule. Links store an index into this list.
const fn moves_at(place: usize) -> [Move; 12] {
    let (from, to) = ((place % BASE) as PeerId, (place / BASE % BASE) as PeerId);
    let slot = Slot { from, to, older: place / (BASE * BASE) };
    [
        Move::TimeOut(from),
        Move::Kill(from),
        Move::Restart(from),
        Move::Request(from),
        Move::Deliver(slot),
        Move::Drop(slot),
        Move::Duplicate(slot),
        Move::DeliverAll,
        Move::DropAll,
        Move::Cut(from, to),
        Move::Join(from, to),
        Move::Wave,
    ]
}

fn decode((piece, place): Choice) -> Option<Move> {
    moves_at(place).get(piece).copied()
}

fn encode(step: Move) -> Option<Choice> {
    let Slot { from, to, older } = match step {
        Move::Deliver(slot) | Move::Drop(slot) | Move::Duplicate(slot) => slot,
        Move::Cut(from, to) | Move::Join(from, to) => Slot { from, to, older: 0 },
        Move::TimeOut(from) | Move::Kill(from) | Move::Restart(from) | Move::Request(from) => {
            Slot { from, to: 0, older: 0 }
        }
        _ => Slot { from: 0, to: 0, older: 0 },
    };
    let place = older.checked_mul(BASE * BASE)?.checked_add(from as usize + BASE * to as usize)?;
    Some((moves_at(place).iter().position(|known| *known == step)?, place))
}

/// The first few moves. Deliveries are left out, so that tries with the same idea are grouped.
pub(super) fn summary(choices: &[Choice]) -> Vec<String> {
    let moves = choices
        .iter()
        .copied()
        .filter_map(decode)
        .filter(|step| !matches!(step, Move::Deliver(_) | Move::DeliverAll | Move::Wave));
    let words: Vec<_> = moves.take(6).map(|step| step.to_string().replace(':', " ")).collect();
    if words.is_empty() { vec!["only delivered messages".to_owned()] } else { words }
}
