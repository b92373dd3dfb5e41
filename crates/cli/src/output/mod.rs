//! The one place where the command writes files. It never replaces an input, or a file of another kind.
#![allow(clippy::disallowed_methods, reason = "other modules write through this one")]

mod atomic;
mod kind;

use std::fs::File;
use std::io::{self, BufWriter, Read, Write};
use std::path::{Path, PathBuf};

pub(crate) use kind::Kind;
use same_file::Handle;

use crate::failure::{Failure, refuse};
use crate::{picture, session};

/// Paths of open file descriptors. These are written in place, since a rename would bypass the shell's open file.
const DESCRIPTORS: [&str; 4] = ["/dev/stdout", "/dev/stderr", "/dev/fd", "/proc"];

/// These say nothing about a file's format. Neither does a number or a date.
const NEUTRAL_EXTENSIONS: [&str; 8] = ["bak", "dat", "log", "new", "out", "part", "tmp", "txt"];

/// A file that may be written. Create it before any long work, so that a mistake is reported at once.
#[derive(Debug)]
pub(crate) struct Output {
    /// The option that names it, for messages.
    option: &'static str,
    path: PathBuf,
    kind: Kind,
}

impl Output {
    pub(crate) fn new(option: &'static str, path: &Path, kind: Kind) -> Result<Output, Failure> {
        if path.as_os_str() == "-" {
            return Err(Failure::OnlyFiles { option });
        }
        if let Some(folder) = folder_of(path).filter(|folder| !folder.is_dir()) {
            return Err(Failure::NoFolder { path: path.to_owned(), folder: folder.to_owned() });
        }
        if path.is_dir() {
            return Err(Failure::IsFolder { option, path: path.to_owned() });
        }
        let output = Output { option, path: path.to_owned(), kind };
        if !output.is_stream() {
            output.check_extension()?;
        }
        output.check_existing().map(|()| output)
    }

    /// The file of an option, if it is given.
    pub(crate) fn named(
        option: &'static str,
        path: Option<&Path>,
        kind: Kind,
    ) -> Result<Option<Output>, Failure> {
        path.map(|path| Output::new(option, path, kind)).transpose()
    }

    /// The file of `--output`, or `None` for standard output.
    pub(crate) fn or_stdout(path: Option<&Path>, kind: Kind) -> Result<Option<Output>, Failure> {
        Output::named("--output", path.filter(|path| path.as_os_str() != "-"), kind)
    }

    pub(crate) fn path(&self) -> &Path {
        &self.path
    }

    /// Whether it is a pipe, a device or an open file descriptor.
    pub(crate) fn is_stream(&self) -> bool {
        self.path.exists() && !self.path.is_file()
            || DESCRIPTORS.iter().any(|name| self.path.starts_with(name))
    }

    pub(crate) fn replace(&self, content: impl AsRef<[u8]>) -> Result<(), Failure> {
        self.write(|out| out.write_all(content.as_ref()))
    }

    pub(crate) fn write<T>(&self, fill: impl FnOnce(&mut dyn Write) -> io::Result<T>) -> Result<T, Failure> {
        self.check_existing()?;
        let fill = |file: &File| {
            let mut out = BufWriter::with_capacity(1 << 16, file);
            fill(&mut out).and_then(|result| out.flush().map(|()| result))
        };
        let is_broken_link = self.path.is_symlink() && !self.path.exists();
        let written = if self.is_stream() || is_broken_link {
            File::options().append(true).create(true).open(&self.path).and_then(|file| fill(&file))
        } else {
            atomic::replace(&self.path, fill)
        };
        written.map_err(|source| self.failed(source))
    }

    /// Opens or creates the file, and keeps its contents.
    pub(crate) fn open_to_resume(&self) -> Result<File, Failure> {
        self.check_existing()?;
        let file = File::options().read(true).write(true).create(true).truncate(false).open(&self.path);
        file.map_err(|source| self.failed(source))
    }

    pub(crate) fn failed(&self, source: io::Error) -> Failure {
        Failure::Write { path: self.path.clone(), source }
    }

    /// Whether `path` is this file, including through symbolic or hard links. `-` is standard input.
    pub(crate) fn is_at(&self, path: &Path) -> bool {
        // Opening a named pipe would block.
        let handle = |path: &Path| path.is_file().then(|| Handle::from_path(path).ok()).flatten();
        let other = || if path.as_os_str() == "-" { Handle::stdin().ok() } else { handle(path) };
        handle(&self.path).is_some_and(|own| other() == Some(own))
    }

    /// Refuses to replace an input, or a file of another kind. It runs again for each write, when all inputs are known.
    fn check_existing(&self) -> Result<(), Failure> {
        let Output { option, path, kind } = self;
        if session::files_read().iter().any(|input| self.is_at(input)) {
            return Err(Failure::WritesInput { option, path: path.clone() });
        }
        if self.is_stream() || !path.exists() {
            return Ok(());
        }
        let mut head = Vec::new();
        let read = File::open(path).and_then(|file| file.take(kind.head_bytes()).read_to_end(&mut head));
        if read.map_err(|source| self.failed(source))? == 0 || kind.matches(path, &head) {
            return Ok(());
        }
        refuse!(
            "{option} would overwrite {}, which is not {} from Switchyard; choose a different name, or move that file",
            path.display(),
            kind.noun()
        )
    }

    /// Refuses a name that promises a different format than the one that is written.
    fn check_extension(&self) -> Result<(), Failure> {
        let extension = self.path.extension().unwrap_or_default().to_string_lossy().to_ascii_lowercase();
        let is_neutral =
            NEUTRAL_EXTENSIONS.contains(&&*extension) || !extension.contains(char::is_alphabetic);
        let own = self.kind.extensions();
        match (self.kind, own.contains(&&*extension)) {
            (Kind::Picture, true) => picture::check_format(&self.path),
            (_, true) => Ok(()),
            // The extension of a picture chooses its format.
            (kind, false) if is_neutral && kind != Kind::Picture => Ok(()),
            _ => refuse!(
                "can't write {}: {} only writes {} files",
                self.path.display(),
                self.option,
                switchyard_format::listed(own.iter().map(|own| format!(".{own}")).collect(), "or")
            ),
        }
    }

    /// Where the file is or will be, with its links resolved.
    fn place(&self) -> Option<PathBuf> {
        let folder = || folder_of(&self.path).unwrap_or(Path::new(".")).canonicalize().ok();
        self.path.canonicalize().ok().or_else(|| Some(folder()?.join(self.path.file_name()?)))
    }
}

/// Splits a file that was being appended to into its complete lines, and the rest. That may end inside a character.
pub(crate) fn split_torn_line(bytes: &[u8]) -> (&[u8], &[u8]) {
    bytes.split_at(bytes.iter().rposition(|byte| *byte == b'\n').map_or(0, |at| at + 1))
}

fn folder_of(path: &Path) -> Option<&Path> {
    path.parent().filter(|folder| !folder.as_os_str().is_empty())
}

/// Refuses two options that name the same file.
pub(crate) fn check_distinct(outputs: &[&Option<Output>]) -> Result<(), Failure> {
    let files: Vec<&Output> =
        outputs.iter().copied().flatten().filter(|output| !output.is_stream()).collect();
    for (index, one) in files.iter().enumerate() {
        if let Some(other) = files[..index].iter().find(|other| other.place() == one.place()) {
            return refuse!(
                "{} and {} would both write to {}; choose a different file for one of them",
                one.option,
                other.option,
                one.path.display()
            );
        }
    }
    Ok(())
}

/// Creates a folder for outputs, along with its parents.
pub(crate) fn create_folder(path: &Path) -> Result<(), Failure> {
    std::fs::create_dir_all(path).map_err(|source| Failure::Write { path: path.to_owned(), source })
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use clap::{Command, ValueHint};

    /// The arguments that only name files to read. All others must be in the table that `tests/all/outputs.rs` runs.
    const INPUTS: [&str; 20] = [
        "answers",
        "article",
        "backtest",
        "events",
        "file",
        "files",
        "fleet",
        "from",
        "gres_conf",
        "lab",
        "nodes",
        "pods",
        "reservations",
        "scenario",
        "scheduler_config",
        "script",
        "shards",
        "slurm_conf",
        "topology_conf",
        "trace",
    ];

    fn outputs(command: &Command, prefix: &str) -> BTreeSet<String> {
        let paths = command.get_arguments().filter(|arg| arg.get_value_hint() == ValueHint::AnyPath);
        let own = paths.map(|arg| arg.get_id().as_str()).filter(|id| !INPUTS.contains(id));
        let nested =
            command.get_subcommands().flat_map(|sub| outputs(sub, &format!("{prefix}{} ", sub.get_name())));
        own.map(|id| format!("{prefix}{id}")).chain(nested).collect()
    }

    #[test]
    fn every_output_option_is_tested() {
        let rows = include_str!("../../tests/all/outputs.txt").lines().filter(|line| !line.starts_with('#'));
        let tested = rows.filter_map(|row| Some(row.split('|').next()?.trim().to_owned())).collect();
        assert_eq!(outputs(&crate::help::command(), ""), tested);
    }
}
