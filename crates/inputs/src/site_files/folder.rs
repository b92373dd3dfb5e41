//! Reads a `slurm.conf` with the files that it includes and those that Slurm reads beside it, wherever files come from.

use switchyard_model::SharedSort;
use switchyard_workload::SlurmConf;
use switchyard_workload::slurm_conf::{GresConf, SlurmConfError, TopologyConf};

use super::SiteError;

/// The files around a configuration. Paths are absolute, or count from the configuration's folder.
pub trait Folder {
    /// The text of a file, or why there is none.
    fn open(&mut self, path: &str) -> Result<String, String>;
    /// The names of the files in `folder` that [match](matches) `pattern`. `folder` is empty or ends in a slash.
    fn list(&mut self, folder: &str, pattern: &str) -> Vec<String>;
    /// The path of the file that stands for `gres.conf`, `topology.conf` or `topology.yaml`.
    fn beside(&mut self, name: &str) -> Option<String>;
}

/// Files that are named in place of those beside the `slurm.conf`.
#[derive(Debug, Default)]
pub struct Beside {
    pub gres: Option<GresConf>,
    pub topology: Option<TopologyConf>,
}

/// What a `slurm.conf` says, together with the files around it.
pub fn read_conf(
    name: &str,
    text: &str,
    folder: &mut dyn Folder,
    named: Beside,
) -> Result<SlurmConf, SiteError> {
    let mut conf = SlurmConf::read(name, text, &mut |path| include(folder, path))?;
    if let Some(gres) = named.gres {
        conf.complete_gres(&gres);
    } else if let Some(path) = folder.beside("gres.conf") {
        conf.complete_gres(&read_gres(&path, &open(folder, &path)?, folder)?);
    }
    if let Some(topology) = named.topology {
        conf.set_topology(topology);
    } else if let Some(path) = topology_beside(folder, &mut conf) {
        conf.set_topology(read_topology(&path, &open(folder, &path)?, folder)?);
    }
    Ok(conf)
}

/// What a `gres.conf` says.
pub fn read_gres(name: &str, text: &str, folder: &mut dyn Folder) -> Result<GresConf, SlurmConfError> {
    GresConf::read(name, text, &mut |path| include(folder, path))
}

/// What a `topology.conf` or `topology.yaml` says.
pub fn read_topology(
    name: &str,
    text: &str,
    folder: &mut dyn Folder,
) -> Result<TopologyConf, SlurmConfError> {
    TopologyConf::read(name, text, &mut |path| include(folder, path))
}

fn open(folder: &mut dyn Folder, path: &str) -> Result<String, SiteError> {
    folder.open(path).map_err(|problem| SiteError::new(&path, &problem))
}

/// The file in which Slurm looks for the switches; says so where it passes one over.
fn topology_beside(folder: &mut dyn Folder, conf: &mut SlurmConf) -> Option<String> {
    let (yaml, other) = (folder.beside("topology.yaml"), folder.beside("topology.conf"));
    let why = match &yaml {
        Some(_) => "Slurm reads topology.yaml instead.",
        None if conf.wants_topology() => return other,
        None => "Slurm only reads it with TopologyPlugin=topology/tree or topology/block.",
    };
    if let Some(other) = other {
        conf.remark(format!("the {other} in the same directory is not used: {why}"));
    }
    yaml
}

/// A pattern reads as a file that includes each match, so that their lines keep their own names and numbers.
fn include(folder: &mut dyn Folder, path: &str) -> Result<String, String> {
    let (parent, pattern) = split(path);
    let mut names = if pattern.contains(['*', '?']) { folder.list(parent, pattern) } else { Vec::new() };
    if names.is_empty() {
        return folder.open(path);
    }
    names.shared_sort();
    names.dedup();
    Ok(names.iter().flat_map(|name| ["Include ", name, "\n"]).collect())
}

/// The folder of a path with its last slash, and the file's own name.
pub(super) fn split(path: &str) -> (&str, &str) {
    path.split_at(path.rfind(['/', '\\']).map_or(0, |slash| slash + 1))
}

/// Whether a file's name fits a pattern with `*` and `?`. As in a shell, these don't stand for a leading dot.
pub fn matches(pattern: &str, name: &str) -> bool {
    name.starts_with('.') == pattern.starts_with('.') && wildmatch::WildMatch::new(pattern).matches(name)
}
