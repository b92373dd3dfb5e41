//! Reads Slurm's `gres.conf`, which lists the GPU devices of each node.
//!
//! A line looks like `NodeName=n[1-4] Name=gpu Type=a100 File=/dev/nvidia[0-7]`. Without `NodeName`, it applies to all
//! nodes. `slurm.conf` takes precedence, and this file supplies the GPU count or model where that omits them. Source:
//! `gres.conf(5)`.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use switchyard_model::CollectTree;

use super::Spot;
use super::error::SlurmConfError;
use super::gres::describe;
use super::hosts::hosts;
use super::nodes::{NodeLine, expand};
use super::notes::{LineReader, Note, Notes, some};
use super::walk::{Include, walk};

/// A parsed `gres.conf`.
#[derive(Clone, Debug)]
pub struct GresConf {
    /// The file's name.
    pub name: Arc<str>,
    /// Its GPUs, in the order of its lines.
    pub gpus: Vec<GpuLine>,
    pub(super) notes: Notes,
}

/// Some GPUs of a node, or of each of several.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GpuLine {
    /// Its location in the file.
    pub at: Spot,
    /// The nodes; `None` for all that have GPUs.
    pub nodes: Option<Vec<String>>,
    /// The GPU model, if it is given.
    pub model: Option<String>,
    /// The number of GPUs.
    pub count: u32,
}

impl GresConf {
    /// Reads a file, with the same arguments as [`SlurmConf::read`](super::SlurmConf::read).
    ///
    /// # Errors
    /// When a line is invalid, or a file can't be included.
    pub fn read(name: &str, text: &str, include: &mut Include<'_>) -> Result<GresConf, SlurmConfError> {
        let (mut gpus, mut notes) = (Vec::new(), Notes::on("gres.conf(5)"));
        walk(name, text, include, &mut |at, pairs| {
            gpus.extend(LineReader { at, notes: &mut notes }.read_gpus(pairs)?);
            Ok(())
        })?;
        Ok(GresConf { name: name.into(), gpus, notes })
    }

    /// Notes on the parts of the file that are ignored or not applied as written.
    pub fn notes(&self) -> Vec<Note> {
        self.notes.clone().into_list()
    }

    /// Completes the node lines from `gres.conf`, and notes contradictions. A line is split if its nodes turn
    /// out to differ.
    pub(super) fn complete(&self, lines: Vec<NodeLine>, notes: &mut Notes) -> Vec<NodeLine> {
        let mut of_node: BTreeMap<&str, Vec<&GpuLine>> = BTreeMap::new();
        for line in &self.gpus {
            for name in line.nodes.iter().flatten() {
                of_node.entry(name).or_default().push(line);
            }
        }
        self.say_missing(&lines, notes);
        let of_all: Vec<&GpuLine> = self.gpus.iter().filter(|line| line.nodes.is_none()).collect();
        let mut completed = Vec::with_capacity(lines.len());
        for line in lines {
            let found = |name: &Arc<str>| match of_node.get(&**name) {
                Some(own) => own.as_slice(),
                None if line.spec.gres.gpus > 0 => &of_all,
                None => &[],
            };
            // Group adjacent nodes that have the same `gres.conf` lines.
            for names in line.names.chunk_by(|one, other| {
                found(one).iter().map(|gpus| &gpus.at).eq(found(other).iter().map(|gpus| &gpus.at))
            }) {
                let mut part = NodeLine {
                    names: names.to_vec(),
                    at: line.at.clone(),
                    spec: line.spec.clone(),
                    topology: line.topology.clone(),
                    ..line
                };
                if let Some(found) = names.first().map(found).filter(|found| !found.is_empty()) {
                    complete(&mut part, found, notes);
                }
                completed.push(part);
            }
        }
        completed
    }

    /// Notes the nodes that appear in `gres.conf` but not in `slurm.conf`.
    fn say_missing(&self, lines: &[NodeLine], notes: &mut Notes) {
        let known: BTreeSet<&str> =
            lines.iter().flat_map(|line| &line.names).map(|name| &**name).collect_tree();
        for line in &self.gpus {
            let missing: Vec<&String> =
                line.nodes.iter().flatten().filter(|name| !known.contains(name.as_str())).collect();
            if !missing.is_empty() {
                notes.add(&line.at, format!("these nodes are not in slurm.conf: {}.", some(&missing)));
            }
        }
    }
}

/// Applies these GPU lines to all nodes of `line`.
fn complete(line: &mut NodeLine, found: &[&GpuLine], notes: &mut Notes) {
    let Some(at) = found.first().map(|first| first.at.clone()) else { return };
    let count = found.iter().fold(0u32, |all, one| all.saturating_add(one.count));
    let models: Vec<(&str, u32)> =
        found.iter().filter_map(|one| Some((one.model.as_deref()?, one.count))).collect();
    let (model, by_model) = describe(&models);
    let (nodes, there, said) = (some(&line.names), &line.at, &mut line.spec.gres);
    let gpus = if count == 1 { "GPU" } else { "GPUs" };
    if said.gpus == 0 {
        let text = format!(
            "{nodes}: {count} {gpus}, but no Gres=gpu in {there}. As in Slurm, no GPUs are allocated."
        );
        notes.add(&at, text);
        return;
    }
    if said.uncounted {
        notes.add(&at, format!("{nodes}: using {count} {gpus}, because {there} gives no count."));
        said.gpus = count;
        said.uncounted = false;
        if !said.by_model.is_empty() {
            said.by_model.clone_from(&by_model);
        }
    } else if said.gpus != count {
        let drained = if count < said.gpus { " (Slurm would drain these nodes)" } else { "" };
        let text = format!(
            "{nodes}: {count} {gpus} here but {} in {there}, which takes precedence{drained}.",
            said.gpus
        );
        notes.add(&at, text);
    }
    match (&said.model, &model) {
        (Some(known), Some(model)) if known != model => {
            notes.add(
                &at,
                format!(
                    "{nodes}: the GPU model is {model} here but {known} in {there}, which takes precedence."
                ),
            );
        }
        (None, None) if said.by_model.is_empty() && said.gpus != count && !by_model.is_empty() => {
            notes.add(&at, format!("{nodes}: the GPU models are ignored, because the counts differ."));
        }
        (None, _) if said.by_model.is_empty() => (said.model, said.by_model) = (model, by_model),
        (Some(known), None) if !by_model.is_empty() => {
            notes.add(
                &at,
                format!(
                    "{nodes}: several GPU models here but only {known} in {there}, which takes precedence."
                ),
            );
        }
        _ => {}
    }
}

impl LineReader<'_> {
    /// Reads a line of a `gres.conf`. `None` if it isn't about GPUs.
    fn read_gpus(&mut self, pairs: &[(&str, &str)]) -> Result<Option<GpuLine>, SlurmConfError> {
        let at = self.at;
        let mut line = GpuLine { at: at.clone(), nodes: None, model: None, count: 0 };
        let (mut name, mut count, mut files, mut detects) = (None, None, None, false);
        for &(key, value) in pairs {
            match key.to_ascii_lowercase().as_str() {
                "nodename" => line.nodes = Some(expand(at, "NodeName", value)?),
                "name" => name = Some(value),
                "type" => line.model = Some(value.to_owned()),
                "count" => count = Some(value),
                "file" => files = Some(self.files(value)?),
                "multiplefiles" => files = Some(1), // all files of one device
                "autodetect" => {
                    detects = true;
                    self.detected(value);
                }
                "cores" | "cpus" | "links" | "flags" => self.notes.not_modelled(at, key),
                "ignore" => self.notes.elsewhere(at, key),
                _ => self.notes.unknown(at, key),
            }
        }
        match name {
            None if detects => return Ok(None),
            None => return Err(SlurmConfError::NoGresName { at: at.clone() }),
            Some(name) if !name.eq_ignore_ascii_case("gpu") => {
                self.notes.not_modelled(at, &format!("Name={name}"));
                return Ok(None);
            }
            Some(_) => {}
        }
        line.count = match (count.map(|count| self.count(count)).transpose()?, files) {
            (Some(count), Some(files)) if count != files => {
                return Err(SlurmConfError::GresCount { at: at.clone(), count, files });
            }
            (count, files) => count.or(files).unwrap_or(1),
        };
        Ok(Some(line))
    }

    fn detected(&mut self, value: &str) {
        if !value.eq_ignore_ascii_case("off") {
            let said =
                format!("AutoDetect={value} needs the real hardware, so the values in the files are used.");
            self.say(said);
        }
    }

    fn count(&self, value: &str) -> Result<u32, SlurmConfError> {
        value.parse().map_err(|_| self.at.wrong("Count", "a whole number", value))
    }

    /// How many devices are named.
    fn files(&self, value: &str) -> Result<u32, SlurmConfError> {
        let files = hosts(value).ok().filter(|files| !files.is_empty());
        let files = files
            .ok_or_else(|| self.at.wrong("File", "a list of devices, such as /dev/nvidia[0-7]", value))?;
        Ok(u32::try_from(files.len()).unwrap_or(u32::MAX))
    }
}
