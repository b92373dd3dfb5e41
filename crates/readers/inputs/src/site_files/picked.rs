//! Works out the role of each file that the user picked. A browser may give their names without folders.

use serde::{Deserialize, Serialize};
use switchyard_text::ReadError;
use switchyard_traces::downtime::{Downtime, Table};
use switchyard_traces::{FileKind, classify};

use super::folder::{Beside, Folder, matches, read_conf, split};
use super::{SiteError, SiteFiles};

/// Slurm's other files, which look like a `slurm.conf`.
const OTHERS: &str =
    "acct_gather burst_buffer cgroup helpers job_container knl mpi oci plugstack slurmdbd slurmrestd";

/// What a file is used for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Role {
    Main,
    Included,
    Gres,
    Topology,
    Site,
    Downtime(#[serde(with = "SerializedTable")] Table),
    /// The file is ignored, and a note explains why.
    Unused,
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "Table")]
enum SerializedTable {
    Events,
    Reservations,
}

impl Role {
    /// The label to show next to the file's name.
    pub const fn words(self) -> &'static str {
        match self {
            Role::Main => "main configuration",
            Role::Included => "included",
            Role::Gres => "GPU configuration",
            Role::Topology => "network topology",
            Role::Site => "site file",
            Role::Downtime(Table::Events) => "node events",
            Role::Downtime(Table::Reservations) => "past reservations",
            Role::Unused => "not used",
        }
    }
}

/// The role that a file could have, judging only by its name and kind. Any text could be included.
fn possible_role(name: &str, kind: &Result<FileKind, ReadError>) -> Role {
    match kind {
        _ if OTHERS.split(' ').any(|other| name.strip_suffix(".conf") == Some(other)) => Role::Unused,
        Ok(FileKind::SlurmConf | FileKind::PrintedConf(_)) => Role::Main,
        Ok(FileKind::GresConf) => Role::Gres,
        Ok(FileKind::TopologyConf | FileKind::PrintedTopology) => Role::Topology,
        Ok(FileKind::Site) => Role::Site,
        Ok(FileKind::Downtime(table)) => Role::Downtime(*table),
        _ if name == "slurm.conf" => Role::Main,
        _ => Role::Included,
    }
}

struct File<'a> {
    path: &'a str,
    name: &'a str,
    text: &'a str,
    kind: Result<FileKind, ReadError>,
    can_be: Role,
    role: Role,
    /// The path that it was opened as, so that it isn't reused for another path with the same file name.
    opened_as: Option<String>,
}

impl File<'_> {
    /// What the file is, if that is known.
    const fn known_kind(&self) -> Option<&'static str> {
        match self.kind {
            Ok(kind) => Some(kind.description().0),
            Err(ReadError::OtherKind { kind, .. }) => Some(kind),
            Err(_) => None,
        }
    }

    /// The rest of each line that begins with this word.
    fn after(&self, word: &'static str) -> impl Iterator<Item = &str> {
        let parts = self.text.lines().filter_map(|line| line.trim_start().split_at_checked(word.len()));
        parts.filter(|(first, _)| first.eq_ignore_ascii_case(word)).map(|(_, rest)| rest)
    }

    fn has(&self, word: &'static str) -> bool {
        self.after(word).next().is_some()
    }

    /// The number of trailing path components that it shares with `path`.
    fn likeness(&self, path: &str) -> usize {
        self.path.rsplit(['/', '\\']).zip(path.rsplit('/')).take_while(|(own, other)| own == other).count()
    }
}

struct Picked<'a> {
    files: Vec<File<'a>>,
    /// The names and patterns in all the files' `Include` lines, without folders.
    included: Vec<String>,
    /// The folder of the main file.
    home: &'a str,
    /// The role of the file whose includes are being read.
    reading: Role,
    /// If set, missing files are recorded here and treated as empty.
    missing: Option<Vec<String>>,
}

impl<'a> Picked<'a> {
    fn new(files: &[(&'a str, &'a str)]) -> Picked<'a> {
        let file = |&(path, text): &(&'a str, &'a str)| {
            let (name, kind) = (split(path).1, classify(path, text));
            File {
                path,
                name,
                text,
                can_be: possible_role(name, &kind),
                kind,
                role: Role::Unused,
                opened_as: None,
            }
        };
        let files: Vec<File<'_>> = files.iter().map(file).collect();
        let paths =
            files.iter().flat_map(|file| file.after("include")).filter_map(|rest| rest.split('#').next());
        let included = paths.map(|path| split(path.trim().trim_matches('"')).1.replace("%c", "*")).collect();
        Picked { files, included, home: "", reading: Role::Main, missing: None }
    }

    fn read(&mut self) -> Result<SiteFiles, SiteError> {
        let mut read = SiteFiles::default();
        let included = &self.included;
        let main = self.files.iter_mut().filter(|file| file.can_be == Role::Main).max_by_key(|file| {
            [
                file.name == "slurm.conf",
                !included.iter().any(|name| name == file.name),
                !included.iter().any(|pattern| matches(pattern, file.name)),
                file.has("include"),
                file.has("clustername") || file.has("slurmctldhost"),
                file.has("nodename"),
            ]
        });
        if let Some(main) = main {
            (main.role, main.opened_as) = (Role::Main, Some(main.name.to_owned()));
            let (name, text) = (main.name, main.text);
            self.home = split(main.path).0;
            read.conf = Some(read_conf(name, text, self, Beside::default())?);
        }
        if let Some(file) = self.files.iter_mut().rfind(|file| file.can_be == Role::Site) {
            file.role = Role::Site;
            let site =
                switchyard_json::read(file.text).map_err(|error| SiteError::new(&file.path, &error))?;
            read.own = Some((file.path.to_owned(), site));
        }
        for file in self.files.iter_mut().filter(|file| matches!(file.can_be, Role::Downtime(_))) {
            file.role = file.can_be;
            read.downtime.push(Downtime::read(file.path, file.text)?);
        }
        read.roles = self.files.iter().map(|file| (file.path.to_owned(), file.role)).collect();
        for file in self.files.iter().filter(|file| file.role == Role::Unused) {
            let why = self.why_unused(file);
            read.notes.extend(why.iter().map(|why| format!("{} is not used: {why}.", file.path)));
            read.unused.push((file.path.to_owned(), why));
        }
        Ok(read)
    }

    fn why_unused(&self, file: &File<'_>) -> Option<String> {
        let holder = |role| self.files.iter().find(|other| other.role == role).map(|other| other.path);
        let why = match (file.can_be, holder(file.can_be), holder(Role::Main)) {
            (Role::Unused, ..) => "Switchyard does not read this Slurm file".to_owned(),
            _ if file.text.trim().is_empty() => "it is empty".to_owned(),
            (Role::Included, ..) if let Some(kind) = file.known_kind() => format!("it is {kind}"),
            (Role::Included, _, None) => "its format isn't recognized".to_owned(),
            (Role::Main | Role::Included, _, Some(main)) => format!("{main} does not include it"),
            (_, Some(other), _) => format!("{other} is used instead"),
            (_, None, None) => "add the slurm.conf that it belongs to".to_owned(),
            // The slurm.conf's notes already explain why the topology is ignored.
            (_, None, Some(_)) => return None,
        };
        Some(why)
    }
}

impl Folder for Picked<'_> {
    fn open(&mut self, path: &str) -> Result<String, String> {
        let whole = format!("{}{path}", self.home);
        let fits = |file: &&mut File<'_>| {
            file.name == split(path).1 && file.opened_as.as_ref().is_none_or(|known| known == path)
        };
        let found =
            self.files.iter_mut().filter(fits).max_by_key(|file| (file.path == whole, file.likeness(&whole)));
        let Some(file) = found else {
            let missing = self.missing.as_mut().ok_or("it is not among the files provided; add it")?;
            missing.push(path.to_owned());
            return Ok(String::new());
        };
        if matches!(file.can_be, Role::Gres | Role::Topology) && file.can_be != self.reading {
            (file.role, self.reading) = (file.can_be, file.can_be);
        } else if file.role == Role::Unused {
            file.role = Role::Included;
        }
        file.opened_as = Some(path.to_owned());
        Ok(file.text.to_owned())
    }

    fn list(&mut self, folder: &str, pattern: &str) -> Vec<String> {
        // Without folders, `*.conf` would also match gres.conf, and files that are already included by name.
        let fits = |file: &&File<'_>| {
            file.role == Role::Unused
                && [self.reading, Role::Included].contains(&file.can_be)
                && matches(pattern, file.name)
                && !self.included.iter().any(|name| name == file.name)
        };
        let likeness = |file: &File<'_>| file.likeness(&format!("{}{folder}{}", self.home, file.name));
        let best = self.files.iter().filter(fits).map(likeness).max();
        let found = self.files.iter().filter(fits).filter(|file| Some(likeness(file)) == best);
        found.map(|file| file.name.to_owned()).collect()
    }

    fn beside(&mut self, name: &str) -> Option<String> {
        let role = if name == "gres.conf" { Role::Gres } else { Role::Topology };
        let is_yaml = |name: &str| matches!(name.rsplit('.').next(), Some("yaml" | "yml"));
        let fits = |file: &&File<'_>| {
            file.can_be == role && file.role == Role::Unused && is_yaml(file.name) == is_yaml(name)
        };
        let found = self.files.iter().filter(fits).max_by_key(|file| file.name == name);
        found.map(|file| file.name.to_owned())
    }
}

/// The configuration, the site, the roles, and a note for each file that is not used.
pub(super) fn read(files: &[(&str, &str)]) -> Result<SiteFiles, SiteError> {
    Picked::new(files).read().map_err(|mut error| {
        // Read again to find all the missing files, so that the user can add them at once.
        let mut again = Picked { missing: Some(Vec::new()), ..Picked::new(files) };
        drop(again.read());
        error.missing = again.missing.unwrap_or_default();
        if let Some(more) = error.missing.get(1..).filter(|more| !more.is_empty()) {
            error.message = format!("{}, as well as {}", error.message, more.join(", "));
        }
        error
    })
}
