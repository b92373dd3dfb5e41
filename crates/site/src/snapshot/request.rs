//! How much a job asks for, from all the ways to say it, and how that is cut into nodes or tasks.

use std::sync::Arc;

use switchyard_model::{Resources, Shape};

use super::Result;
use super::record::Record;
use super::values::{AMPLE_MIB, Tres, narrow};

pub(super) const CPUS: usize = 0;
pub(super) const GPUS: usize = 1;
pub(super) const MEMORY: usize = 2;

/// CPUs, GPUs and MiB.
pub(super) type Amounts = [u64; 3];
/// The same as far as they are known.
pub(super) type Known = [Option<u64>; 3];

pub(super) fn resources([cpus, gpus, memory_mib]: Amounts) -> Resources {
    Resources { cpus: narrow(cpus), gpus: narrow(gpus), memory_mib }
}

pub(super) fn amounts(resources: &Resources) -> Amounts {
    [resources.cpus.into(), resources.gpus.into(), resources.memory_mib]
}

#[derive(Clone, Debug)]
pub(super) struct Request {
    /// The least number.
    pub(super) nodes: u64,
    /// On that many nodes.
    pub(super) total: Known,
    /// What each node gives, however many there are.
    pub(super) per_node: Known,
    pub(super) models: Vec<Arc<str>>,
    pub(super) exclusive: bool,
    /// It asks for generic resources other than whole GPUs.
    pub(super) others: bool,
    /// Its tasks, if they may run on any number of nodes.
    loose_tasks: Option<u64>,
    /// Whether it may get more nodes than the least number.
    may_grow: bool,
    pub(super) memory_per_cpu: Option<u64>,
}

impl Request {
    pub(super) fn read(record: &Record, started: bool) -> Result<Request> {
        let positive = |key| record.count(key).map(|count| count.filter(|&count| count > 0));
        let times = |one: Option<u64>, other: u64| one.map(|one| one.saturating_mul(other).min(AMPLE_MIB));
        let all =
            record.tres(record.first(&[if started { "AllocTRES" } else { "ReqTRES" }, "TRES", "ReqTRES"]))?;
        let nodes = positive("NumNodes")?.or(all.nodes).unwrap_or(1).max(1);
        let tasks_per_node =
            record.get("NtasksPerN:B:S:C").split(':').next().and_then(|text| text.parse::<u32>().ok());
        let tasks_per_node = tasks_per_node.map(u64::from).filter(|&tasks| tasks > 0);
        let tasks = positive("NumTasks")?.max(times(tasks_per_node, nodes));
        let mut asked = Tres { others: all.others, ..Tres::default() };
        let mut gpus_per_node = None;
        let sockets = positive("Socks/Node")?.unwrap_or(1);
        for (key, count, on_each) in [
            ("TresPerJob", 1, None),
            ("TresPerTask", tasks.unwrap_or(nodes), None),
            (record.first(&["TresPerNode", "Gres"]), nodes, Some(1)),
            ("TresPerSocket", nodes * sockets, Some(sockets)),
        ] {
            let each = record.tres(key)?;
            asked.gpus = asked.gpus.max(times(each.gpus, count));
            asked.models.extend(each.models);
            asked.others |= each.others;
            gpus_per_node = gpus_per_node.or(on_each.and_then(|count| times(each.gpus, count)));
        }
        if asked.models.is_empty() && !started {
            asked.models = all.models;
        }
        asked.models.dedup();
        let gpus = if started { all.gpus.or(asked.gpus) } else { all.gpus.max(asked.gpus) };
        let per_gpu = |key| record.tres(key).map(|each| gpus.and_then(|gpus| times(each.gpus, gpus)));
        let mut cpus = positive("NumCPUs")?.or(all.cpus);
        if !started || cpus.is_none() {
            cpus = cpus.max(times(positive("MinCPUsNode")?, nodes)).max(per_gpu("CpusPerTres")?);
            cpus = cpus.max(times(tasks, positive("CPUs/Task")?.unwrap_or(1)));
        }
        let cpus = cpus.map(|cpus| cpus.max(nodes));
        let memory = |key| record.mebibytes(key).map(|mib| mib.filter(|&mib| mib > 0));
        // Beside `--mem-per-gpu`, Slurm at times shows the default per CPU, which doesn't count.
        let memory_per_cpu = memory("MinMemoryCPU")?.filter(|_| !record.has("MemPerTres"));
        let memory_per_node =
            memory("MinMemoryNode")?.or(memory("MinMemory")?.filter(|_| all.memory.is_none()));
        let by_parts = times(memory_per_node, nodes).or(times(memory_per_cpu, cpus.unwrap_or(nodes)));
        let by_parts = by_parts.or(per_gpu("MemPerTres")?);
        // `--mem=0` shows only in the total.
        let memory = if started { all.memory.or(by_parts) } else { by_parts.or(all.memory) };
        let most = record.get("NumNodes").split_once('-').and_then(|(_, most)| most.parse().ok());
        let most: Option<u64> = most.or(positive("MaxNodes")?);
        let exclusive = match record.get("Exclusive") {
            // Since 26.05, `OverSubscribe=NO` is what every ordinary job has.
            "" => ["NO", "none", "EXCLUSIVE"].contains(&record.get("OverSubscribe")),
            word => ["true", "NODE", "TOPO"].contains(&word),
        };
        let loose = !started
            && !exclusive
            && most.or(gpus_per_node).or(tasks_per_node).is_none()
            && all.nodes.unwrap_or(nodes) == 1;
        // `--gpus=10` takes 4, 4 and 2 of three nodes, which only pieces of one GPU can say.
        let pieces = tasks.filter(|&tasks| tasks > 1 && gpus.unwrap_or(0) % tasks == 0);
        let pieces = pieces.or(gpus.filter(|gpus| gpus % nodes > 0));
        Ok(Request {
            nodes,
            total: [cpus, gpus.or(record.has("TellsGpus").then_some(0)), memory],
            per_node: [None, gpus_per_node.filter(|&each| times(Some(each), nodes) == gpus), memory_per_node],
            models: asked.models,
            exclusive,
            others: asked.others,
            loose_tasks: pieces.filter(|_| loose),
            may_grow: most.is_none_or(|most| most > nodes) && tasks_per_node.is_none(),
            memory_per_cpu,
        })
    }

    /// Its shape on nodes of these sizes, which give out CPUs in cores of so many threads.
    pub(super) fn shape(&self, sizes: &[Amounts], threads: u64) -> Shape {
        let part = |parts: u64| -> Amounts {
            let mut part = self.total.map(|total| total.unwrap_or(0).div_ceil(parts));
            part[CPUS] = part[CPUS].max(1);
            part
        };
        if let Some(tasks) = self.loose_tasks {
            // Rounding up must not keep the last task off a node whose memory the job asks for.
            let [cpus, gpus, _] = part(tasks);
            let per_task = resources([cpus, gpus, self.total[MEMORY].unwrap_or(0) / tasks]);
            return Shape::Tasks { tasks: narrow(tasks), per_task };
        }
        let needed = |size: &Amounts| {
            (0..3).try_fold(self.nodes, |nodes, kind| {
                match (self.per_node[kind], self.total[kind].unwrap_or(0)) {
                    (Some(each), _) => (each <= size[kind]).then_some(nodes),
                    (None, 0) => Some(nodes),
                    (None, total) => (size[kind] > 0).then(|| nodes.max(total.div_ceil(size[kind]))),
                }
            })
        };
        let nodes = sizes.iter().filter_map(needed).min().filter(|_| self.may_grow).unwrap_or(self.nodes);
        let mut each = part(nodes);
        each = std::array::from_fn(|kind| self.per_node[kind].unwrap_or(each[kind]));
        let cpus = each[CPUS].next_multiple_of(threads);
        let in_cores =
            [cpus, each[GPUS], self.memory_per_cpu.map_or(each[MEMORY], |mib| mib.saturating_mul(cpus))];
        let fits = sizes.iter().any(|&size| resources(size).covers(&resources(in_cores)));
        Shape::Nodes { nodes: narrow(nodes), per_node: resources(if fits { in_cores } else { each }) }
    }
}
