//! Works out a job's request from Slurm's many ways of stating it, and splits it into nodes or tasks.

use std::sync::Arc;

use switchyard_model::{NamedResources, Resources, Shape};

use super::Result;
use super::record::Record;
use super::values::{self, AMPLE_MIB, Tres, narrow};

pub(super) const CPUS: usize = 0;
pub(super) const GPUS: usize = 1;
pub(super) const MEMORY: usize = 2;

/// CPUs, GPUs and MiB.
pub(super) type Amounts = [u64; 3];
/// CPUs, GPUs and MiB, each of which may be unknown.
pub(super) type Known = [Option<u64>; 3];

pub(super) fn resources([cpus, gpus, memory_mib]: Amounts) -> Resources {
    Resources { cpus: narrow(cpus), gpus: narrow(gpus), memory_mib }
}

pub(super) fn amounts(resources: &Resources) -> Amounts {
    [resources.cpus.into(), resources.gpus.into(), resources.memory_mib]
}

#[derive(Clone, Debug)]
pub(super) struct Request {
    /// The minimum number of nodes.
    pub(super) nodes: u64,
    /// The total request on the minimum number of nodes.
    pub(super) total: Known,
    /// The request per node, regardless of the node count.
    pub(super) per_node: Known,
    pub(super) models: Vec<Arc<str>>,
    pub(super) exclusive: bool,
    /// How many of its GPUs are of each model, over all its nodes.
    pub(super) by_model: NamedResources,
    /// The generic resources other than whole GPUs that it has on each node.
    pub(super) others: NamedResources,
    pub(super) billing: Option<u64>,
    /// Its tasks, if they may run on any number of nodes.
    pub(super) loose_tasks: Option<u64>,
    /// Whether it may get more nodes than the least number.
    pub(super) may_grow: bool,
    pub(super) memory_per_cpu: Option<u64>,
    /// Whether its memory is listed as 0, which means all of a node's where Slurm allocates memory.
    pub(super) has_zero_memory: bool,
    /// `--threads-per-core`, and how many threads that applies to.
    threads_per_core: Option<(u64, u64)>,
    /// The number of its tasks.
    tasks: Option<u64>,
    has_tasks_per_node: bool,
    pub(super) tasks_per_core: Option<u64>,
}

/// Who may not share a job's nodes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Exclusion {
    Nobody,
    OtherUsers,
    OtherGroups,
    Everybody,
    /// Other jobs may use neither the job's nodes nor the other nodes of its blocks.
    Topology,
}

impl Exclusion {
    /// Reads the setting from the record of a job or a partition.
    pub(super) fn of(record: &Record) -> Exclusion {
        // Since 26.05 there is a key of its own, and `OverSubscribe=NO` is what every ordinary job has.
        let has_own_key = record.has("Exclusive");
        let word = record.get(if has_own_key { "Exclusive" } else { "OverSubscribe" });
        match word.to_ascii_lowercase().as_str() {
            "user" => Exclusion::OtherUsers,
            "mcs" => Exclusion::OtherGroups,
            "topo" => Exclusion::Topology,
            "true" | "node" | "exclusive" => Exclusion::Everybody,
            "no" | "none" if !has_own_key && !record.has("PartitionName") => Exclusion::Everybody,
            _ if record.says("ExclusiveTopo", "YES") => Exclusion::Topology,
            _ if record.says("ExclusiveUser", "YES") => Exclusion::OtherUsers,
            _ => Exclusion::Nobody,
        }
    }
}

/// The last part of a value such as `ReqB:S:C:T=0:0:*:1`, if it is set.
fn last_part(record: &Record, key: &str) -> Option<u64> {
    let number = record.get(key).rsplit(':').next()?.parse::<u16>().ok()?;
    // Old releases print their constants for "not set".
    (1..0xfffe).contains(&number).then_some(number.into())
}

/// The GPUs that a running job's details list, on all of its nodes.
fn listed_gpus(record: &Record) -> Option<u64> {
    let shares = record.shares().filter_map(|[list, _, _, gres]| {
        let nodes = values::size_of_list(list)?;
        Some(values::tres(gres)?.gpus?.saturating_mul(nodes))
    });
    shares.reduce(u64::saturating_add).map(|gpus| narrow(gpus).into())
}

impl Request {
    pub(super) fn read(record: &Record, started: bool) -> Result<Request> {
        let positive = |key| record.count(key).map(|count| count.filter(|&count| count > 0));
        let times = |one: Option<u64>, other: u64| one.map(|one| one.saturating_mul(other).min(AMPLE_MIB));
        let all =
            record.tres(record.first(&[if started { "AllocTRES" } else { "ReqTRES" }, "TRES", "ReqTRES"]))?;
        let (least, most) = match record.get("NumNodes") {
            "" => (0, None),
            text => values::count_range(text).ok_or_else(|| record.wrong("NumNodes", "a whole number"))?,
        };
        let nodes = Some(least).filter(|least| (1..values::UNLIMITED).contains(least));
        let nodes = nodes.or(all.nodes).unwrap_or(1).max(1);
        let tasks_per_node =
            record.get("NtasksPerN:B:S:C").split(':').next().and_then(|text| text.parse::<u32>().ok());
        let tasks_per_node = tasks_per_node.map(u64::from).filter(|&tasks| tasks > 0);
        let tasks = positive("NumTasks")?.max(times(tasks_per_node, nodes));
        let mut asked = Tres::default();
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
            for (model, number) in each.by_model.iter() {
                asked.by_model.add(model, number.saturating_mul(count));
            }
            for (name, number) in each.others.iter() {
                asked.others.add(name, number.saturating_mul(count).div_ceil(nodes));
            }
            gpus_per_node = gpus_per_node.or(on_each.and_then(|count| times(each.gpus, count)));
        }
        if asked.models.is_empty() && !started {
            asked.models = all.models;
        }
        asked.models.dedup();
        for (name, number) in all.others.iter() {
            asked.others.add(name, number.div_ceil(nodes).saturating_sub(asked.others.get(name)));
        }
        let gpus = if started {
            all.gpus.or_else(|| listed_gpus(record)).or(asked.gpus)
        } else {
            all.gpus.max(asked.gpus)
        };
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
        let most = most.or(positive("MaxNodes")?);
        let exclusive = matches!(Exclusion::of(record), Exclusion::Everybody | Exclusion::Topology);
        // `--gpus=10` takes 4, 4 and 2 GPUs of three nodes, which can only be modeled as one-GPU tasks.
        let pieces = tasks.filter(|&tasks| tasks > 1 && gpus.unwrap_or(0) % tasks == 0);
        let pieces = pieces.or(gpus.filter(|gpus| gpus % nodes > 0));
        // Newer releases print the range that the tasks allow, as in `NumNodes=2-5` for five tasks.
        let loose = !started
            && !exclusive
            && most.is_none_or(|most| Some(most) >= pieces)
            && gpus_per_node.or(tasks_per_node).is_none()
            && asked.others.is_empty()
            && all.nodes.unwrap_or(nodes) == 1;
        let threads = times(tasks, positive("CPUs/Task")?.unwrap_or(1)).max(all.cpus).or(cpus);
        let per_core = Some("NtasksPerN:B:S:C").filter(|key| record.get(key).contains(':'));
        Ok(Request {
            nodes,
            total: [cpus, gpus.or(record.has("TellsGpus").then_some(0)), memory],
            per_node: [None, gpus_per_node.filter(|&each| times(Some(each), nodes) == gpus), memory_per_node],
            models: asked.models,
            exclusive,
            by_model: if all.by_model.is_empty() { asked.by_model } else { all.by_model },
            others: asked.others,
            billing: all.billing,
            loose_tasks: pieces.filter(|_| loose),
            may_grow: most.is_none_or(|most| most > nodes) && tasks_per_node.is_none(),
            memory_per_cpu,
            has_zero_memory: memory.is_none()
                && record.mebibytes(record.first(&["MinMemoryNode", "MinMemory"]))? == Some(0),
            threads_per_core: last_part(record, "ReqB:S:C:T").zip(threads),
            tasks,
            has_tasks_per_node: tasks_per_node.is_some(),
            tasks_per_core: last_part(record, per_core.unwrap_or("NtasksPerCore")),
        })
    }

    /// Adds the CPUs that it holds without using them, on nodes that give out whole cores of so many threads.
    pub(super) fn add_idle_threads(&mut self, threads: u64) {
        let by_threads =
            self.threads_per_core.filter(|(most, _)| *most < threads).map(|(most, used)| used.div_ceil(most));
        let by_tasks = self.tasks.zip(self.tasks_per_core).map(|(tasks, most)| tasks.div_ceil(most));
        let cpus = by_threads.max(by_tasks).map(|cores| cores.saturating_mul(threads).min(AMPLE_MIB));
        if threads > 1 && cpus > self.total[CPUS] {
            // With `--threads-per-core`, only the threads in use are given memory.
            self.memory_per_cpu = self.memory_per_cpu.filter(|_| by_threads.is_none());
            self.total[CPUS] = cpus;
        }
    }

    /// Whether Slurm may give it more `CPUS` or `GPUS` on one node than on another.
    pub(super) fn may_be_uneven(&self, kind: usize) -> bool {
        let pieces = if kind == CPUS { self.tasks } else { self.total[kind] };
        !self.exclusive
            && !self.has_tasks_per_node
            && self.per_node[kind].is_none()
            && pieces > Some(self.nodes)
    }

    /// The job's shape on nodes of these sizes, which allocate whole cores of `threads` CPUs.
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
