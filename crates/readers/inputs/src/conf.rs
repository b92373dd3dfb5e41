//! Finds a `slurm.conf` and the files around it.

use std::path::{Path, PathBuf};

use switchyard_site::slurm_conf::{GresConf, SlurmConf, TopologyConf};
use switchyard_site::snapshot::Part;
use switchyard_traces::FileKind;

use crate::input_file::base_name;
use crate::options::SlurmArgs;
use crate::site_files::{Beside, Folder};
use crate::{Error, Session, open, site_files};

/// Reads the Slurm configuration named in `args`, if any, and reports its unused settings.
pub fn read(args: &SlurmArgs, session: &mut Session) -> Result<Option<SlurmConf>, Error> {
    let Some(path) = &args.slurm_conf else { return Ok(None) };
    let text = session.text_of(path)?;
    let wanted = [
        FileKind::SlurmConf,
        FileKind::PrintedConf(Part::Configuration),
        FileKind::PrintedConf(Part::Partitions),
    ];
    let conf = open::parse_as(&open::name_of(path), &text, &wanted, || of_text(path, &text, args, session))?;
    for note in conf.notes() {
        session.say(note.to_string());
    }
    Ok(Some(conf))
}

/// Parses `text` as a `slurm.conf`, along with the files next to it or those that `args` names instead.
pub fn of_text(path: &Path, text: &str, args: &SlurmArgs, session: &Session) -> Result<SlurmConf, Error> {
    Neighbors::around(path, session).conf(text, args)
}

/// Parses `text` as a `topology.conf` or `topology.yaml`.
pub fn topology_of_text(path: &Path, text: &str, session: &Session) -> Result<TopologyConf, Error> {
    Ok(site_files::read_topology(&open::name_of(path), text, &mut Neighbors::around(path, session))?)
}

/// Parses `text` as a `gres.conf`.
pub fn gres_of_text(path: &Path, text: &str, session: &Session) -> Result<GresConf, Error> {
    Ok(site_files::read_gres(&open::name_of(path), text, &mut Neighbors::around(path, session))?)
}

/// Finds files relative to a configuration file.
struct Neighbors<'a> {
    file: &'a Path,
    session: &'a Session,
    /// A note for each file that was found somewhere other than its `Include` path.
    moved: Vec<String>,
}

impl<'a> Neighbors<'a> {
    const fn around(file: &'a Path, session: &'a Session) -> Neighbors<'a> {
        Neighbors { file, session, moved: Vec::new() }
    }

    fn conf(&mut self, text: &str, args: &SlurmArgs) -> Result<SlurmConf, Error> {
        let mut named = Beside::default();
        if let Some(path) = &args.gres_conf {
            named.gres = Some(gres_of_text(path, &self.session.text_of(path)?, self.session)?);
        }
        if let Some(path) = &args.topology_conf {
            named.topology = Some(topology_of_text(path, &self.session.text_of(path)?, self.session)?);
        }
        let mut conf = site_files::read_conf(&open::name_of(self.file), text, self, named)?;
        self.moved.drain(..).for_each(|note| conf.remark(note));
        Ok(conf)
    }

    fn path(&self, path: &str) -> PathBuf {
        self.file.parent().unwrap_or(Path::new("")).join(path)
    }
}

/// A path and its successively shorter suffixes, since copies of a cluster's files are rarely at their
/// original paths.
fn ends(path: &str) -> impl Iterator<Item = &str> {
    std::iter::successors(Some(path), |path| Some(path.split_once('/')?.1))
}

impl Folder for Neighbors<'_> {
    fn open(&mut self, path: &str) -> Result<String, String> {
        let is_other = |end: &&str| {
            self.session.exists(&self.path(end)) && (*end == path || self.path(end) != self.file)
        };
        let found = ends(path).find(is_other).unwrap_or(path);
        if found != path {
            self.moved.push(format!(
                "{} was not found at its Include path, so the local {found} is used instead.",
                base_name(path)
            ));
        }
        self.session.text_of(&self.path(found)).map_err(|error| match error {
            Error::Open { source, .. } => source.to_string(),
            other => other.to_string(),
        })
    }

    fn list(&mut self, folder: &str, pattern: &str) -> Vec<String> {
        // Don't fall back to the slurm.conf folder for a pattern like `*.conf`, which would match all of
        // Slurm's files.
        let mut folders =
            ends(folder).filter(|end| !end.is_empty() || *end == folder || !pattern.starts_with('*'));
        let entries = folders.find_map(|end| self.session.entries_of(&self.path(end)));
        let real = |path: &Path| path.canonicalize().unwrap_or_else(|_| path.to_owned());
        let own = real(self.file);
        let paths = entries.into_iter().flatten();
        let files = paths.filter(|path| self.session.is_file(path) && real(path) != own);
        files.map(|path| open::name_of(&path)).filter(|name| site_files::matches(pattern, name)).collect()
    }

    fn beside(&mut self, name: &str) -> Option<String> {
        (self.file.as_os_str() != "-" && self.session.is_file(&self.path(name))).then(|| name.to_owned())
    }
}
