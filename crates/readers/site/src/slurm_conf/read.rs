//! Parses a `slurm.conf` line by line.

mod down;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_model::CollectTree;

use super::error::SlurmConfError;
use super::keys::{self, Concern};
use super::nodes::{NodeSetLine, expand, remember};
use super::notes::{LineReader, Notes};
use super::walk::{Include, walk};
use super::{NodeChoice, Setting, SlurmConf, Spot, lines, printed};
use down::DownNodes;

pub(super) fn read(name: &str, text: &str, include: &mut Include<'_>) -> Result<SlurmConf, SlurmConfError> {
    let mut reader = Reader {
        conf: empty(name),
        names: BTreeSet::new(),
        of_nodes: Defaults::new(),
        of_partitions: Defaults::new(),
        partition_names: BTreeSet::new(),
        unused_defaults: None,
        keys: BTreeSet::new(),
        whole_cores: false,
        down: DownNodes::default(),
    };
    let printed = printed::is_printed(text).then(|| printed::as_file(text));
    walk(name, printed.as_deref().unwrap_or(text), include, &mut |at, pairs| reader.line(at, pairs))?;
    reader.down.remove_from(&mut reader.conf);
    reader.say_defaults();
    reader.say_differences();
    Ok(reader.conf)
}

fn empty(name: &str) -> SlurmConf {
    SlurmConf {
        name: name.into(),
        settings: Vec::new(),
        pairs: Vec::new(),
        cluster: None,
        nodes: Vec::new(),
        node_sets: Vec::new(),
        partitions: Vec::new(),
        licences: BTreeMap::new(),
        whole_nodes: false,
        counts_memory: true,
        topology_plugin: None,
        topology: None,
        left_out: Vec::new(),
        node_choice: NodeChoice::BySwitches,
        gives_default_memory: false,
        notes: Notes::default(),
    }
}

/// The pairs of a `DEFAULT` line.
type Defaults = Vec<(String, String)>;

/// Later defaults replace earlier ones, so that the list stays short.
fn add_defaults(defaults: &mut Defaults, pairs: Defaults) {
    let keys: BTreeSet<String> = pairs.iter().map(|(key, _)| key.to_ascii_lowercase()).collect_tree();
    defaults.retain(|(key, _)| !keys.contains(&key.to_ascii_lowercase()));
    defaults.extend(pairs);
}

struct Reader {
    conf: SlurmConf,
    names: BTreeSet<Arc<str>>,
    of_nodes: Defaults,
    of_partitions: Defaults,
    partition_names: BTreeSet<String>,
    /// The last `PartitionName=DEFAULT` as it is spelled, while no partition has followed it.
    unused_defaults: Option<(Spot, String)>,
    /// The top-level keys seen so far, in lowercase.
    keys: BTreeSet<String>,
    /// Whether jobs get whole cores (`CR_Core`).
    whole_cores: bool,
    down: DownNodes,
}

impl Reader {
    fn line(&mut self, at: &Spot, pairs: &[(&str, &str)]) -> Result<(), SlurmConfError> {
        let Some(((first, value), rest)) = pairs.split_first() else { return Ok(()) };
        let rest: Defaults = rest.iter().map(|&(key, value)| (key.to_owned(), value.to_owned())).collect();
        match first.to_ascii_lowercase().as_str() {
            "nodename" => self.nodes(at, value, rest),
            "partitionname" => self.partition(at, value, rest),
            "nodeset" => self.node_set(at, value, &rest),
            "downnodes" => self.down.add(at, ("DownNodes", value), &rest, "DOWN").map(drop),
            // These lines are ignored as a whole, so only note their first key.
            "frontendname" | "poweraction" => {
                self.conf.notes.elsewhere(at, first);
                Ok(())
            }
            _ => pairs.iter().try_for_each(|(key, value)| self.setting(at, key, value)),
        }
    }

    fn nodes(&mut self, at: &Spot, list: &str, pairs: Defaults) -> Result<(), SlurmConfError> {
        if list.eq_ignore_ascii_case("DEFAULT") {
            add_defaults(&mut self.of_nodes, pairs);
            return Ok(());
        }
        let mut pairs: Defaults = self.of_nodes.iter().cloned().chain(pairs).collect();
        if !list.trim().is_empty() && self.down.add(at, ("NodeName", list), &pairs, "UNKNOWN")? {
            pairs.retain(|(key, _)| !key.eq_ignore_ascii_case("State"));
        }
        let mut reader = LineReader { at, notes: &mut self.conf.notes };
        let Some(line) = reader.read_nodes(list, &pairs)? else {
            self.conf.leave_out(expand(at, "NodeName", list)?);
            return Ok(());
        };
        remember(&mut self.names, &line, at)?;
        self.conf.nodes.push(line);
        Ok(())
    }

    fn partition(&mut self, at: &Spot, name: &str, pairs: Defaults) -> Result<(), SlurmConfError> {
        if name.eq_ignore_ascii_case("DEFAULT") {
            add_defaults(&mut self.of_partitions, pairs);
            self.unused_defaults = Some((at.clone(), name.to_owned()));
            return Ok(());
        }
        // If it isn't in capitals, the author may have meant to define a partition.
        if let Some((at, name)) = self.unused_defaults.take().filter(|(_, name)| name != "DEFAULT") {
            self.conf.notes.add(
                &at,
                format!(
                    "PartitionName={name} does not define a partition. It only sets defaults for the \
                     lines that follow."
                ),
            );
        }
        if !self.partition_names.insert(name.to_owned()) {
            return Err(SlurmConfError::PartitionTwice { at: at.clone(), partition: name.to_owned() });
        }
        let pairs: Defaults = self.of_partitions.iter().cloned().chain(pairs).collect();
        let line = LineReader { at, notes: &mut self.conf.notes }.read_partition(name, &pairs)?;
        if line.partition.default
            && let Some(old) = self.conf.partitions.iter_mut().rfind(|old| old.partition.default)
        {
            old.partition.default = false;
            self.conf.notes.add(
                at,
                "an earlier partition also has Default=YES. As in Slurm, the last one takes precedence."
                    .to_owned(),
            );
        }
        self.conf.partitions.push(line);
        Ok(())
    }

    fn node_set(&mut self, at: &Spot, name: &str, pairs: &Defaults) -> Result<(), SlurmConfError> {
        let mut set = NodeSetLine { name: name.into(), nodes: Vec::new(), feature: None };
        for (key, value) in pairs {
            match key.to_ascii_lowercase().as_str() {
                "nodes" => set.nodes = expand(at, "Nodes", value)?,
                "feature" => set.feature = Some(value.as_str().into()),
                _ => self.conf.notes.unknown(at, &format!("{key} on a NodeSet line")),
            }
        }
        self.conf.node_sets.push(set);
        Ok(())
    }

    fn setting(&mut self, at: &Spot, key: &str, value: &str) -> Result<(), SlurmConfError> {
        self.keys.insert(key.to_ascii_lowercase());
        self.conf.pairs.push((key.to_owned(), value.to_owned()));
        if let Some(key) = keys::of_scheduler(key) {
            let setting = Setting { key, value: value.to_owned(), at: at.clone() };
            match self.conf.settings.iter_mut().find(|known| known.key == key) {
                None => self.conf.settings.push(setting),
                Some(known) => {
                    let said = format!("{key} is also set in {}; this value takes precedence.", known.at);
                    self.conf.notes.add(at, said);
                    *known = setting;
                }
            }
            return Ok(());
        }
        match key.to_ascii_lowercase().as_str() {
            "returntoservice" => {
                self.down.returns = value == "2";
                self.conf.notes.elsewhere(at, key);
            }
            "clustername" => self.conf.cluster = Some(value.into()),
            "licenses" => self.licences(at, value)?,
            "topologyplugin" => self.conf.topology_plugin = Some((at.clone(), value.to_owned())),
            "topologyparam" => self.topology_parameters(at, value),
            "selecttype" => self.select_type(at, value),
            "selecttypeparameters" => self.select_parameters(at, value),
            _ => match keys::concern(key) {
                Concern::Unknown if keys::is_known(key) => {
                    let said = format!(
                        "{key} is not valid on this kind of line and is ignored; to continue the previous \
                         line, end it with \\."
                    );
                    self.conf.notes.add(at, said);
                }
                concern => self.conf.notes.unused(at, concern, (key, value), ""),
            },
        }
        Ok(())
    }

    fn licences(&mut self, at: &Spot, value: &str) -> Result<(), SlurmConfError> {
        if !std::mem::take(&mut self.conf.licences).is_empty() {
            self.conf.notes.add(
                at,
                "Licenses is also set on an earlier line. As in Slurm, only this one is used.".to_owned(),
            );
        }
        for item in value.split([',', ';']).map(str::trim).filter(|item| !item.is_empty()) {
            let (name, count) = item.split_once([':', '*', '=']).unwrap_or((item, "1"));
            let count = count.parse().map_err(|_| at.wrong("Licenses", "a list of name:count", item))?;
            let all = self.conf.licences.entry(name.into()).or_default();
            *all = all.saturating_add(count);
        }
        Ok(())
    }

    fn select_type(&mut self, at: &Spot, value: &str) {
        let lower = value.to_ascii_lowercase();
        let plugin = lower.trim_start_matches("select/");
        self.conf.whole_nodes = plugin == "linear";
        if !["linear", "cons_tres", "cons_res"].contains(&plugin) {
            self.conf.notes.not_modelled(at, &format!("SelectType={value}"));
        }
    }

    fn select_parameters(&mut self, at: &Spot, value: &str) {
        self.conf.counts_memory = value.to_ascii_lowercase().contains("memory");
        self.conf.gives_default_memory = self.conf.counts_memory;
        if !self.conf.counts_memory {
            let said = format!(
                "SelectTypeParameters={value} doesn't track memory, so jobs get as much as they request."
            );
            self.conf.notes.add(at, said);
        }
        for word in value.split(',').map(str::trim) {
            match word.to_ascii_lowercase().as_str() {
                "" | "none" | "cr_cpu" | "cr_cpu_memory" => {}
                "cr_memory" if self.conf.whole_nodes => {}
                "cr_core" | "cr_core_memory" => self.whole_cores = true,
                "cr_lln" => self.conf.node_choice = NodeChoice::LeastLoaded,
                _ => self.conf.notes.not_modelled(at, &format!("SelectTypeParameters={word}")),
            }
        }
    }

    fn topology_parameters(&mut self, at: &Spot, value: &str) {
        for word in value.split(',').map(str::trim).filter(|word| !word.is_empty()) {
            if !word.eq_ignore_ascii_case("TopoOptional") {
                self.conf.notes.not_modelled(at, &format!("TopologyParam={word}"));
            } else if self.conf.node_choice == NodeChoice::BySwitches {
                self.conf.node_choice = NodeChoice::ByNumber;
            }
        }
    }

    /// Notes defaults that have changed between Slurm releases. Only applies to real clusters' files, which
    /// name a controller.
    fn say_defaults(&mut self) {
        let has = |key| self.keys.contains(key);
        if !has("slurmctldhost") && !has("controlmachine") {
            return;
        }
        if !has("selecttype") && !self.conf.nodes.is_empty() {
            self.conf.remark(
                "SelectType is not set, so jobs share nodes. Slurm 22.05 would default to select/linear."
                    .to_owned(),
            );
        }
        if !has("prioritytype") && self.keys.iter().any(|key| key.starts_with("priorityweight")) {
            self.conf.remark(
                "PriorityType is not set, but the priority weights are applied. Slurm 22.05 would default to \
                 priority/basic."
                    .to_owned(),
            );
        }
    }

    /// Adds the notes that depend on the whole file.
    fn say_differences(&mut self) {
        let conf = &mut self.conf;
        if let Some((at, name)) = &self.unused_defaults {
            let result = match conf.partitions.is_empty() {
                true => {
                    "so no partition is defined and Slurm would not start. In the simulation, jobs can use \
                     all nodes without limits"
                }
                false => "but there are none",
            };
            conf.notes.add(
                at,
                format!(
                    "PartitionName={name} only sets defaults for the partitions that \
                 follow it, {result}. To define a partition, use another name."
                ),
            );
        }
        if conf.whole_nodes && conf.partitions.is_empty() {
            conf.remark(
                "select/linear requires a PartitionName. Without one, jobs share nodes in the simulation."
                    .to_owned(),
            );
        }
        if let Some(line) = conf.nodes.iter().find(|line| self.whole_cores && line.cpus_per_core > 1) {
            let cpus = line.cpus_per_core;
            conf.notes.add(
                &line.at,
                format!(
                    "with CR_Core, Slurm allocates whole cores of {cpus} CPUs. In \
                 the simulation, jobs get only the CPUs they request."
                ),
            );
        }
    }
}

/// Whether `head` looks like the start of a `slurm.conf`, in any supported form.
pub fn is_slurm_conf(head: &str) -> bool {
    let is_setting =
        |line: &lines::Line| line.text.split_once('=').is_some_and(|(key, _)| keys::is_known(key.trim()));
    printed::is_printed(head) || lines::lines(head).next().as_ref().is_some_and(is_setting)
}
