//! Formats a node as Slurm does (`node_state_string` in `src/common/slurm_protocol_defs.c`).

use switchyard_model::{GpuSet, Node, Resources};
use switchyard_sim::{Event, NodeState, World};

use super::context::Context;
use super::hostlist::number_ranges;
use super::job::{features, tres};
use super::table::Cell;
use super::times::second;

/// A node's capacity, minus the GPUs that the controller knows are broken.
pub(super) fn sound(world: &World, node: &Node) -> Resources {
    let broken = world.cluster_state().gpu_faults(node.id).all().len();
    Resources { gpus: node.capacity.gpus.saturating_sub(broken), ..node.capacity }
}

/// Formats GPUs as a GRES string, such as `gpu:a100:2(IDX:0-1)`.
pub(super) fn gres(node: &Node, count: u32, slots: Option<GpuSet>) -> Cell {
    let model = node.gpu_model.as_ref().map(|model| format!("{model}:")).unwrap_or_default();
    Cell::or_null(&match slots.map(|set| number_ranges(&set.slots().collect::<Vec<_>>())) {
        _ if node.capacity.gpus == 0 => String::new(),
        Some(slots) => format!("gpu:{model}{count}(IDX:{})", if slots.is_empty() { "N/A" } else { &slots }),
        None => format!("gpu:{model}{count}"),
    })
}

/// A node's base state, in Slurm's numeric order, which `sinfo` sorts by.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Base {
    Unknown,
    Down,
    Idle,
    Allocated,
    Mixed,
}

pub(super) struct NodeRow<'a> {
    pub(super) node: &'a Node,
    pub(super) used: Resources,
    pub(super) silent: bool,
    base: Base,
    drained: bool,
    reserved: bool,
    maintenance: bool,
    gpus: GpuSet,
    /// Why the node is out of service, and the user who set that reason.
    reason: Option<(&'a str, &'a str)>,
    since: Option<i64>,
}

impl<'a> NodeRow<'a> {
    /// All nodes, by number.
    pub(super) fn all(world: &'a World) -> Vec<Self> {
        let state = world.cluster_state();
        // The pods of a partly scheduled job aren't running yet, but no other job can have what they hold.
        let mut held: Vec<Option<(Resources, GpuSet)>> = vec![None; state.nodes().len()];
        for pod in state.half_started().flat_map(|(_, pods)| pods) {
            let Some(on_node) = held.get_mut(pod.share.node.index()) else { continue };
            let (resources, gpus) = on_node.unwrap_or_default();
            *on_node = Some((resources.plus(&pod.share.resources()), gpus.union(pod.share.gpus)));
        }
        let mut rows = Vec::new();
        for ((node, record), held) in world.fleet().nodes().iter().zip(state.nodes()).zip(held) {
            let (held_resources, held_gpus) = held.unwrap_or_default();
            let (used, noted) = (record.used().plus(&held_resources), state.node_reason(node.id));
            let set_down = noted.is_some_and(|noted| noted.down);
            let base = match record.state {
                _ if set_down => Base::Down,
                NodeState::Down => Base::Down,
                NodeState::Joining => Base::Unknown,
                _ if record.is_idle() && held.is_none() => Base::Idle,
                // Only CPUs decide this, even if all GPUs are allocated.
                _ if used.cpus < node.capacity.cpus => Base::Mixed,
                _ => Base::Allocated,
            };
            // A snapshot doesn't record who set a reason, or when.
            let initial = world.environment().initial.as_ref();
            let since = noted
                .map(|noted| noted.since)
                .filter(|since| initial.is_none_or(|initial| *since > initial.at));
            // A real site's health check drains a node that has no usable GPU.
            let has_lost_gpus = node.capacity.gpus > 0 && sound(world, node).gpus == 0 && base != Base::Down;
            let reason = match noted.filter(|noted| !noted.text.is_empty()) {
                Some(noted) => Some((&*noted.text, if since.is_some() { "root" } else { "Unknown" })),
                None if has_lost_gpus => Some(("No usable GPUs", "root")),
                None => (record.state == NodeState::Down).then_some(("Not responding", "slurm")),
            };
            let (silent, drained) =
                (record.state != NodeState::Up, record.drained && !set_down || has_lost_gpus);
            let since = since.map(second);
            rows.push(NodeRow {
                node,
                used,
                silent,
                base,
                drained,
                reserved: false,
                maintenance: false,
                gpus: held_gpus,
                reason,
                since,
            });
        }
        for record in world.events() {
            if let Event::NodeDown(node) = record.event
                && let Some(row) =
                    rows.get_mut(node.index()).filter(|row| matches!(row.reason, Some((_, "slurm"))))
            {
                row.since = Some(second(record.at));
            }
        }
        for (row, agent) in rows.iter_mut().zip(world.agents()) {
            row.gpus = agent.running().fold(row.gpus, |all, part| all.union(part.share.gpus));
        }
        for kept in
            world.site().reservations.iter().filter(|kept| (kept.start..kept.end).contains(&world.now()))
        {
            for node in &kept.nodes {
                let Some(row) = rows.get_mut(node.index()) else { continue };
                row.reserved = true;
                row.maintenance |= kept.users.is_empty() && kept.accounts.is_empty();
            }
        }
        rows
    }

    pub(super) const fn is_busy(&self) -> bool {
        matches!(self.base, Base::Allocated | Base::Mixed)
    }

    pub(super) fn is_out(&self) -> bool {
        self.drained || self.base == Base::Down
    }

    /// Whether the node matches `sinfo -t WORD`, or `None` if the word isn't a valid state.
    pub(super) fn is(&self, word: &str) -> Option<bool> {
        Some(match &*word.to_ascii_lowercase() {
            "all" => true,
            "idle" => self.base == Base::Idle,
            "alloc" | "allocated" => self.is_busy(),
            "mix" | "mixed" => self.base == Base::Mixed && !self.drained,
            "down" => self.base == Base::Down,
            "unk" | "unknown" => self.base == Base::Unknown,
            "drain" => self.drained,
            "drained" => self.drained && !self.is_busy(),
            "drng" | "draining" => self.drained && self.is_busy(),
            "no_respond" => self.silent,
            "resv" | "reserved" => self.reserved,
            "maint" => self.maintenance,
            "fail" | "comp" | "completing" | "future" | "planned" | "power_down" | "powered_down" => false,
            _ => return None,
        })
    }

    const fn base_words(&self) -> [&'static str; 2] {
        match self.base {
            Base::Unknown => ["unk", "unknown"],
            Base::Down => ["down", "down"],
            Base::Idle => ["idle", "idle"],
            Base::Allocated => ["alloc", "allocated"],
            Base::Mixed => ["mix", "mixed"],
        }
    }

    fn state(&self, long: bool) -> Cell {
        let (words, base) = match self.base {
            _ if self.drained && self.is_busy() => (["drng", "draining"], Base::Allocated),
            base if self.drained => (["drain", "drained"], base),
            Base::Idle if self.maintenance => (["maint"; 2], Base::Idle),
            Base::Idle if self.reserved && !self.silent => (["resv", "reserved"], Base::Idle),
            base => (self.base_words(), base),
        };
        let mark = match (self.maintenance && words[0] != "maint", self.silent) {
            (true, _) => "$",
            (_, true) => "*",
            _ => "",
        };
        let flags = [self.maintenance, self.silent, self.drained, self.reserved];
        let rank = flags.iter().fold(0, |rank, flag| rank * 2 + i64::from(*flag)) * 8 + base as i64;
        Cell { rank, text: format!("{}{mark}", words[usize::from(long)]) }
    }

    /// A field by its name in `sinfo -O` or `scontrol show node`.
    pub(super) fn value(&self, context: &Context<'_>, field: &str) -> Option<Cell> {
        let all = &self.node.capacity;
        Some(match field {
            "NodeHost" | "NodeAddr" => Cell::text(&self.node.name),
            "CPUs" => Cell::number(all.cpus.into()),
            "CPUAlloc" => Cell::number(self.used.cpus.into()),
            "Memory" => Cell::number(all.memory_mib as i64),
            "AllocMem" => Cell::number(self.used.memory_mib as i64),
            "Features" | "features_act" => features(self.node.features.iter(), ","),
            "Gres" => gres(self.node, all.gpus, None),
            "GresUsed" => gres(self.node, self.used.gpus, Some(self.gpus)),
            "GresDrain" => {
                let broken = context.world.cluster_state().gpu_faults(self.node.id).all();
                (!broken.is_empty()).then(|| gres(self.node, broken.len(), Some(broken)))?
            }
            "CfgTRES" => Cell::text(&tres(all, 0)),
            "AllocTRES" => Cell::text(&tres(&self.used, 0)),
            "StateCompact" | "StateLong" => self.state(field == "StateLong"),
            "StateComplete" => {
                let flags = [
                    (self.drained, "+drain"),
                    (self.maintenance, "+maintenance"),
                    (self.reserved, "+reserved"),
                    (self.silent, "+not_responding"),
                ];
                let mut cell = Cell::text(self.base_words()[1]);
                flags.iter().filter(|(set, _)| *set).for_each(|(_, flag)| cell.text.push_str(flag));
                cell
            }
            "Reason" => Cell::text(self.reason.map_or("none", |(text, _)| text)),
            "User" | "UserLong" => Cell::text(self.reason.map_or("Unknown", |(_, user)| user)),
            "TimeStamp" => context.moment(self.since, "Unknown"),
            "SignedReason" => match (self.reason?, self.since) {
                ((text, user), Some(since)) => {
                    Cell::text(&format!("{text} [{user}@{}]", context.calendar.moment(since)))
                }
                ((text, _), None) => Cell::text(text),
            },
            _ => return None,
        })
    }
}
