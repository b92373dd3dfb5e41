//! Raft by hand, where intents and playback apply to a few replicas instead of the cluster.

use switchyard_sim::Endpoint;

use super::{
    Definition, Driver, Exercise, KeyError, KeyLookup, Response, Scene, SceneRun, SceneSession, Steps,
};
use crate::intent::{Intent, RaftIntent};
use crate::raft_by_hand::{Example, Logs, Move, REPLICAS, Script, Selection, Session};
use crate::thing::Thing;

pub(super) static DEFINITION: Definition = Definition {
    session: Some(|keys| Ok(Box::new(read(keys)?))),
    link_for: example_link,
    display_keys: "speed=1&paused=1",
    ..Definition::new("raft", "Raft by hand", "Deliver or drop every message.", SceneRun::Covered)
};

/// At a speed of 1×, a step stays for this many seconds.
const STEP_SECS: f64 = 1.5;

/// The link that opens one of its examples.
fn example_link(intent: &Intent) -> Option<String> {
    let Intent::Raft(RaftIntent::Example(name)) = intent else { return None };
    Some(format!("{}&example={name}", Scene::Raft.link()))
}

/// Reads a session from the keys of a link.
pub fn read(keys: KeyLookup<'_, '_>) -> Result<Session, KeyError> {
    let invalid = |key, found: &str, expected| KeyError::Value { key, found: found.to_owned(), expected };
    let mut script = Script::default();
    if let Some(name) = keys("example") {
        let example =
            Example::named(name).ok_or_else(|| invalid("example", name, "a name such as figure-8"))?;
        script = Script::of_example(example);
    } else if let Some(logs) = keys("logs") {
        script.logs = Logs::from_link(logs).map_err(|why| format!("its logs are invalid. {why}"))?;
    } else if let Some(text) = keys("replicas") {
        let count = text.parse().ok().filter(|count| REPLICAS.contains(count));
        script.logs = Logs::empty(count.ok_or_else(|| invalid("replicas", text, "a number from 3 to 7"))?);
    }
    // The captions of an example use letters.
    script.logs = script.logs.named(keys("names").filter(|_| script.example.is_none()))?;
    if let Some(moves) = keys("moves") {
        let read = |text| {
            Move::read(text, script.logs.rows().len())
                .ok_or_else(|| invalid("an item in moves", text, "a move, such as timeout:A"))
        };
        script.moves = moves
            .split(',')
            .filter(|text| !matches!(*text, "" | "none"))
            .map(read)
            .collect::<Result<_, _>>()?;
    }
    script.position = keys("step").and_then(|step| step.parse().ok()).unwrap_or(usize::MAX);
    Ok(Session::new(script)?)
}

impl SceneSession for Session {
    fn keys(&self) -> Vec<(&'static str, String)> {
        let Script { example, logs, moves, position } = self.script();
        let spelled: Vec<String> = moves.iter().map(Move::to_string).collect();
        let keys = [
            ("example", example.map(|example| example.name.to_owned())),
            ("logs", (example.is_none() && *logs != Logs::default()).then(|| logs.to_link())),
            ("names", logs.names.to_link()),
            (
                "moves",
                if moves.is_empty() { example.map(|_| "none".to_owned()) } else { Some(spelled.join(",")) },
            ),
            ("step", (*position < moves.len()).then(|| position.to_string())),
        ];
        keys.into_iter().filter_map(|(key, value)| Some((key, value?))).collect()
    }

    fn handle(&mut self, intent: &Intent, driver: &mut dyn Driver) -> Response {
        let Some(result) = apply(intent, self) else { return Response::Ignored };
        // Otherwise the next step would replace the visitor's result before it has been read.
        driver.pause();
        Response::Handled(result.err())
    }

    fn revision(&self) -> u64 {
        self.revision
    }

    fn steps(&self) -> Option<&dyn Steps> {
        Some(self)
    }

    fn steps_mut(&mut self) -> Option<&mut dyn Steps> {
        Some(self)
    }

    fn exercise(&self) -> Option<Exercise<'_>> {
        Some(Exercise::Replicas(self.script()))
    }
}

impl Steps for Session {
    fn position(&self) -> usize {
        self.script().position
    }

    fn seek_to(&mut self, position: usize) {
        self.seek(position);
    }

    fn play_next(&mut self) -> Result<Option<f64>, String> {
        let was_scripted = self.is_scripted();
        self.apply(&RaftIntent::Next)?;
        let secs = if self.chapter().is_some() { 4.0 * STEP_SECS } else { STEP_SECS };
        Ok((was_scripted == self.is_scripted()).then_some(secs))
    }

    fn dry_run(&self, intent: &Intent) -> Option<Result<(), String>> {
        apply(intent, &mut self.clone())
    }
}

/// Returns `None` for an intent that means the same as in any other scene.
fn apply(intent: &Intent, session: &mut Session) -> Option<Result<(), String>> {
    let selected = if let Some(Selection::Replica(peer)) = session.selection { Some(peer) } else { None };
    Some(match intent {
        Intent::Raft(intent) => session.apply(intent),
        Intent::RunTo(_) => session.apply(&RaftIntent::Next),
        Intent::Undo => session.undo(),
        Intent::SameStartAgain => session.restart(),
        Intent::Heal | Intent::RepairAll => session.make(Move::Heal),
        Intent::PartitionNetwork | Intent::PartitionDuringWrite | Intent::CutSelected => {
            session.make(Move::Partition(selected.map_or_else(|| minority(session), |peer| 1 << peer)))
        }
        Intent::Kill(Thing::Replica(id)) => session.apply(&RaftIntent::Do(format!("kill:{}", id.letter()))),
        Intent::Restart(Thing::Replica(id)) => {
            session.apply(&RaftIntent::Do(format!("restart:{}", id.letter())))
        }
        Intent::Partition(hosts) if let Some(side) = letters(hosts) => {
            session.apply(&RaftIntent::Do(format!("partition:{side}")))
        }
        Intent::KillLeader => match session.group().leader() {
            Some(leader) => session.make(Move::Kill(leader)),
            None => Err("There is no leader to kill.".to_owned()),
        },
        Intent::KillOrRestartSelected => match selected {
            Some(peer) if session.group().member(peer).node.is_some() => session.make(Move::Kill(peer)),
            Some(peer) => session.make(Move::Restart(peer)),
            None => Err("Select a replica first.".to_owned()),
        },
        Intent::Seek { secs } | Intent::GoTo { secs } => {
            session.seek(secs.round() as usize);
            Ok(())
        }
        Intent::GoLive => {
            session.seek(usize::MAX);
            Ok(())
        }
        Intent::Select(_) | Intent::OpenNode(_) | Intent::Home => {
            session.select(None);
            Ok(())
        }
        Intent::KillNode
        | Intent::KillServingNode
        | Intent::Kill(_)
        | Intent::Restart(_)
        | Intent::Partition(_)
        | Intent::ToggleBackfill
        | Intent::SetPolicy(_)
        | Intent::Order(_)
        | Intent::Do(_)
        | Intent::YourJob(_)
        | Intent::SwapBaseline
        | Intent::Frame => Err("That needs a cluster. Choose one in Scenes.".to_owned()),
        _ => return None,
    })
}

/// `None` unless all the hosts are replicas.
fn letters(hosts: &[Endpoint]) -> Option<String> {
    hosts.iter().map(|host| if let Endpoint::Replica(id) = host { Some(id.letter()) } else { None }).collect()
}

/// The largest minority of neighbors that includes the leader, as a bit set.
fn minority(session: &Session) -> u8 {
    let group = session.group();
    let (count, leader) = (group.peers().end, group.leader().unwrap_or(0));
    let size = (count - 1) / 2;
    ((1 << size) - 1) << if leader < size { 0 } else { leader.min(count - size) }
}
