//! A terminal's command history and output, in bounded memory.

use std::collections::VecDeque;
use std::sync::Arc;

use switchyard_actions::operations::Check;
use switchyard_controls::intent::Intent;
use switchyard_forecast::LiveCluster;
use switchyard_queues::Kind;
use switchyard_sim::World;

use super::complete::completions;
use super::context::Context;
use super::times::second;
use super::{checks, respond};

/// The shell prompt.
pub const PROMPT: &str = "login:~$ ";
/// The scrollback limit. The oldest lines are dropped first.
const LINES_KEPT: usize = 2_000;
/// How many lines of long output to show from the start and from the end, where the warnings are.
const SHOWN: (usize, usize) = (980, 20);
/// The tab lays out the whole scrollback, so line length and total size are limited too.
const LETTERS_SHOWN: usize = 2_000;
const BYTES_KEPT: usize = 400_000;
const COMPLETIONS_SHOWN: usize = 100;
/// Explanations of jargon in the tools' output, for students looking for a hidden fault. The lines are short
/// enough for a phone, where the terminal doesn't wrap.
const TERMS: [(&str, &str); 6] = [
    (
        " STAT ",
        "(STAT is the process state:\n S is sleeping, which is normal.\n T is stopped.\n D is waiting for a disk or a driver.)",
    ),
    (
        ": Xid ",
        "(An Xid is a GPU driver error code.\n 48, 63 and 64 are GPU memory errors.\n 119 is a driver timeout.)",
    ),
    ("mariadbd", "(mariadbd is the database process.)"),
    (" nfs: ", "(NFS is a network file system.)"),
    (" nhc: ", "(nhc is the node health check,\n which runs once a minute.)"),
    (
        "DBD Agent queue",
        "(The DBD Agent queue holds records that\n slurmdbd hasn't accepted yet.\n It is normally empty.)",
    ),
];

const SLURM_SUGGESTIONS: &[&str] = &["sinfo", "squeue", "help", "sacct", "sdiag"];
const KUBERNETES_SUGGESTIONS: &[&str] =
    &["kubectl get pods", "help", "kubectl get nodes", "kubectl get events"];
const KUEUE_SUGGESTIONS: &[&str] =
    &["kubectl get workloads", "help", "kubectl get clusterqueues", "kubectl get pods"];
const POD_GROUP_SUGGESTIONS: &[&str] =
    &["kubectl get podgroups", "help", "kubectl get queues", "kubectl get pods"];

/// The size of the command history.
const ENTERED_KEPT: usize = 100;

/// A terminal on the login host.
#[derive(Clone, Debug, Default)]
pub struct Session {
    lines: VecDeque<String>,
    entered: Vec<Arc<str>>,
    /// The number of tab completions so far, and the latest completed line.
    completed: (u32, Arc<str>),
    /// The command line that is hanging, if any.
    hanging: Option<Arc<str>>,
    /// The time in seconds and the number of actions when the hanging line was last retried.
    tried: (i64, usize),
    changes: u32,
    /// The total size of `lines`.
    bytes: usize,
    /// The user that `--me` refers to.
    user: Option<Arc<str>>,
    live: Option<Arc<LiveCluster>>,
    /// The commands to suggest, as of the last call of [`Session::wait`]. `None` for Slurm.
    suggestions: Option<&'static [&'static str]>,
}

/// The contents of the Terminal tab.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TerminalView {
    /// Everything printed so far.
    pub transcript: String,
    /// The command history, oldest first.
    pub entered: Vec<Arc<str>>,
    /// When the counter changes, the input line should be replaced with this text.
    pub completed: (u32, Arc<str>),
    /// Whether the last command is still hanging, so that there is no prompt.
    pub is_waiting: bool,
    /// Commands to offer as buttons for the current scheduler, the most useful first.
    pub suggestions: &'static [&'static str],
}

impl Session {
    /// Sets the snapshot that the world came from, which provides job names and the time zone.
    pub fn set_snapshot(&mut self, live: Option<&Arc<LiveCluster>>) {
        self.live = live.cloned();
    }

    /// Runs a command line, and returns its requests for the control plane.
    pub fn enter(&mut self, world: &World, line: &str) -> Vec<Intent> {
        self.wait(world);
        if self.hanging.take().is_some() {
            self.print("^C");
        }
        self.print(&format!("{PROMPT}{line}"));
        let intents = self.answer(world, line);
        if !line.trim().is_empty() && self.entered.last().is_none_or(|last| **last != *line) {
            self.entered.push(line.into());
            let surplus = self.entered.len().saturating_sub(ENTERED_KEPT);
            self.entered.drain(..surplus);
        }
        intents
    }

    /// Shows the output of a check. Unlike a typed command, it submits nothing.
    pub fn show_check(&mut self, world: &World, check: Check) {
        let user = self.user.clone();
        self.enter(world, &checks::command(check, world));
        self.user = user;
        checks::epilogue(check, world).lines().for_each(|line| self.print(line));
    }

    fn answer(&mut self, world: &World, line: &str) -> Vec<Intent> {
        let context = Context::new(world, self.live.as_deref(), self.user.clone());
        let answer = respond(&context, line);
        if answer.hangs {
            self.hanging = Some(line.into());
            return Vec::new();
        }
        self.user = context.user.into_inner();
        if answer.clears_screen {
            self.lines.clear();
            self.bytes = 0;
        }
        let hidden = SHOWN.0..answer.text.lines().count().saturating_sub(SHOWN.1);
        for (place, line) in answer.text.lines().enumerate() {
            if !hidden.contains(&place) {
                self.print(line);
            } else if place == hidden.start {
                self.print(&format!(
                    "({} lines are not shown. Pipe the output to grep, tail or wc to process all of it.)",
                    hidden.len()
                ));
            }
        }
        if world.has_hidden_faults() {
            let terms = TERMS.iter().filter(|(word, _)| answer.text.contains(word));
            terms.flat_map(|(_, meaning)| meaning.lines()).for_each(|line| self.print(line));
        }
        answer.intents
    }

    /// Follows the world, once per frame: notices a change of scheduler, and prints the output of a hung command as soon as it
    /// finishes.
    pub fn wait(&mut self, world: &World) {
        let policy = world.policy();
        let dumped = self.live.as_ref().and_then(|live| live.queue_manager());
        let queue_manager = policy.discipline.queue_kind().or(dumped);
        let suggestions = match queue_manager {
            Some(Kind::Kueue) => Some(KUEUE_SUGGESTIONS),
            Some(_) => Some(POD_GROUP_SUGGESTIONS),
            None => policy.discipline.binds_pods().then_some(KUBERNETES_SUGGESTIONS),
        };
        if std::mem::replace(&mut self.suggestions, suggestions) != suggestions {
            self.changes += 1;
        }
        let state = (second(world.now()), world.interventions().len());
        let is_due = std::mem::replace(&mut self.tried, state) != state;
        if let Some(line) = self.hanging.take_if(|_| is_due)
            && !self.answer(world, &line).is_empty()
        {
            self.print("(The command was delayed, so its changes were not applied. Run it again.)");
        }
    }

    /// Completes a line as far as it is unambiguous, or else lists the candidates.
    pub fn complete(&mut self, world: &World, line: &str) {
        let possible = completions(&Context::new(world, self.live.as_deref(), None), line);
        let Some(first) = possible.first() else { return };
        let common = possible.iter().fold(first.as_str(), |common, other| shared(common, other));
        if common.len() > line.len() || possible.len() == 1 {
            let end = if possible.len() == 1 && !common.ends_with('=') { " " } else { "" };
            self.completed = (self.completed.0 + 1, format!("{common}{end}").into());
            self.changes += 1;
        } else {
            let last = |whole: &String| whole.rsplit(' ').next().unwrap_or_default().to_owned();
            self.print(&format!("{PROMPT}{line}"));
            self.print(&possible.iter().take(COMPLETIONS_SHOWN).map(last).collect::<Vec<_>>().join("  "));
            if possible.len() > COMPLETIONS_SHOWN {
                self.print(&format!("(and {} more)", possible.len() - COMPLETIONS_SHOWN));
            }
        }
    }

    /// A counter that increases with every change.
    pub const fn changes(&self) -> u32 {
        self.changes
    }

    /// The contents of the Terminal tab.
    pub fn view(&self) -> TerminalView {
        TerminalView {
            transcript: self.lines.iter().map(|line| format!("{line}\n")).collect(),
            entered: self.entered.clone(),
            completed: self.completed.clone(),
            is_waiting: self.hanging.is_some(),
            suggestions: self.suggestions.unwrap_or(SLURM_SUGGESTIONS),
        }
    }

    fn print(&mut self, line: &str) {
        let line = match line.char_indices().nth(LETTERS_SHOWN) {
            Some((end, _)) => format!("{} (truncated)", &line[..end]),
            None => line.to_owned(),
        };
        self.bytes += line.len();
        self.lines.push_back(line);
        while self.lines.len() > LINES_KEPT || self.bytes > BYTES_KEPT {
            self.bytes -= self.lines.pop_front().map_or(self.bytes, |line| line.len());
        }
        self.changes += 1;
    }
}

/// Explains the jargon in some output, as one paragraph. It is empty if there is none.
pub fn explain_terms(output: &str) -> String {
    let terms = TERMS.iter().filter(|(word, _)| output.contains(word));
    terms.map(|(_, meaning)| meaning.trim_matches(['(', ')']).replace('\n', "")).collect::<Vec<_>>().join(" ")
}

/// The longest common prefix.
fn shared<'a>(one: &'a str, other: &str) -> &'a str {
    let alike = one.char_indices().zip(other.chars()).find(|((_, a), b)| a != b);
    let end = alike.map_or(one.len().min(other.len()), |((at, _), _)| at);
    one.get(..end).unwrap_or(one)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use switchyard_actions::testing::{job, world};
    use switchyard_sim::Command;

    use super::*;

    #[test]
    fn a_hanging_command_finishes_when_the_database_thaws_or_is_interrupted() {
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
    fn suggestions_and_help_follow_the_scheduler() {
        let mut world = world(2, vec![job(7, "a", 1, 600, 1)], 30);
        let mut session = Session::default();
        for (policy, first) in [("kubernetes", "kubectl get "), ("easy-machine", "sinfo")] {
            world.apply(Command::SetPolicy(policy.into())).unwrap();
            switchyard_actions::testing::pass(&mut world, 5);
            let changes = session.changes();
            session.wait(&world);
            assert!(session.changes() > changes, "the tab must be redrawn");
            let said = |line| crate::answer(&world, line).text;
            assert!(session.view().suggestions[0].starts_with(first) && said("help").starts_with(first));
            assert_eq!(said("help").lines().count(), crate::help::TOOLS.len());
            for line in session.view().suggestions.iter().filter(|line| **line != "help") {
                assert_eq!(line.starts_with("kubectl"), policy == "kubernetes");
                assert!(said(line).lines().count() > 1 && !said(line).contains("support"), "{line}");
            }
        }
    }

    #[test]
    fn commands_are_echoed_and_tab_completes_the_common_prefix() {
        let world = world(2, vec![job(7, "a", 1, 600, 1)], 30);
        let mut session = Session::default();
        assert_eq!(session.enter(&world, "scontrol ping"), []);
        assert!(session.view().transcript.starts_with("login:~$ scontrol ping\nSlurmctld(primary) at "));
        session.complete(&world, "scontrol sh");
        assert_eq!(&*session.view().completed.1, "scontrol show ");
        session.complete(&world, "scontrol show node ");
        assert_eq!(session.view().completed, (2, "scontrol show node n".into()));
        session.complete(&world, "scontrol show node n");
        assert!(session.view().transcript.ends_with("login:~$ scontrol show node n\nn1  n2\n"));
        session.enter(&world, "scontrol ping");
        assert_eq!(session.view().entered.len(), 1, "the same line is remembered once");
        (0..700).for_each(|_| drop(session.enter(&world, "sinfo")));
        assert_eq!(session.view().transcript.lines().count(), LINES_KEPT);
    }
}
