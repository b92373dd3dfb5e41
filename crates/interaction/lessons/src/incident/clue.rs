//! A pinned line, and the part of the cluster that it is about.

use switchyard_actions::thing::{SLOTS_PER_NODE, Thing};
use switchyard_actions::words::thing_name;
use switchyard_model::JobId;
use switchyard_sim::World;

use super::output::{Card, host_and_program};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClueKind {
    /// Pinned by the student. After the answer, these are the pins that aren't key clues.
    Pinned,
    Found,
    /// A key clue that the student didn't pin, which is added after the answer.
    Missed,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Clue {
    /// The card's ID, and the line's index in it.
    pub card: usize,
    pub line: usize,
    pub kind: ClueKind,
    /// The part that the clue is about. `None` stands for the whole cluster.
    pub thing: Option<Thing>,
    pub title: String,
    /// Where and when the line was printed.
    pub source: String,
    /// What the line's jargon means. May be empty.
    pub note: String,
}

impl Clue {
    pub(super) fn new(world: &World, card: &Card, index: usize, kind: ClueKind) -> Self {
        let line = &card.lines[index];
        let thing = subject(world, &card.command, &line.text);
        let title = match (thing, number_after(&line.text, "): ", 10)) {
            _ if card.hangs => format!("{} hangs", host_and_program(&card.command).1),
            (Some(Thing::Slot(_, gpu)), Some(code)) if line.text.contains("Xid") => {
                format!("GPU {gpu} reported Xid {code}")
            }
            _ => without_padding(&line.text),
        };
        let source = match line.times[0].as_str() {
            "" => card.title().to_owned(),
            time => format!("{}, at {time}", name_of(world, thing)),
        };
        // A table's heading may have the term that explains its rows.
        let heading = if card.is_table { &card.lines[0].printed } else { "" };
        let note = switchyard_terminal::explain_terms(&format!("{heading}\n{}", line.printed));
        Clue { card: card.id, line: index, kind, thing, title, source, note }
    }
}

/// A line without the spaces, bars and dots that align it.
fn without_padding(line: &str) -> String {
    let words = line.split([' ', '|']).flat_map(|word| word.split("..")).filter(|word| !word.is_empty());
    let text = words.map(|word| word.trim_start_matches('.')).collect::<Vec<_>>().join(" ");
    if text.is_empty() { line.to_owned() } else { text }
}

/// The name that an operator would use for `thing`.
pub(super) fn name_of(world: &World, thing: Option<Thing>) -> String {
    match thing {
        None => "Whole cluster".to_owned(),
        Some(Thing::Replica(_)) => "Controller".to_owned(),
        Some(Thing::Accounting) => "slurmdbd and its database".to_owned(),
        Some(thing) => thing_name(world, thing),
    }
}

pub(super) fn controller(world: &World) -> Option<Thing> {
    Some(Thing::Replica(world.leader()?.0.id()))
}

/// The part that a line names, or else its node, or else whatever answered the command.
fn subject(world: &World, command: &str, line: &str) -> Option<Thing> {
    let node_in = |text: &str| {
        let mut words = text.split(|c: char| !c.is_ascii_alphanumeric());
        words
            .find_map(|word| world.fleet().nodes().iter().find(|node| *node.name == *word))
            .map(|node| node.id)
    };
    if let Some(node) = node_in(line).or_else(|| node_in(command)) {
        return Some(gpu_in(command, line).map_or(Thing::Node(node), |gpu| Thing::Slot(node, gpu)));
    }
    let job =
        ["slurm-", "squeue -j ", "show job "].iter().find_map(|prefix| number_after(command, prefix, 10));
    match host_and_program(command) {
        _ if let Some(job) = job => Some(Thing::Job(JobId(job.into()))),
        _ if ["storage", "/var/spool"].iter().any(|word| line.contains(word)) => Some(Thing::Storage),
        (_, "df") => Some(Thing::Storage),
        (Some("dbd"), _) | (_, "sacct" | "sacctmgr" | "sreport") => Some(Thing::Accounting),
        (Some("ctl"), _) | (_, "sdiag" | "scontrol" | "sbatch" | "srun") => controller(world),
        (_, "squeue" | "sprio") => Some(Thing::Signal),
        _ => None,
    }
}

fn gpu_in(command: &str, line: &str) -> Option<u8> {
    // PCI buses are numbered from 1.
    let by_bus = number_after(line, "PCI:0000:", 16).and_then(|bus| bus.checked_sub(1));
    let by_name = ["GPU ", "GPU", "gpu"].iter().find_map(|prefix| number_after(line, prefix, 10));
    let first_column = line.split(',').next().and_then(|cell| cell.rsplit(' ').next()?.parse().ok());
    let by_row = first_column.filter(|_| command.contains("--query-gpu=index"));
    let by_option = number_after(command, " -i ", 10).filter(|_| command.contains("nvidia-smi"));
    // `nvidia-smi -q` starts each GPU with its address, as in "GPU 00000000:06:00.0".
    let by_address = number_after(line, "00000000:", 16).and_then(|bus| bus.checked_sub(1));
    let gpu = by_bus.or(by_address).or(by_name).or(by_row).or(by_option)?;
    (gpu < SLOTS_PER_NODE as u32).then_some(gpu as u8)
}

fn number_after(text: &str, prefix: &str, radix: u32) -> Option<u32> {
    let number =
        |rest: &str| u32::from_str_radix(rest.split(|c: char| !c.is_digit(radix)).next()?, radix).ok();
    text.split(prefix).skip(1).find_map(number)
}
