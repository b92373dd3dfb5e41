//! The nodes: those of the configuration, those in the files, and those that only jobs name.

use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::sync::Arc;

use switchyard_model::{Fleet, NamedResources, SharedSort};

use super::Result;
use super::assumptions::Assumptions;
use super::cautions;
use super::gaps::Affects;
use super::input::{Input, Kind};
use super::node_counts;
use super::record::Record;
use super::request::{Amounts, CPUS, GPUS, Known, MEMORY, amounts};
use super::values::{AMPLE_MIB, Hosts, NODES_MAX};

/// What a node's state says about its CPUs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Load {
    #[default]
    Unknown,
    Idle,
    Mixed,
    Full,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Service {
    #[default]
    Up,
    Drained,
    Down,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Node {
    pub(super) name: Arc<str>,
    pub(super) size: Known,
    /// What the node itself reports to be in use.
    pub(super) used: Known,
    /// The CPUs in use on average, where `sinfo` gives a sum for several nodes.
    pub(super) mean_use: Option<u64>,
    /// How many of its CPUs are given out together, if more than one.
    pub(super) threads: Option<u64>,
    /// Whether the files show that Slurm allocates memory, rather than leaving that open.
    pub(super) allocates_memory: bool,
    pub(super) load: Load,
    pub(super) service: Service,
    /// Why it is out of service, or else its state.
    pub(super) reason: Arc<str>,
    /// Whether the files give a reason.
    pub(super) has_reason: bool,
    /// How it is out of service, such as `draining`, if its state says.
    pub(super) outage: Option<&'static str>,
    pub(super) models: Vec<Arc<str>>,
    pub(super) features: Vec<Arc<str>>,
    pub(super) partitions: Vec<Arc<str>>,
    /// Kubernetes resources that are counted by name.
    pub(super) extended: NamedResources,
    /// How many of its GPUs are of each model, if it has several models.
    pub(super) by_model: NamedResources,
    /// How many of each model it reports to be in use.
    pub(super) used_by_model: NamedResources,
    /// Slurm's generic resources other than GPUs.
    pub(super) gres: NamedResources,
    /// The generic resources other than GPUs that the node reports as in use.
    pub(super) gres_used: NamedResources,
    /// How many jobs can share each CPU (`OverSubscribe=FORCE`), if more than one. `size` is then multiplied by this.
    pub(super) jobs_per_cpu: Option<u64>,
    /// Whether a job with `--exclusive=topo` keeps it idle.
    pub(super) is_blocked: bool,
    pub(super) weight: Option<u64>,
    /// The units that it belongs to, as a list of `TOPOLOGY:UNIT`.
    pub(super) topology: Arc<str>,
    /// Whether it is in a list of nodes.
    pub(super) listed: bool,
}

impl Node {
    pub(super) fn capacity(&self) -> Amounts {
        self.size.map(|size| size.unwrap_or(0))
    }

    /// The most that one job can get.
    pub(super) fn physical_capacity(&self) -> Amounts {
        let [cpus, gpus, memory] = self.capacity();
        [cpus / self.jobs_per_cpu.unwrap_or(1), gpus, memory]
    }

    /// The node's name up to its first digit. Nodes with the same prefix are probably identical.
    pub(super) fn family(&self) -> &str {
        self.name.split(|letter: char| letter.is_ascii_digit()).next().unwrap_or_default()
    }

    pub(super) fn join(&mut self, partition: &str) {
        if !partition.is_empty() && !self.partitions.iter().any(|known| **known == *partition) {
            self.partitions.push(partition.into());
        }
    }

    /// One of `count` nodes that a record describes.
    fn read(record: &Record, count: u64) -> Result<Node> {
        let each = |key| record.count(key).map(|sum| sum.map(|sum| sum / count.max(1)));
        let total = record.count("CPUTot")?.or(each("CPUTotSum")?);
        let cpus = record.count("CPUEfctv")?.filter(|&cpus| cpus > 0).or(total).filter(|&cpus| cpus > 0);
        let (gres, tracked) = (record.tres("Gres")?, record.tres("CfgTRES")?);
        let gpus = gres.gpus.or(tracked.gpus).or((record.has("Gres") || record.has("CPUAlloc")).then_some(0));
        let kept = record.mebibytes("MemSpecLimit")?.unwrap_or(0);
        // Slurm's default of 1 MB means that nobody has configured it.
        let memory =
            record.mebibytes("RealMemory")?.filter(|&mib| mib > 1).map(|mib| mib.saturating_sub(kept));
        let (gres_used, allocated) = (record.tres("GresUsed")?, record.tres("AllocTRES")?);
        let gpus_used = gres_used.gpus.or(allocated.gpus).or(tracked.gpus.map(|_| 0));
        let used = if record.has("GresUsed") { gres_used } else { allocated };
        let cpus_used = record.count("CPUAlloc")?.or(each("CPUAllocSum")?.filter(|_| count == 1));
        let cores = record.count("Sockets")?.unwrap_or(0) * record.count("CoresPerSocket")?.unwrap_or(0);
        Ok(Node {
            size: [cpus, gpus, memory],
            used: [cpus_used, gpus_used, record.mebibytes("AllocMem")?],
            mean_use: each("CPUAllocSum")?,
            threads: record
                .count("ThreadsPerCore")?
                .filter(|&threads| threads > 1 && total == cores.checked_mul(threads)),
            reason: record.get("Reason").into(),
            has_reason: record.has("Reason"),
            by_model: if gres.models.len() > 1 { gres.by_model } else { NamedResources::new() },
            models: gres.models,
            used_by_model: used.by_model,
            gres: if record.has("Gres") { gres.others } else { tracked.others },
            gres_used: used.others,
            weight: record.count("Weight").ok().flatten(),
            topology: record.get("Topology").into(),
            features: record.names(record.first(&["AvailableFeatures", "Features", "ActiveFeatures"])),
            partitions: record.names("Partitions"),
            listed: true,
            ..Node::default()
        })
    }

    /// Parses a node state such as `MIXED+DRAIN`, `idle~`, `drng` or `IDLE,POWERED_DOWN`.
    fn set_state(&mut self, state: &str, reservations_known: bool, assumptions: &mut Assumptions) {
        let state = state.to_ascii_lowercase();
        let is =
            |any: &str| any.split(' ').any(|name| state.split([',', '+']).any(|word| word.starts_with(name)));
        self.load = match () {
            () if is("alloc") => Load::Full,
            () if is("mix drng draining failg failing") => Load::Mixed,
            () if state.is_empty() => Load::Unknown,
            () => Load::Idle,
        };
        let asleep = is("power pow_") || state.contains(['~', '#', '%', '!']);
        let silent = is("not_respond no_respond unk") || state.contains('*');
        let reserved = !reservations_known && (is("maint resv reserved") || state.contains('$'));
        self.service = match () {
            () if is("down inval error fut") => Service::Down,
            () if is("drain drng fail boot reboot_issued") || state.contains('^') => Service::Drained,
            () if silent && !asleep => Service::Down,
            () if reserved => Service::Drained,
            // `sinfo -R` has no states, and lists only nodes that are out of service.
            () if state.is_empty() && !self.reason.is_empty() => Service::Drained,
            () => Service::Up,
        };
        self.is_blocked = is("block");
        self.outage = match () {
            () if is("down") => Some("down"),
            () if is("drng draining") || is("drain") && is("alloc mix comp") => Some("draining"),
            () if is("drain") => Some("drained"),
            () if silent && !asleep => Some("not responding"),
            () => reserved.then_some("reserved"),
        };
        if reserved {
            assumptions.missing(
                Affects::Node(&self.name),
                "Some nodes are reserved, but the files don't say for how long",
                "scontrol show reservation",
            );
            assumptions.about(
                "Without the output of scontrol show reservation, reserved nodes are treated as drained",
                &self.name,
            );
        } else if asleep && self.service == Service::Up {
            assumptions.about("Powered-down nodes accept jobs with no boot delay", &self.name);
        }
        if self.reason.is_empty() && self.service != Service::Up {
            self.reason = state.trim_matches(',').into();
        }
    }

    /// Fills in missing fields from another record of the same node.
    fn complete(&mut self, other: &Node) {
        self.size = std::array::from_fn(|kind| self.size[kind].or(other.size[kind]));
        self.used = std::array::from_fn(|kind| self.used[kind].or(other.used[kind]));
        other.partitions.iter().for_each(|partition| self.join(partition));
        if self.models.is_empty() {
            self.models.clone_from(&other.models);
            self.by_model.clone_from(&other.by_model);
        }
        if self.topology.is_empty() {
            self.topology = Arc::clone(&other.topology);
        }
        for feature in &other.features {
            if !self.features.contains(feature) {
                self.features.push(Arc::clone(feature));
            }
        }
        if self.load == Load::Unknown {
            self.load = other.load;
        }
        if !other.reason.is_empty() && self.service == Service::Up {
            (self.service, self.reason, self.has_reason) =
                (other.service, Arc::clone(&other.reason), other.has_reason);
        }
        // `sinfo` has no reasons by default, and `sinfo -R` truncates them.
        if other.has_reason && (!self.has_reason || other.reason.starts_with(&*self.reason)) {
            (self.reason, self.has_reason) = (Arc::clone(&other.reason), true);
        }
        self.outage = self.outage.or(other.outage);
    }
}

#[derive(Debug, Default)]
pub(super) struct Nodes {
    pub(super) all: Vec<Node>,
    /// The place of each node in `all`.
    pub(super) index: BTreeMap<Arc<str>, usize>,
    pub(super) hosts: Hosts,
    /// Whether `all` has only a stand-in, because the cluster has no nodes.
    pub(super) is_placeholder: bool,
}

impl Nodes {
    /// Reads all nodes. `in_use` are the records of running jobs.
    pub(super) fn read(
        input: &Input,
        configured: Option<&Fleet>,
        in_use: &[&Record],
        assumptions: &mut Assumptions,
    ) -> Result<Nodes> {
        let mut seen = Nodes::default();
        let mut records: Vec<&Record> = input.all(Kind::Node).iter().collect();
        records.shared_sort_by_key(|record| Reverse(record.len()));
        for record in records {
            let list = record.get(record.first(&["NodeName", "NodeHostName"]));
            let names = seen.hosts.expand(list, record)?;
            let described = Node::read(record, names.len() as u64)?;
            let varies = |least: &str, most: &str| {
                record.get(least).ends_with('+') || record.has(most) && record.get(most) != record.get(least)
            };
            let is_unequal = varies("CPUTot", "MostCPUs") || varies("RealMemory", "MostMemory");
            if is_unequal {
                assumptions.about(
                    "Nodes in the same sinfo row all get the smallest node's size. Use sinfo -N to list each node",
                    list,
                );
            }
            for name in names {
                if is_unequal && !seen.index.contains_key(name.as_str()) {
                    let sentence = "sinfo lists nodes of different sizes together, so they are all assumed to be the smallest size";
                    assumptions.missing(Affects::Node(&name), sentence, "scontrol show node");
                }
                let mut node = Node { name: name.into(), ..described.clone() };
                node.set_state(record.get("State"), !input.all(Kind::Reservation).is_empty(), assumptions);
                seen.add(node, record)?;
            }
        }
        node_counts::apply(input, in_use, &mut seen, assumptions)?;
        let mut nodes = Nodes::default();
        if let Some(fleet) = configured {
            for node in fleet.nodes() {
                nodes.add(seen.over(node, fleet.resources(node.id), assumptions), &Record::default())?;
            }
        }
        let no_list = seen.all.is_empty() && nodes.all.is_empty();
        let partitions =
            input.all(Kind::Partition).iter().filter(|_| no_list).map(|record| (record, "Nodes"));
        for (record, key) in in_use.iter().map(|&record| (record, "NodeList")).chain(partitions) {
            for name in seen.hosts.expand(record.get(key), record)? {
                if !nodes.index.contains_key(&*name)
                    && seen.index.get(&*name).is_none_or(|&known| !seen.all[known].listed)
                {
                    seen.add(
                        Node { name: name.into(), partitions: record.names("Partition"), ..Node::default() },
                        record,
                    )?;
                }
            }
        }
        if no_list && seen.all.is_empty() && input.names_nodes() && input.has_queue && !input.kubernetes {
            assumptions.say("The cluster has no nodes at the moment, and is assumed to stay that way");
            let size = [Some(1), Some(0), Some(AMPLE_MIB)];
            nodes.add(
                Node { name: "none".into(), size, service: Service::Down, ..Node::default() },
                &input.settings,
            )?;
            nodes.is_placeholder = true;
        } else if no_list && !input.kubernetes {
            assumptions.say(cautions::NO_NODES);
        }
        // Slurm orders nodes by name, with numbers by their value.
        seen.all.retain(|node| !nodes.index.contains_key(&node.name));
        seen.all.shared_sort_by_cached_key(|node| (with_padded_numbers(&node.name), Arc::clone(&node.name)));
        for node in seen.all {
            if configured.is_some() {
                assumptions.about("Nodes that are missing from the configuration are added", &node.name);
            }
            nodes.index.insert(Arc::clone(&node.name), nodes.all.len());
            nodes.all.push(node);
        }
        nodes.follow_selection(&input.settings);
        Ok(nodes)
    }

    pub(super) fn add(&mut self, node: Node, record: &Record) -> Result<()> {
        match *self.index.entry(Arc::clone(&node.name)).or_insert(self.all.len()) {
            NODES_MAX.. => {
                return Err(
                    record.error(&format!("more than {NODES_MAX} nodes; export one partition at a time"))
                );
            }
            place if place == self.all.len() => self.all.push(node),
            place => self.all[place].complete(&node),
        }
        Ok(())
    }

    /// Combines a configured node with what the snapshot shows of it.
    fn over(
        &self,
        node: &switchyard_model::Node,
        named: &NamedResources,
        assumptions: &mut Assumptions,
    ) -> Node {
        let configured = Node {
            name: Arc::clone(&node.name),
            size: amounts(&node.capacity).map(Some),
            models: node
                .gpu_model
                .iter()
                .cloned()
                .chain(named.gpu_models().map(|(model, _)| model.into()))
                .collect(),
            by_model: named.gpu_models().collect(),
            features: node.features.to_vec(),
            ..Node::default()
        };
        let Some(&place) = self.index.get(&node.name) else {
            assumptions
                .about("Configured nodes whose state isn't listed are assumed to be in service", &node.name);
            return configured;
        };
        let mut seen = self.all[place].clone();
        seen.complete(&configured);
        if node.capacity.memory_mib >= AMPLE_MIB {
            seen.size[MEMORY] = Some(AMPLE_MIB);
        }
        if seen.size != configured.size {
            assumptions.about(
                "Some node sizes differ from the configuration, and the snapshot takes precedence",
                &node.name,
            );
        }
        seen
    }

    /// Determines whether memory and whole cores are allocated, from the setting or else from current usage.
    fn follow_selection(&mut self, settings: &Record) {
        let setting = settings.get("SelectTypeParameters").to_ascii_uppercase();
        let mut busy = self.all.iter().filter(|node| node.used[CPUS] > Some(0)).peekable();
        let none_in_use = busy.peek().is_some() && busy.all(|node| node.used[MEMORY] == Some(0));
        let counts_memory = if setting.is_empty() { !none_in_use } else { setting.contains("MEMORY") };
        let splits =
            |node: &Node| node.used[CPUS].zip(node.threads).is_some_and(|(used, threads)| used % threads > 0);
        let whole_cores = !setting.contains("CR_CPU") && !self.all.iter().any(splits);
        let is_known = !setting.is_empty() || self.all.iter().any(|node| node.used[MEMORY] > Some(0));
        for node in &mut self.all {
            node.allocates_memory = counts_memory && is_known && node.size[MEMORY].is_some();
            node.threads = node.threads.filter(|_| whole_cores);
            node.size[MEMORY] = node.size[MEMORY].filter(|_| counts_memory).or(Some(AMPLE_MIB));
        }
    }

    /// The nodes of a list that are known.
    pub(super) fn named(&mut self, list: &str, record: &Record) -> Result<Vec<usize>> {
        if list == "ALL" {
            return Ok((0..self.all.len()).collect());
        }
        Ok(self
            .hosts
            .expand(list, record)?
            .iter()
            .filter_map(|name| self.index.get(name.as_str()).copied())
            .collect())
    }

    /// Gives nodes of unknown size the most that a node of their family has or is seen to need. Without `counted` CPUs, each job
    /// needs one, and a node on which jobs run is full unless its state says otherwise.
    pub(super) fn guess_sizes(
        &mut self,
        needed: &[Amounts],
        in_use: &[Amounts],
        counted: bool,
        assumptions: &mut Assumptions,
    ) {
        let mut largest: BTreeMap<String, Amounts> = BTreeMap::new();
        for (node, needed) in self.all.iter().zip(needed) {
            let most = largest.entry(node.family().to_owned()).or_insert([1, 0, 0]);
            *most = std::array::from_fn(|kind| node.size[kind].unwrap_or(needed[kind]).max(most[kind]));
        }
        for (node, in_use) in self.all.iter_mut().zip(in_use) {
            let most = largest.get(node.family()).copied().unwrap_or_default();
            if node.size[CPUS].is_none() && !counted {
                assumptions
                    .say("The files have no CPU counts, so each job uses one CPU on each of its nodes");
            } else if node.size[CPUS].is_none() || node.size[GPUS].is_none() && most[GPUS] > 0 {
                assumptions.about(
                    "Nodes of unknown size get as many CPUs and GPUs as jobs need on similar nodes",
                    &node.name,
                );
            }
            if node.size[GPUS].unwrap_or(most[GPUS]) > 64 {
                assumptions.about("At most 64 GPUs per node are used", &node.name);
            }
            let cpus = match node.load {
                Load::Mixed => most[CPUS].max(in_use[CPUS].max(1) + 1),
                Load::Full | Load::Unknown if in_use[CPUS] > 0 && !counted => in_use[CPUS],
                _ => most[CPUS],
            };
            if node.size[CPUS].is_none() && in_use[CPUS] > 0 {
                // Don't infer hidden jobs from a guessed size.
                (node.load, node.mean_use) = (Load::Mixed, Some(in_use[CPUS]));
            }
            node.size[CPUS] = node.size[CPUS].or(Some(cpus.min(1 << 16)));
            node.size[GPUS] = Some(node.size[GPUS].unwrap_or(most[GPUS]).min(64));
        }
    }
}

fn with_padded_numbers(name: &str) -> String {
    let parts = name.as_bytes().chunk_by(|a, b| a.is_ascii_digit() == b.is_ascii_digit());
    let padded = |part: &[u8]| {
        let width = if part.iter().all(u8::is_ascii_digit) { 10 } else { 0 };
        format!("{:0>width$}", String::from_utf8_lossy(part))
    };
    parts.map(padded).collect()
}
