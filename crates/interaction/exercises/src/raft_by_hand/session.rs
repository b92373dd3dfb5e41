//! A "Raft by hand" session: the move history, undo and replay, and the selection.

use super::examples::{Chapter, Example};
use super::{Group, Logs, Move, Outcome, RaftIntent, Selection};

const MOST_MOVES: usize = 1_000;

/// Everything that a link needs to restore a session.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Script {
    pub example: Option<&'static Example>,
    pub logs: Logs,
    pub moves: Vec<Move>,
    /// How many of the moves have been made. Next replays the rest.
    pub position: usize,
}

impl Script {
    /// The example's first chapter.
    pub fn of_example(example: &'static Example) -> Self {
        let moves = example.chapters().swap_remove(0).0;
        Script { example: Some(example), logs: example.logs(), position: moves.len(), moves }
    }

    fn made(&self) -> &[Move] {
        &self.moves[..self.position]
    }

    fn chapters(&self) -> Vec<(Vec<Move>, &'static Chapter)> {
        self.example.map(Example::chapters).unwrap_or_default()
    }
}

#[derive(Clone, Debug)]
pub struct Session {
    script: Script,
    group: Group,
    outcomes: Vec<Outcome>,
    /// What Undo returns to, latest last. A move that merely adds to the script needs no copy.
    earlier: Vec<Option<Script>>,
    pub selection: Option<Selection>,
    pub is_editing: bool,
    /// Increases whenever there is something new to show.
    pub revision: u64,
}

impl Session {
    /// # Errors
    /// When one of the moves isn't possible, including those that are yet to be replayed.
    pub fn new(script: Script) -> Result<Self, String> {
        let mut session = Session {
            script: Script::default(),
            group: Group::new(&Logs::default()),
            outcomes: Vec::new(),
            earlier: Vec::new(),
            selection: None,
            is_editing: false,
            revision: 0,
        };
        let position = script.position;
        session
            .load(Script { position: script.moves.len(), ..script })
            .map_err(|why| format!("move {} isn't possible. {why}", session.outcomes.len() + 1))?;
        session.seek(position);
        Ok(session)
    }

    pub const fn script(&self) -> &Script {
        &self.script
    }

    pub const fn group(&self) -> &Group {
        &self.group
    }

    /// What each move has done.
    pub fn outcomes(&self) -> &[Outcome] {
        &self.outcomes
    }

    /// The example's chapter that ends here.
    pub fn chapter(&self) -> Option<&'static Chapter> {
        self.script
            .chapters()
            .into_iter()
            .find(|(moves, _)| moves == self.script.made())
            .map(|(_, chapter)| chapter)
    }

    /// Whether the last chapter of an example is shown.
    pub fn has_finished_example(&self) -> bool {
        self.script.chapters().last().is_some_and(|(moves, _)| moves == self.script.made())
    }

    /// The moves up to the end of the next chapter, unless the visitor has left the example.
    fn next_chapter(&self) -> Option<Vec<Move>> {
        let Script { moves: all, position, .. } = &self.script;
        // A move by hand may happen to be the example's next one.
        if *position == all.len() && self.chapter().is_none() {
            return None;
        }
        let mut chapters = self.script.chapters().into_iter().map(|(moves, _)| moves);
        chapters.find(|moves| moves.len() > *position && (moves.starts_with(all) || all.starts_with(moves)))
    }

    /// Whether Next follows an example or replays a move.
    pub fn is_scripted(&self) -> bool {
        self.script.position < self.script.moves.len() || self.next_chapter().is_some()
    }

    /// What delivering the selected message would do.
    pub fn preview(&self) -> Option<(Group, Outcome)> {
        let Some(Selection::Message(position)) = self.selection else { return None };
        let step = Move::Deliver(self.group.slot(position)?);
        let after = self.group.after(step).ok()?;
        let outcome = Outcome::of(&self.group, step, &after, true);
        Some((after, outcome))
    }

    /// # Errors
    /// A sentence that says why nothing has changed.
    pub fn apply(&mut self, intent: &RaftIntent) -> Result<(), String> {
        match intent {
            RaftIntent::Do(text) => {
                self.make(Move::read(text, self.group.members.len()).ok_or("There is no such move.")?)?;
            }
            RaftIntent::Next => self.next()?,
            RaftIntent::Back => self.back(),
            RaftIntent::SelectReplica(peer) => {
                self.select(self.group.peers().contains(peer).then_some(Selection::Replica(*peer)));
            }
            RaftIntent::SelectMessage(position) => {
                self.select(self.group.slot(*position).map(|_| Selection::Message(*position)));
            }
            RaftIntent::Example(name) => {
                self.replace(Script::of_example(Example::named(name).ok_or("There is no such example.")?))?;
            }
            RaftIntent::Start(logs) => {
                self.replace(Script { logs: Logs::read(logs)?, ..Script::default() })?;
            }
            RaftIntent::EditLogs(is_open) => (self.is_editing, self.revision) = (*is_open, self.revision + 1),
        }
        Ok(())
    }

    pub const fn select(&mut self, selection: Option<Selection>) {
        (self.selection, self.revision) = (selection, self.revision + 1);
    }

    /// Makes a move, in place of any that were stepped back.
    ///
    /// # Errors
    /// When it isn't possible.
    pub fn make(&mut self, step: Move) -> Result<(), String> {
        self.play(step)?;
        let script = &mut self.script;
        self.earlier.push((script.position < script.moves.len()).then(|| script.clone()));
        script.moves.truncate(script.position);
        script.moves.push(step);
        script.position += 1;
        self.select(self.selection.filter(|selection| matches!(selection, Selection::Replica(_))));
        Ok(())
    }

    /// Whether there is a move to undo. After opening a link, its moves can be undone too, but not those that set up an example.
    pub fn can_undo(&self) -> bool {
        !self.earlier.is_empty()
            || self.script.position > self.script.chapters().first().map_or(0, |(moves, _)| moves.len())
    }

    /// # Errors
    /// When there is nothing to undo.
    pub fn undo(&mut self) -> Result<(), String> {
        if !self.can_undo() {
            return Err("There is nothing to undo.".to_owned());
        }
        // After a rewind, the last action is out of view, so this goes further back and keeps the later moves.
        if self.script.position < self.script.moves.len() && self.script.position > 0 {
            self.back();
            return Ok(());
        }
        let script = self.earlier.pop().flatten().unwrap_or_else(|| {
            let mut script = self.script.clone();
            script.moves.pop();
            Script { position: script.position.min(script.moves.len()), ..script }
        });
        self.load(script)
    }

    /// Returns to the logs or the example that it started with.
    ///
    /// # Errors
    /// When the example can't be played.
    pub fn restart(&mut self) -> Result<(), String> {
        self.replace(self.script.example.map_or_else(
            || Script { logs: self.script.logs.clone(), ..Script::default() },
            Script::of_example,
        ))
    }

    /// Shows the group after this many moves, and keeps the later ones.
    pub fn seek(&mut self, position: usize) {
        let result =
            self.load(Script { position: position.min(self.script.moves.len()), ..self.script.clone() });
        debug_assert_eq!(result, Ok(()), "these moves have been made before");
    }

    fn next(&mut self) -> Result<(), String> {
        let Script { moves, position, .. } = &self.script;
        match self.next_chapter() {
            Some(chapter) if chapter.len() <= moves.len() => self.seek(chapter.len()),
            Some(moves) => self.replace(Script { position: moves.len(), moves, ..self.script.clone() })?,
            None if *position < moves.len() => self.seek(position + 1),
            None => self.make(self.group.slot(0).map_or(Move::Wait, Move::Deliver))?,
        }
        Ok(())
    }

    fn back(&mut self) {
        let position = self.script.position;
        let mut ends = self.script.chapters().into_iter().map(|(moves, _)| moves.len());
        self.seek(match self.chapter() {
            Some(_) => ends.rfind(|end| *end < position).unwrap_or(position),
            None => position.saturating_sub(1),
        });
    }

    fn replace(&mut self, script: Script) -> Result<(), String> {
        if script != self.script {
            self.earlier.push(Some(self.script.clone()));
        }
        self.load(script)
    }

    /// Replays from the start, unless the script continues the moves that were made.
    fn load(&mut self, script: Script) -> Result<(), String> {
        if script.logs != self.script.logs || !script.made().starts_with(self.script.made()) {
            (self.group, self.outcomes) = (Group::new(&script.logs), Vec::new());
        }
        script.made()[self.outcomes.len()..].iter().try_for_each(|step| self.play(*step))?;
        (self.script, self.is_editing) = (script, false);
        self.select(None);
        Ok(())
    }

    fn play(&mut self, step: Move) -> Result<(), String> {
        if self.outcomes.len() == MOST_MOVES {
            return Err("A run can have at most 1,000 steps. Go back on the timeline, or restart.".to_owned());
        }
        let after = self.group.after(step)?;
        self.outcomes.push(Outcome::of(&self.group, step, &after, false));
        self.group = after;
        Ok(())
    }
}
