//! Works out the role of each file that the user picked. A browser may give their names without folders.

use serde::{Deserialize, Serialize};
use switchyard_text::plain_json;
use switchyard_workload::downtime::{Downtime, Table};
use switchyard_workload::{FileKind, kind_of};

use super::folder::{Beside, Folder, matches, read_conf, split};
use super::{SiteError, SiteFiles};

/// Slurm's other files, which look like a `slurm.conf`.
const OTHERS: &str =
    "acct_gather burst_buffer cgroup helpers job_container knl mpi oci plugstack slurmdbd slurmrestd";
const SITE_MEMBERS: [&str; 6] = ["partitions", "qos", "associations", "licenses", "licences", "reservations"];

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

/// Whether a file that starts with `head` should be passed to [`SiteFiles::read`].
pub fn is_site_file(name: &str, head: &str) -> bool {
    possible_role(name, head).is_some()
}

/// The role that a file could have, judging only by its name and text.
fn possible_role(path: &str, text: &str) -> Option<Role> {
    if let Some(members) = plain_json(text).trim_start().strip_prefix('{') {
        // Slurm's JSON output has some of the same keys, but it also has `meta`.
        let first = members.split('"').nth(1)?;
        return (SITE_MEMBERS.contains(&first) && !text.contains("\"meta\":")).then_some(Role::Site);
    }
    let stem = split(path).1.strip_suffix(".conf");
    Some(match (stem, kind_of(path, text.as_bytes())) {
        (Some("slurm"), _) => Role::Main,
        (Some(stem), _) if OTHERS.split(' ').any(|other| other == stem) => Role::Unused,
        (Some("gres"), _) | (_, Ok(FileKind::GresConf)) => Role::Gres,
        (Some("topology"), _) | (_, Ok(FileKind::TopologyConf)) => Role::Topology,
        (Some(_), _) | (_, Ok(FileKind::SlurmConf)) => Role::Main,
        _ => return None,
    })
}

struct File<'a> {
    path: &'a str,
    name: &'a str,
    text: &'a str,
    can_be: Role,
    role: Role,
    /// The path that it was opened as, so that it isn't reused for another path with the same file name.
    opened_as: Option<String>,
}

impl File<'_> {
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
            let downtime = || Table::of(text.as_bytes()).map(Role::Downtime);
            let can_be = possible_role(path, text).or_else(downtime).unwrap_or(Role::Included);
            File { path, name: split(path).1, text, can_be, role: Role::Unused, opened_as: None }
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
            let json = plain_json(file.text);
            let site = serde_json::from_str(&json).map_err(|error| {
                SiteError::new(&file.path, &switchyard_text::json_problem::json_message(&json, &error))
            })?;
            read.own = Some((file.path.to_owned(), site));
        }
        for file in self.files.iter_mut().filter(|file| matches!(file.can_be, Role::Downtime(_))) {
            file.role = file.can_be;
            read.downtime.push(Downtime::read(file.path, file.text.as_bytes())?);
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
