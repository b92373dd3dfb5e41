//! What was typed and answered so far, in bounded memory.

use std::collections::VecDeque;
use std::sync::Arc;

use switchyard_sim::World;

use super::{answer, completions, hangs};
use crate::intent::Intent;

/// What stands before a line.
pub const PROMPT: &str = "login:~$ ";
/// More lines than this are forgotten, oldest first.
const LINES_KEPT: usize = 2_000;
/// More entered lines than this are forgotten.
const ENTERED_KEPT: usize = 100;

/// A terminal on the login host.
#[derive(Clone, Debug, Default)]
pub struct Session {
    lines: VecDeque<String>,
    entered: Vec<Arc<str>>,
    /// How often the line was completed, and what it became last.
    completed: (u32, Arc<str>),
    /// A line that has got no answer yet.
    hanging: Option<Arc<str>>,
    changes: u32,
}

/// What the tab shows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TerminalView {
    /// Everything printed so far.
    pub transcript: String,
    /// What was entered, oldest first.
    pub entered: Vec<Arc<str>>,
    /// A new number means that the line is to become this.
    pub completed: (u32, Arc<str>),
    /// Whether the last line still waits for its answer, so that there is no prompt.
    pub is_waiting: bool,
}

impl Session {
    /// Answers a line; what it asks of the control plane is handed back.
    pub fn enter(&mut self, world: &World, line: &str) -> Option<Intent> {
        self.wait(world);
        if self.hanging.take().is_some() {
            self.print("^C");
        }
        self.print(&format!("{PROMPT}{line}"));
        let intent = if hangs(world, line) {
            self.hanging = Some(line.into());
            None
        } else {
            self.answer(world, line)
        };
        if !line.trim().is_empty() && self.entered.last().is_none_or(|last| **last != *line) {
            self.entered.push(line.into());
            let surplus = self.entered.len().saturating_sub(ENTERED_KEPT);
            self.entered.drain(..surplus);
        }
        intent
    }

    fn answer(&mut self, world: &World, line: &str) -> Option<Intent> {
        let answer = answer(world, line);
        answer.text.lines().for_each(|line| self.print(line));
        answer.intent
    }

    /// Prints the answer of a line that hung, as soon as there is one. Another line gives up on it.
    pub fn wait(&mut self, world: &World) {
        if let Some(line) = self.hanging.take_if(|line| !hangs(world, line)) {
            self.answer(world, &line);
        }
    }

    /// Completes a line as far as it is clear how it goes on; else lists what is possible.
    pub fn complete(&mut self, world: &World, line: &str) {
        let possible = completions(world, line);
        let Some(first) = possible.first() else { return };
        let common = possible.iter().fold(first.as_str(), |common, other| shared(common, other));
        if common.len() > line.len() || possible.len() == 1 {
            let end = if possible.len() == 1 && !common.ends_with('=') { " " } else { "" };
            self.completed = (self.completed.0 + 1, format!("{common}{end}").into());
            self.changes += 1;
        } else {
            let last = |whole: &String| whole.rsplit(' ').next().unwrap_or_default().to_owned();
            self.print(&format!("{PROMPT}{line}"));
            self.print(&possible.iter().map(last).collect::<Vec<_>>().join("  "));
        }
    }

    /// Counts up with every change.
    pub const fn changes(&self) -> u32 {
        self.changes
    }

    /// What the tab shows.
    pub fn view(&self) -> TerminalView {
        TerminalView {
            transcript: self.lines.iter().map(|line| format!("{line}\n")).collect(),
            entered: self.entered.clone(),
            completed: self.completed.clone(),
            is_waiting: self.hanging.is_some(),
        }
    }

    fn print(&mut self, line: &str) {
        if self.lines.len() == LINES_KEPT {
            self.lines.pop_front();
        }
        self.lines.push_back(line.to_owned());
        self.changes += 1;
    }
}

/// What both begin with.
fn shared<'a>(one: &'a str, other: &str) -> &'a str {
    let alike = one.char_indices().zip(other.chars()).find(|((_, a), b)| a != b);
    let end = alike.map_or(one.len().min(other.len()), |((at, _), _)| at);
    one.get(..end).unwrap_or(one)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_sim::Command;

    use super::*;
    use crate::testing::{job, world};

    #[test]
    fn what_hangs_is_answered_when_the_database_thaws_or_given_up() {
        let mut world = world(2, vec![job(7, "a", 1, 600, 1)], 30);
        let mut session = Session::default();
        world.apply(Command::FreezeDatabase).unwrap();
        session.enter(&world, "sacct");
        session.wait(&world);
        assert_eq!(session.view().transcript, "login:~$ sacct\n");
        assert!(session.view().is_waiting);
        session.enter(&world, "sacct -j 7");
        assert_eq!(session.view().transcript, "login:~$ sacct\n^C\nlogin:~$ sacct -j 7\n");
        world.apply(Command::ThawDatabase).unwrap();
        session.wait(&world);
        assert!(!session.view().is_waiting);
        let said = session.view().transcript;
        assert_eq!(said.matches("RUNNING").count(), 1, "{said}");
        session.wait(&world);
        assert_eq!(session.view().transcript, said, "it is answered once");
    }

    #[test]
    fn what_is_typed_stands_over_its_answer_and_tab_goes_on_as_far_as_it_is_clear() {
        let world = world(2, vec![job(7, "a", 1, 600, 1)], 30);
        let mut session = Session::default();
        assert_eq!(session.enter(&world, "scontrol ping"), None);
        assert!(session.view().transcript.starts_with("login:~$ scontrol ping\nSlurmctld(primary) at "));
        session.complete(&world, "scontrol sh");
        assert_eq!(&*session.view().completed.1, "scontrol show ");
        session.complete(&world, "scontrol show node ");
        assert_eq!(session.view().completed, (2, "scontrol show node n".into()));
        session.complete(&world, "scontrol show node n");
        assert!(session.view().transcript.ends_with("login:~$ scontrol show node n\nn1  n2\n"));
        session.enter(&world, "scontrol ping");
        assert_eq!(session.view().entered.len(), 1, "the same line is remembered once");
        (0..3_000).for_each(|_| drop(session.enter(&world, "sinfo")));
        assert_eq!(session.view().transcript.lines().count(), LINES_KEPT);
    }
}
