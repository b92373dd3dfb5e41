//! The fields of a catalog entry: target, effect, evidence and wording.

use std::ops::Range;

use switchyard_fabric::Health;

use super::{Fault, Phase, Silence};
use crate::command::Command;
use crate::command_error::CommandError;
use crate::operations::GpuReading;
use crate::world::World;

/// Everything about one kind of fault.
///
/// Text can contain placeholders: `{name}`, `{about}`, `{target}` ("n03"), `{fault}` ("hung driver (n03)") and `{gpu}` (its
/// number). A caption can also contain `{backlog}`, the accounting records that are waiting to be written.
#[derive(Debug)]
pub struct FaultEntry {
    /// Its name in files and in the terminal.
    pub word: &'static str,
    /// Its name in a sentence.
    pub name: &'static str,
    /// What it does, in a sentence or two.
    pub about: &'static str,
    /// Whether the cluster reports it. A silent fault has to be found from its evidence.
    pub announced: bool,

    /// Whether its effect on jobs is an assumption, without a measurement or vendor document behind it.
    pub assumed: bool,

    /// What kind of target it has.
    pub scope: Scope,
    /// Where it is shown if its scope is the cluster or an account.
    pub component: Component,

    /// How it silences the hosts of its target, if it does.
    pub(super) silences: Option<Silence>,
    /// The health that a hardware fault gives its part.
    pub health: Option<Health>,
    /// Which jobs on its node it affects. A fault of a GPU or a job affects only the job there.
    pub(crate) affects: Jobs,
    /// The speed of the affected jobs, in thousandths of normal.
    pub(crate) speed: u32,
    /// If set, the affected jobs fail, and this is the last line of their output.
    pub job_error: Option<&'static str>,
    /// Seconds until slurmdbd's queries hang. The scheduler slows down with them.
    pub(crate) stalls_accounting_after: Option<u64>,
    /// Whether scheduling passes become rare at once.
    pub(crate) slows_scheduler: bool,
    /// Whether it ends when its node loses power.
    pub(crate) ends_with_power: bool,
    /// Anything else that happens when it begins or ends. Only a fault with its own commands may refuse.
    pub(crate) effect: fn(&mut World, &Fault, Phase) -> Result<(), CommandError>,

    /// Whether it is in effect now.
    pub(crate) is_active: fn(&World, &Fault) -> bool,
    /// How it changes what the driver reports for its GPU.
    pub(crate) gpu_reading: fn(&mut GpuReading),
    /// The GPU utilization of the affected jobs, in percent. `None` means that no process is using the GPU.
    pub(crate) utilization: Option<Range<u32>>,
    /// The load average that it causes on a host.
    pub load: Option<(Component, u32)>,
    /// What it writes to the system logs.
    pub logs: &'static [LogLine],

    /// How it is started.
    pub begin: Action,
    /// How it is repaired.
    pub end: Action,
    /// Whether the context menu of its target offers it.
    pub in_menu: bool,
    /// The title and body of the caption after it begins. Without one, the page describes what happens next.
    pub caption: Option<[&'static str; 2]>,
}

impl FaultEntry {
    /// The defaults for a fault that is started with `inject`.
    pub(super) const INJECTED: FaultEntry = FaultEntry {
        word: "",
        name: "",
        about: "",
        announced: false,
        assumed: false,
        silences: None,
        health: None,
        scope: Scope::Cluster,
        component: Component::Controller,
        affects: Jobs::None,
        speed: 1_000,
        job_error: None,
        stalls_accounting_after: None,
        slows_scheduler: false,
        ends_with_power: false,
        effect: |_, _, _| Ok(()),
        is_active: |world, fault| world.all_faults().has(fault),
        gpu_reading: |_| {},
        utilization: Some(NORMAL_UTILIZATION),
        load: None,
        logs: &[],
        begin: inject("{name}", did!("injected a fault: {fault}.")),
        end: repair("Repair {name}", did!("repaired a fault: {fault}.")),
        in_menu: true,
        caption: Some(["{fault}.", "{about}"]),
    };

    /// The defaults for a fault that has its own commands.
    pub(super) const COMMAND: FaultEntry = FaultEntry { announced: true, caption: None, ..Self::INJECTED };

    /// The defaults for a fault of a hardware part. Menus find these through [`FaultKind::for_part`](super::FaultKind::for_part).
    pub(super) const HARDWARE: FaultEntry = FaultEntry {
        announced: true,
        component: Component::Node,
        effect: |world, fault, _| world.update_part(fault),
        is_active: |world, fault| world.active_twin(fault).is_some(),
        in_menu: false,
        ..Self::INJECTED
    };

    /// How the fault is started or repaired.
    pub const fn action(&self, phase: Phase) -> &Action {
        match phase {
            Phase::Begin => &self.begin,
            Phase::End => &self.end,
        }
    }
}

/// The GPU utilization of a healthy job, in percent.
pub(crate) const NORMAL_UTILIZATION: Range<u32> = 91..101;

/// The kind of target that a fault has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Scope {
    /// A shared service or the whole cluster. The fault takes no target.
    Cluster,
    /// An account.
    Account,
    /// A node.
    Node,
    /// A node, or all of them if none is named.
    AnyNodes,
    /// One GPU of a node.
    Gpu,
    /// A job.
    Job,
    /// A replica of the control plane.
    Replica,
    /// A replica or a node.
    Host,
    /// A rack.
    Rack,
    /// A power feed.
    Feed,
    /// One NVSwitch of a node, or of its NVL72 rack.
    NvSwitch,
    /// One NIC of a node.
    Nic,
    /// A leaf switch of the compute fabric.
    Leaf,
    /// A spine switch of the compute fabric.
    Spine,
}

impl Scope {
    /// Describes the target that a fault of this scope requires.
    pub const fn needs(self) -> &'static str {
        match self {
            Scope::Cluster => "no target",
            Scope::Account => "an account",
            Scope::Node => "a node",
            Scope::AnyNodes => "an optional node (all nodes by default)",
            Scope::Gpu => "a node and a GPU",
            Scope::Job => "a job",
            Scope::Replica => "a replica",
            Scope::Host => "a replica or a node",
            Scope::Rack => "a rack",
            Scope::Feed => "a power feed",
            Scope::NvSwitch => "a node and an NVSwitch",
            Scope::Nic => "a node and a NIC",
            Scope::Leaf => "a leaf switch",
            Scope::Spine => "a spine switch",
        }
    }
}

/// A part of the cluster where a fault is located or leaves evidence.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Component {
    /// The controller's host.
    Controller,
    /// The host of the accounting daemon and its database.
    Database,
    /// The shared file system.
    Storage,
    /// The fault's node, or every node if it names none.
    Node,
}

/// Which of the jobs on a node a fault affects.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Jobs {
    None,
    UsingGpus,
    MultiNode,
}

/// Starting or repairing a fault.
#[derive(Debug)]
pub struct Action {
    /// The text of its button.
    pub label: &'static str,
    /// Its sentence in the event log.
    pub sentence: &'static str,
    /// The sentence without its subject, such as "killed node {target}."
    pub predicate: &'static str,
    /// The command for a target, if there is one.
    pub(super) command: fn(&Fault) -> Option<Command>,
}

/// An action's sentence and its predicate.
pub(super) type Wording = (&'static str, &'static str);

macro_rules! did {
    ($predicate:literal) => {
        (concat!("You ", $predicate), $predicate)
    };
}
pub(super) use did;

/// The command for a target, as in `on!(Node(id) => CrashNode(id))`.
macro_rules! on {
    ($target:ident $fields:tt => $($command:tt)*) => {
        |fault| if let Target::$target $fields = fault.target { Some(Command::$($command)*) } else { None }
    };
}
pub(super) use on;

/// Starts a fault with `inject`.
pub(super) const fn inject(label: &'static str, wording: Wording) -> Action {
    action(label, wording, |fault| Some(Command::Inject(fault.clone())))
}

/// Ends a fault with `repair`.
pub(super) const fn repair(label: &'static str, wording: Wording) -> Action {
    action(label, wording, |fault| Some(Command::Repair(fault.clone())))
}

pub(super) const fn action(
    label: &'static str,
    (sentence, predicate): Wording,
    command: fn(&Fault) -> Option<Command>,
) -> Action {
    Action { label, sentence, predicate, command }
}

/// A line that a fault writes to a host's journal.
#[derive(Debug)]
pub struct LogLine {
    /// The host that logs it.
    pub host: Component,
    /// The systemd unit, or `kernel`.
    pub unit: &'static str,
    /// When it is logged.
    pub when: When,
    /// The message. `{xid}` stands for the prefix of an Xid error on the fault's GPU, `{sxid}` for that of an error on its
    /// NVSwitch, and `{number}` for the number of its GPU, NVSwitch or NIC. `{link}` is a GPU's first NVLink to
    /// that NVSwitch.
    pub text: &'static str,
    /// The message where the node has no NVSwitch driver, if it differs. That is so on Blackwell and in NVLink racks.
    without_switch_driver: Option<&'static str>,
}

impl LogLine {
    pub(super) const fn or_without_switch_driver(self, text: &'static str) -> LogLine {
        LogLine { without_switch_driver: Some(text), ..self }
    }

    /// The same as [`LogLine::text_for`], on this hardware.
    pub(crate) fn text_on(&self, hardware: &switchyard_fabric::HardwareSpec, number: u32) -> String {
        let has_no_driver = hardware.gpu.is_blackwell() || hardware.interconnect.nodes > 1;
        let text = self.without_switch_driver.filter(|_| has_no_driver).unwrap_or(self.text);
        let link: u32 = hardware.interconnect.links_per_switch.iter().take(number as usize).sum();
        LogLine { text, ..*self }.text_for(number).replace("{link}", &format!("{link:02}"))
    }

    /// The message for the GPU, NVSwitch or NIC with this number.
    pub fn text_for(&self, number: u32) -> String {
        self.text
            .replace("{xid}", &format!("NVRM: Xid (PCI:0000:{:02x}:00):", number + 1))
            .replace(
                "{sxid}",
                &format!("nvidia-nvswitch{number}: SXid (PCI:0000:{:02x}:00.0):", number + 0x80),
            )
            .replace("{number}", &number.to_string())
    }
}

pub(super) const fn log(host: Component, unit: &'static str, when: When, text: &'static str) -> LogLine {
    LogLine { host, unit, when, text, without_switch_driver: None }
}

/// When a line is logged.
#[derive(Clone, Copy, Debug)]
pub enum When {
    /// When the fault begins.
    Once,
    /// After the first number of seconds, and then at intervals of the second.
    Repeated(i64, i64),
    /// At the start of every minute.
    EveryMinute,
    /// When the fault begins, on the nodes where it aborts a job.
    OnAbort,
}

impl When {
    /// The seconds at which the line is logged for a fault that lasts from `since` to `until`, latest first.
    pub fn times(self, since: i64, until: i64) -> impl Iterator<Item = i64> {
        let (first, interval) = match self {
            When::Once | When::OnAbort => (since, i64::MAX),
            When::Repeated(delay, interval) => (since + delay, interval),
            When::EveryMinute => (since + 60 - since % 60, 60),
        };
        (0..=(until - first).div_euclid(interval)).rev().map(move |count| first + count * interval)
    }
}
