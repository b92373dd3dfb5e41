//! Finds a `slurm.conf` and the files around it on the disk.

use std::path::{Path, PathBuf};

use switchyard_experiment::site_files::{self, Beside, Folder};
use switchyard_workload::SlurmConf;
use switchyard_workload::slurm_conf::{GresConf, TopologyConf};

use crate::failure::Failure;
use crate::options::input::SlurmArgs;
use crate::{open, paths, show};

/// Reads the files of the options, if there are any, and says what of them is not used.
pub(crate) fn read(args: &SlurmArgs) -> Result<Option<SlurmConf>, Failure> {
    let Some(path) = &args.slurm_conf else { return Ok(None) };
    let conf = of_text(path, &open::text_of(path)?, args)?;
    for note in conf.notes() {
        show::say(&note.to_string());
    }
    Ok(Some(conf))
}

/// What a `slurm.conf` says that has this text, with the files beside it; `args` may name others.
pub(crate) fn of_text(path: &Path, text: &str, args: &SlurmArgs) -> Result<SlurmConf, Failure> {
    Disk::around(path).conf(text, args)
}

/// What a `topology.conf` or `topology.yaml` says that has this text.
pub(crate) fn topology_of_text(path: &Path, text: &str) -> Result<TopologyConf, Failure> {
    let mut disk = Disk::around(path);
    let read = site_files::read_topology(&open::name_of(path), text, &mut disk)?;
    disk.check_opened().map(|()| read)
}

/// What a `gres.conf` says that has this text.
pub(crate) fn gres_of_text(path: &Path, text: &str) -> Result<GresConf, Failure> {
    let mut disk = Disk::around(path);
    let read = site_files::read_gres(&open::name_of(path), text, &mut disk)?;
    disk.check_opened().map(|()| read)
}

/// The files around one file.
struct Disk<'a> {
    file: &'a Path,
    /// A sentence for each that was found elsewhere than its `Include` says.
    moved: Vec<String>,
    opened: Vec<PathBuf>,
}

impl Disk<'_> {
    const fn around(file: &Path) -> Disk<'_> {
        Disk { file, moved: Vec::new(), opened: Vec::new() }
    }

    fn conf(&mut self, text: &str, args: &SlurmArgs) -> Result<SlurmConf, Failure> {
        let mut named = Beside::default();
        if let Some(path) = &args.gres_conf {
            named.gres = Some(gres_of_text(path, &open::text_of(path)?)?);
        }
        if let Some(path) = &args.topology_conf {
            named.topology = Some(topology_of_text(path, &open::text_of(path)?)?);
        }
        let mut conf = site_files::read_conf(&open::name_of(self.file), text, self, named)?;
        self.check_opened()?;
        self.moved.drain(..).for_each(|said| conf.remark(said));
        Ok(conf)
    }

    fn check_opened(&self) -> Result<(), Failure> {
        self.opened.iter().try_for_each(|path| paths::check_found(path))
    }

    fn path(&self, path: &str) -> PathBuf {
        self.file.parent().unwrap_or(Path::new("")).join(path)
    }
}

/// A path, then ever shorter ends of it: a copy of a cluster's files rarely lies where they lay there.
fn ends(path: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Some(path), |path| Some(path.split_once('/')?.1))
}

impl Folder for Disk<'_> {
    fn open(&mut self, path: &str) -> Result<String, String> {
        let is_other = |end: &&str| self.path(end).exists() && (*end == path || self.path(end) != self.file);
        let found = ends(path).find(is_other).unwrap_or(path);
        if found != path {
            self.moved.push(format!("{path} was not found, so the local {found} is used instead."));
        }
        self.opened.push(self.path(found));
        open::text_of(&self.path(found)).map_err(|error| match error {
            Failure::Open { source, .. } => source.to_string(),
            other => other.to_string(),
        })
    }

    fn list(&mut self, folder: &str, pattern: &str) -> Vec<String> {
        // Beside the slurm.conf, another folder's `*.conf` would take all of Slurm's files.
        let mut folders =
            ends(folder).filter(|end| !end.is_empty() || *end == folder || !pattern.starts_with('*'));
        let entries = folders.find_map(|end| self.path(end).join(".").read_dir().ok());
        let own = self.file.canonicalize().ok();
        let paths = entries.into_iter().flatten().flatten().map(|entry| entry.path());
        let files = paths.filter(|path| path.is_file() && path.canonicalize().ok() != own);
        files.map(|path| open::name_of(&path)).filter(|name| site_files::matches(pattern, name)).collect()
    }

    fn beside(&mut self, name: &str) -> Option<String> {
        (self.file.as_os_str() != "-" && self.path(name).is_file()).then(|| name.to_owned())
    }
}
