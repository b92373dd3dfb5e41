//! Raft by hand, where intents and playback apply to a few replicas instead of the cluster.

use switchyard_sim::Endpoint;

use super::{
    Definition, Driver, Exercise, KeyError, KeyLookup, Response, Scene, SceneRun, SceneSession, Steps,
};
use crate::intent::RaftIntent;
use crate::location::Navigate;
use crate::page_command::{PageCommand, PlaybackCommand, RunCommand, SceneCommand};
use switchyard_actions::resolve::Act;
use switchyard_actions::thing::Thing;
use switchyard_exercises::raft_by_hand::{Example, Logs, Move, REPLICAS, Script, Selection, Session};

pub(super) static DEFINITION: Definition = Definition {
    session: Some(|keys| Ok(Box::new(read(keys)?))),
    display_keys: "speed=1&paused=1",
    ..Definition::new("raft", "Raft by hand", "Deliver or drop every message.", SceneRun::Covered)
};

/// At a speed of 1×, a step stays for this many seconds.
const STEP_SECS: f64 = 1.5;
const NEEDS_CLUSTER: &str = "That needs a cluster. Choose one in Scenes.";

impl SceneCommand {
    /// The link that this command stands for, if it opens its scene from anywhere.
    pub fn link(&self) -> Option<String> {
        let SceneCommand::Raft(RaftIntent::Example(name)) = self else { return None };
        Some(format!("{}&example={name}", Scene::Raft.link()))
    }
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

    fn handle(&mut self, command: &PageCommand, driver: &mut dyn Driver) -> Response {
        let Some(result) = apply(command, self) else { return Response::Ignored };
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

    fn has_selection(&self) -> bool {
        self.selection.is_some()
    }

    fn play_next(&mut self) -> Result<Option<f64>, String> {
        let was_scripted = self.is_scripted();
        self.apply(&RaftIntent::Next)?;
        let secs = if self.chapter().is_some() { 4.0 * STEP_SECS } else { STEP_SECS };
        Ok((was_scripted == self.is_scripted()).then_some(secs))
    }

    fn dry_run(&self, command: &PageCommand) -> Option<Result<(), String>> {
        apply(command, &mut self.clone())
    }
}

/// Returns `None` for a command that means the same as in any other scene.
fn apply(command: &PageCommand, session: &mut Session) -> Option<Result<(), String>> {
    use PageCommand::{Navigate as Go, Playback, Run};
    Some(match command {
        Run(RunCommand::Scene(SceneCommand::Raft(intent))) => session.apply(intent),
        Run(RunCommand::Act(act)) => apply_act(act, session),
        Run(RunCommand::Undo) => session.undo(),
        Run(RunCommand::Restart) => session.restart(),
        Playback(PlaybackCommand::RunTo(_)) => session.apply(&RaftIntent::Next),
        Playback(PlaybackCommand::Seek { secs } | PlaybackCommand::GoTo { secs }) => {
            session.seek(secs.round() as usize);
            Ok(())
        }
        Playback(PlaybackCommand::GoLive) => {
            session.seek(usize::MAX);
            Ok(())
        }
        Go(Navigate::Select(_) | Navigate::OpenNode(_) | Navigate::ResetCamera | Navigate::LookAt(_)) => {
            session.select(None);
            Ok(())
        }
        Run(RunCommand::SwapBaseline) | Go(Navigate::FrameSelection) => Err(NEEDS_CLUSTER.to_owned()),
        _ => return None,
    })
}

fn apply_act(act: &Act, session: &mut Session) -> Result<(), String> {
    let selected = if let Some(Selection::Replica(peer)) = session.selection { Some(peer) } else { None };
    match act {
        Act::Heal | Act::RepairAll => session.make(Move::Heal),
        Act::PartitionNetwork { .. } | Act::CutSelected => {
            session.make(Move::Partition(selected.map_or_else(|| minority(session), |peer| 1 << peer)))
        }
        Act::Kill(Thing::Replica(id)) => session.apply(&RaftIntent::Do(format!("kill:{}", id.letter()))),
        Act::Restart(Thing::Replica(id)) => {
            session.apply(&RaftIntent::Do(format!("restart:{}", id.letter())))
        }
        Act::Partition(hosts) if let Some(side) = letters(hosts) => {
            session.apply(&RaftIntent::Do(format!("partition:{side}")))
        }
        Act::KillLeader => match session.group().leader() {
            Some(leader) => session.make(Move::Kill(leader)),
            None => Err("There is no leader to kill.".to_owned()),
        },
        Act::KillOrRestartSelected => match selected {
            Some(peer) if session.group().member(peer).node.is_some() => session.make(Move::Kill(peer)),
            Some(peer) => session.make(Move::Restart(peer)),
            None => Err("Select a replica first.".to_owned()),
        },
        _ => Err(NEEDS_CLUSTER.to_owned()),
    }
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
