//! Finds the data that tests read: our own recordings in this folder, and third-party traces. Also sizes the data that
//! they generate.
//!
//! Third-party traces are not in the repository. A test that reads some must name them, as in
//! `#[ignore = "needs a.swf, golden/fgd_*"]`. `cargo xtask test` runs it if they are all present, and lists it as
//! skipped otherwise.
#![allow(clippy::unwrap_used, clippy::panic, reason = "a missing file must fail the test")]

use std::path::{Path, PathBuf};
use std::{env, fs, io};

/// The root of the repository. Cargo names the crate under test at run time, which matters when checkouts share a
/// target directory.
fn root() -> PathBuf {
    let package = env::var_os("CARGO_MANIFEST_DIR").unwrap_or_else(|| env!("CARGO_MANIFEST_DIR").into());
    Path::new(&package)
        .ancestors()
        .find(|folder| folder.join("tests/data/lib.rs").exists())
        .unwrap()
        .to_owned()
}

/// Starts every name in a [`marked`] file.
pub const MARKER: &str = "zzsecret";

/// A sample in `traces/`, such as `sample/jobs.txt`, with [`MARKER`] in front of every name in it.
pub fn marked(sample: &str) -> String {
    let names = [
        "user0", "user1", "vision", "climate", "language", "robotics", "genomics", "batch", "sample", "gpu[",
        "gpu-", "h100", "align", "fold", "dock", "ocean", "screen",
    ];
    let text = fs::read_to_string(root().join("traces").join(sample)).unwrap();
    let text = text.replace("Gres=gpu:8", "Gres=gpu:h100:8 Feature=ocean");
    names.iter().fold(text, |text, name| text.replace(name, &format!("{MARKER}{name}")))
}

/// The path of a recording that is stored uncompressed, such as `slurm/slurm.conf`, or of a folder of recordings.
pub fn recording_path(name: &str) -> PathBuf {
    root().join("tests/data").join(name)
}

/// The text of a recording, whether it is stored as `name` or as `name.gz`.
pub fn recording(name: &str) -> String {
    let text = match fs::File::open(recording_path(&format!("{name}.gz"))) {
        Ok(file) => io::read_to_string(flate2::read::GzDecoder::new(file)),
        Err(_) => fs::read_to_string(recording_path(name)),
    };
    text.unwrap_or_else(|error| panic!("can't read the recording {name}: {error}"))
}

/// The paths in a folder, without hidden files such as the `.DS_Store` that Finder leaves behind.
pub fn files_in(folder: impl AsRef<Path>) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).unwrap().map(Result::unwrap);
    entries
        .filter(|entry| !entry.file_name().to_string_lossy().starts_with('.'))
        .map(|entry| entry.path())
        .collect()
}

/// The entries of a folder of recordings in alphabetical order, named as [`recording`] takes them.
pub fn recordings_in(folder: &str) -> Vec<String> {
    let mut names = Vec::new();
    for path in files_in(recording_path(folder)) {
        let name = path.file_name().unwrap().to_string_lossy();
        names.push(format!("{folder}/{}", name.trim_end_matches(".gz")));
    }
    names.sort();
    names
}

/// The folder of third-party traces: `SWITCHYARD_TRACES`, or `traces/external`. It may not exist.
pub fn traces_folder() -> PathBuf {
    root().join(env::var_os("SWITCHYARD_TRACES").unwrap_or_else(|| "traces/external".into()))
}

/// The path of a third-party trace, as a command-line argument.
///
/// # Panics
/// If the trace is missing.
pub fn trace_path(name: &str) -> String {
    let path = traces_folder().join(name);
    assert!(
        path.exists(),
        "{} is missing. See docs/evidence/validation.md#third-party-traces.",
        path.display()
    );
    path.into_os_string().into_string().unwrap()
}

/// The bytes of a third-party trace.
pub fn trace_bytes(name: &str) -> Vec<u8> {
    fs::read(trace_path(name)).unwrap()
}

/// The text of a third-party trace.
pub fn trace_text(name: &str) -> String {
    fs::read_to_string(trace_path(name)).unwrap()
}

/// How many cases a random search draws, or how large a generated input is: `full` times `SWITCHYARD_TEST_SCALE`, rounded
/// up. That defaults to 0.1. The release check sets it to 1, and a larger number gives a longer search.
pub fn scaled(full: u32) -> u32 {
    let scale = env::var("SWITCHYARD_TEST_SCALE").map_or(Ok(0.1), |scale| scale.parse());
    let Some(scale) = scale.ok().filter(|&scale: &f64| scale > 0.0) else {
        panic!("SWITCHYARD_TEST_SCALE must be a positive number");
    };
    (f64::from(full) * scale).ceil() as u32
}

/// The seeds of a random search that has `full` cases in the release check.
pub fn seeds(full: u32) -> std::ops::Range<u64> {
    0..scaled(full).into()
}

/// Whether the searches are smaller than in the release check, so that they can't be expected to reach every rare case.
pub fn is_short() -> bool {
    scaled(100) < 100
}
