//! Prevents outputs from overwriting inputs or each other.

use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use switchyard_inputs::options::InputArgs;

use crate::failure::{Failure, refuse};
use crate::options::settings::SettingArgs;
use crate::picture;

/// The files that this call writes, each with its option.
static OUTPUTS: OnceLock<Vec<(&'static str, PathBuf)>> = OnceLock::new();

/// The input files named in a command's arguments.
pub(crate) fn read_by<'a>(input: &'a InputArgs, settings: &'a SettingArgs) -> Vec<&'a Path> {
    let inputs = input.trace.iter().chain(&input.scheduler_config).chain(input.slurm.files());
    let inputs = inputs.chain(&input.scenario).chain(&input.events).chain(&input.reservations);
    inputs.map(PathBuf::as_path).chain(settings.files()).collect()
}

/// Rejects outputs that are also inputs, are named twice or can't be created, before any long work starts.
/// Each output is paired with its option name.
pub(crate) fn check(inputs: &[&Path], outputs: &[(&'static str, Option<&Path>)]) -> Result<(), Failure> {
    let mut taken: Vec<(&'static str, PathBuf)> = Vec::new();
    for (option, path) in outputs.iter().filter_map(|(option, path)| Some((*option, (*path)?))) {
        // Only --output may write to standard output.
        if path.as_os_str() == "-" && option != "--output" {
            return Err(Failure::OnlyFiles { option });
        }
        let folder = path.parent().filter(|folder| !folder.as_os_str().is_empty());
        if let Some(folder) = folder.filter(|folder| !folder.is_dir()) {
            return Err(Failure::NoFolder { path: path.to_owned(), folder: folder.to_owned() });
        }
        if path.is_dir() {
            return Err(Failure::IsFolder { option, path: path.to_owned() });
        }
        if place(path).is_none() {
            continue;
        }
        if inputs.iter().any(|input| is_same(input, path)) {
            return Err(Failure::WritesInput { option, path: path.to_owned() });
        }
        if let Some(&(other, _)) = taken.iter().find(|(_, known)| is_same(known, path)) {
            return refuse!(
                "{option} and {other} would both write to {}; choose a different file for one of them",
                path.display()
            );
        }
        check_ending(option, path)?;
        taken.push((option, path.to_owned()));
    }
    OUTPUTS.get_or_init(|| taken);
    Ok(())
}

/// Refuses an input that no option names, such as an included file, if it is one of the outputs of [`check`].
pub(crate) fn check_found(input: &Path) -> Result<(), Failure> {
    match OUTPUTS.get().into_iter().flatten().find(|(_, output)| is_same(input, output)) {
        Some((option, path)) => Err(Failure::WritesInput { option, path: path.clone() }),
        None => Ok(()),
    }
}

/// Whether two paths refer to the same file, including through symbolic or hard links.
fn is_same(one: &Path, other: &Path) -> bool {
    let same = |(one, other)| one == other || same_file::is_same_file(one, other).unwrap_or(false);
    place(one).zip(place(other)).is_some_and(same)
}

/// Rejects misleading file extensions. Images are SVG or PNG, and output is never compressed.
fn check_ending(option: &'static str, path: &Path) -> Result<(), Failure> {
    let ending = path.extension().unwrap_or_default().to_string_lossy().to_ascii_lowercase();
    let is_one_of = |endings: &[&str]| endings.contains(&ending.as_str());
    let what = if is_one_of(&["gz", "bz2", "xz", "zst", "zip", "7z"]) {
        "uncompressed files"
    } else if ["--curves", "--gantt"].contains(&option) {
        if is_one_of(&["svg", "png"]) {
            return picture::check_format(path);
        }
        ".svg or .png files"
    } else {
        return Ok(());
    };
    refuse!("can't write {}: {option} only writes {what}", path.display())
}

/// A file's canonical path, or `None` for standard streams and devices.
fn place(path: &Path) -> Option<PathBuf> {
    if path.as_os_str() == "-" {
        return None;
    }
    match std::fs::canonicalize(path) {
        Ok(known) => known.is_file().then_some(known),
        // The file doesn't exist yet.
        Err(_) => {
            let folder = path.parent().filter(|folder| !folder.as_os_str().is_empty());
            let folder = std::fs::canonicalize(folder.unwrap_or(Path::new("."))).ok()?;
            Some(folder.join(path.file_name()?))
        }
    }
}
