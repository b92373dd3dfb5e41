//! Describes the selected object: its state, its details, and the actions that apply to it.

mod caption;
mod control;
mod job;
pub mod limit;
mod machine;
mod model_replica;
pub(crate) mod part;
pub mod priority;
mod service;
pub(crate) mod speed;
#[cfg(test)]
mod tests;
pub(crate) mod wire;

use switchyard_actions::accounts::Accounts;
use switchyard_actions::commands::describe_command;
use switchyard_actions::fault_display;
use switchyard_actions::mark::Mark;
use switchyard_actions::resolve::has_power;
use switchyard_actions::thing::Thing;
use switchyard_actions::words::{listed, thing_name};
pub(crate) use switchyard_cluster3d::queries::job_of;
use switchyard_controls::intent::Intent;
use switchyard_controls::keymap::key_for;
use switchyard_fabric::Part;
use switchyard_lessons::incident;
use switchyard_model::NodeId;
use switchyard_sim::faults::Fault;
use switchyard_sim::{Command, World};

pub use self::caption::{DETAIL_CHARS, HEADLINE_CHARS};

/// How a chip looks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// A normal state.
    Plain,
    /// Unknown or late.
    Warn,
    /// Faulty.
    Bad,
    Leader,
}

/// A short status badge.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Chip {
    pub words: String,
    /// The badge's style.
    pub tone: Tone,
    pub mark: Option<Mark>,
    /// Whether it says that nothing is wrong, so that a fault replaces it.
    is_all_clear: bool,
}

/// A labeled value in the inspector.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fact {
    pub label: &'static str,
    /// Its value, with unit.
    pub value: String,
    /// The object that the value links to.
    pub link: Option<Thing>,
    /// A definition, if the label needs one.
    pub about: Option<String>,
}

/// An action button.
#[derive(Clone, Debug, PartialEq)]
pub struct Act {
    pub intent: Intent,
    /// The button label.
    pub words: String,
    /// The keyboard shortcut's label.
    pub key: Option<String>,
}

/// A bar chart of free GPUs or CPUs per node, compared with what a job needs per node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FreeBars {
    /// Free GPUs or CPUs on each node.
    pub free: Vec<u32>,
    /// What is needed on one node.
    pub need: u32,
    /// What the bars show, in words.
    pub about: String,
    /// Names of the first and the last node.
    pub ends: (String, String),
}

/// What the inspector shows.
#[derive(Clone, Debug, PartialEq)]
pub struct InspectorView {
    pub thing: Thing,
    /// The object's name.
    pub title: String,
    /// The account's color index, for a swatch.
    pub account: Option<u8>,
    /// Names the other selected objects, which actions also apply to.
    pub with: Option<String>,
    /// The object's status badges.
    pub chips: Vec<Chip>,
    /// The caption's headline: one sentence of at most [`HEADLINE_CHARS`] characters that names the thing.
    pub headline: String,
    /// The caption's supporting line, of at most [`DETAIL_CHARS`] characters.
    pub detail: String,
    /// Further explanation for the full inspector; may be empty.
    pub evidence: String,
    /// Free GPUs or CPUs per node, for a pending job.
    pub bars: Option<FreeBars>,
    /// The time limit of a pending or running job.
    pub limit: Option<limit::LimitView>,
    /// The priority of a pending job.
    pub priority: Option<priority::PriorityView>,
    pub facts: Vec<Fact>,
    /// The available actions.
    pub acts: Vec<Act>,
    /// The action that repairs what a stuck job is waiting for.
    pub repair: Option<Act>,
    /// The node that shows the thing when it is opened.
    pub opens: Option<NodeId>,
}

impl InspectorView {
    /// Describes an object, or returns `None` if it doesn't exist.
    pub fn of(world: &World, accounts: &Accounts, thing: Thing) -> Option<Self> {
        let mut view = match thing {
            Thing::Job(job) => job::view(world, accounts, job),
            Thing::Node(node) => machine::node(world, accounts, node),
            Thing::Slot(node, slot) => machine::slot(world, accounts, node, slot),
            Thing::Rack(rack) => machine::rack(world, rack),
            Thing::Leaf(rack) => machine::leaf(world, rack),
            Thing::Spine(number) => Some(machine::spine(world, number)),
            Thing::Replica(replica) => control::replica(world, replica),
            Thing::Wire(wire) => wire::view(world, wire),
            Thing::Signal => Some(control::signal(world)),
            Thing::Storage => Some(service::storage(world)),
            Thing::Accounting => Some(service::accounting(world)),
            Thing::Part(Part::Gpu(node, gpu)) => machine::slot(world, accounts, node, gpu as u8),
            Thing::Part(part) => part::view(world, part),
            Thing::Mig(node, unit) => part::instance(world, accounts, node, unit),
        }?;
        if let Thing::Job(job) = thing {
            speed::complete(world, job, &mut view);
        }
        let own = if let Thing::Slot(node, _) = thing { Thing::Node(node) } else { thing };
        // An injected fault takes over the caption, unless there is something more urgent to report.
        let has_ended = matches!(thing, Thing::Job(_)) && view.limit.is_none();
        let looks_normal = !has_ended && view.chips.iter().all(|chip| chip.tone == Tone::Plain);
        for fault in world
            .visible_faults()
            .active()
            .iter()
            .map(|outage| &outage.fault)
            .filter(|fault| is_on(fault, own))
        {
            // A part explains its own fault.
            if fault.part().is_some() && own != thing {
                continue;
            }
            view.chips.retain(|chip| !chip.is_all_clear);
            view.chip(fault.kind.entry().name, Tone::Bad, Some(Mark::Cross));
            if let Some(part) = fault.part().map(Thing::of_part) {
                view.link("Faulty part", thing_name(world, part), part);
            }
            if looks_normal && own == thing {
                let what = if fault.kind.entry().announced { "a fault" } else { "a silent fault" };
                view.say(format!("has {what}: {}", fault.kind.entry().name));
                view.detail = fault.kind.about().to_owned();
                view.evidence.clear();
            } else {
                view.evidence = fault.kind.about().to_owned();
            }
            view.acts.push(command_act(world, Command::Repair(fault.clone())));
        }
        if world.has_hidden_faults() {
            // The checks matter more than the facts.
            view.facts.truncate(2);
            view.repair = None;
            let tools = incident::tools::of_thing(world, thing).into_iter();
            (view.acts, view.limit) = (tools.map(|tool| act(tool.intent(), &tool.name)).collect(), None);
        }
        view.fit_caption();
        Some(view)
    }

    /// Describes the most recently selected object and lists the others.
    pub fn of_selection(world: &World, accounts: &Accounts, selection: &[Thing]) -> Option<Self> {
        let (last, others) = selection.split_last()?;
        let mut view = Self::of(world, accounts, *last)?;
        if !others.is_empty() {
            let others: Vec<String> = others.iter().map(|thing| thing_name(world, *thing)).collect();
            view.with =
                Some(format!("Also selected: {}. Kill (X) and Isolate (P) apply to all.", listed(&others)));
        }
        Some(view)
    }

    fn new(world: &World, thing: Thing) -> Self {
        InspectorView {
            thing,
            title: thing_name(world, thing),
            account: None,
            with: None,
            chips: Vec::new(),
            headline: String::new(),
            detail: String::new(),
            evidence: String::new(),
            bars: None,
            limit: limit::LimitView::of(world, thing),
            priority: priority::PriorityView::of(world, thing),
            facts: Vec::new(),
            acts: vec![act(Intent::Frame, "Zoom in")],
            opens: thing.node(),
            repair: None,
        }
    }

    fn chip(&mut self, words: impl Into<String>, tone: Tone, mark: Option<Mark>) {
        self.chips.push(Chip { words: words.into(), tone, mark, is_all_clear: false });
    }

    fn up_chip(&mut self) {
        self.chips.push(Chip { words: "up".to_owned(), tone: Tone::Plain, mark: None, is_all_clear: true });
    }

    fn fact(&mut self, label: &'static str, value: impl Into<String>) {
        self.facts.push(Fact { label, value: value.into(), link: None, about: None });
    }

    /// Adds a definition to the most recently added fact.
    fn about(&mut self, about: impl Into<String>) {
        if let Some(fact) = self.facts.last_mut() {
            fact.about = Some(about.into());
        }
    }

    fn link(&mut self, label: &'static str, value: impl Into<String>, thing: Thing) {
        self.facts.push(Fact { label, value: value.into(), link: Some(thing), about: None });
    }

    /// Kill or restart, and isolate or heal.
    fn add_host_actions(&mut self, world: &World, is_cut: bool) {
        let power = if has_power(world, self.thing) { "Kill" } else { "Repair" };
        self.acts.push(act(Intent::KillOrRestartSelected, power));
        self.acts.push(act(Intent::CutSelected, "Isolate"));
        if is_cut {
            self.acts.push(act(Intent::Heal, "Repair network"));
        }
    }
}

/// Whether the fault affects `thing`. The fault of a part is also its node's.
fn is_on(fault: &Fault, thing: Thing) -> bool {
    match fault.part() {
        Some(part) => Thing::Part(part).node().map(Thing::Node) == Some(thing),
        None => fault_display::thing_of(fault) == Some(thing),
    }
}

/// A button for a command, with the label from `describe_command`.
pub(crate) fn command_act(world: &World, command: Command) -> Act {
    let label = describe_command(world.fleet(), world.names(), &command).label;
    act(Intent::Do(command), &label)
}

pub(crate) fn act(intent: Intent, words: &str) -> Act {
    Act { key: key_for(&intent), intent, words: words.to_owned() }
}
