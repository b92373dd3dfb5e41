//! Reads a `slurm.conf`, its includes and the related files that Slurm reads, from any source of files.

use switchyard_model::SharedSort;
use switchyard_site::slurm_conf::{GresConf, SlurmConf, SlurmConfError, TopologyConf};

use super::SiteError;

/// Access to the files near a configuration. Paths are absolute, or relative to the configuration's folder.
pub trait Folder {
    /// Reads a file as text, or returns an error message.
    fn open(&mut self, path: &str) -> Result<String, String>;
    /// The names of the files in `folder` that [match](matches()) `pattern`. `folder` is empty or ends in a slash.
    fn list(&mut self, folder: &str, pattern: &str) -> Vec<String>;
    /// The path of the file to use as `gres.conf`, `topology.conf` or `topology.yaml`.
    fn beside(&mut self, name: &str) -> Option<String>;
}

/// Files that override those next to the `slurm.conf`.
#[derive(Debug, Default)]
pub struct Beside {
    pub gres: Option<GresConf>,
    pub topology: Option<TopologyConf>,
}

/// Parses a `slurm.conf` and its related files.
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

/// Parses a `gres.conf`.
pub fn read_gres(name: &str, text: &str, folder: &mut dyn Folder) -> Result<GresConf, SlurmConfError> {
    GresConf::read(name, text, &mut |path| include(folder, path))
}

/// Parses a `topology.conf` or `topology.yaml`.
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

/// The topology file that Slurm would read. Adds a note if a `topology.conf` is ignored.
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

/// Reads an included file. A pattern expands to one `Include` per match, so that messages have the right file
/// names and line numbers.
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

/// Splits a path into its folder, with the trailing slash, and its file name.
pub(super) fn split(path: &str) -> (&str, &str) {
    path.split_at(path.rfind(['/', '\\']).map_or(0, |slash| slash + 1))
}

/// Whether a file name matches a pattern with `*` and `?`. As in a shell, wildcards don't match a leading
/// dot.
pub fn matches(pattern: &str, name: &str) -> bool {
    name.starts_with('.') == pattern.starts_with('.') && wildmatch::WildMatch::new(pattern).matches(name)
}
