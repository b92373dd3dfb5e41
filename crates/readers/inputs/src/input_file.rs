//! A file that the user dropped or picked.

use std::sync::Arc;

use serde::{Deserialize, Serialize};
use switchyard_model::{RunDigest, SharedSort};
use switchyard_text::text_of;
use switchyard_traces::ReadOptions;

use crate::Error;

/// Larger files are rejected.
pub const MOST_BYTES: usize = 256 << 20;
/// Larger files stay in the browser's storage, and only workers read their bytes.
pub const MOST_IN_PAGE: usize = 8_000_000;

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct InputFile {
    /// The file name, including its path if it was added as part of a folder.
    pub name: Arc<str>,
    /// The contents, which are sent to a worker separately because they are too large for JSON. Empty in the
    /// page if the file is stored.
    #[serde(skip)]
    pub bytes: Arc<[u8]>,
    /// The file's ID in the browser's storage, where it stays until the last clone is dropped.
    #[serde(skip)]
    pub stored: Option<Arc<u32>>,
    #[serde(skip)]
    pub size: u64,
    pub checksums: Checksums,
    /// Whether it is a trace with recorded waits. That is known once it has been examined.
    pub has_waits: bool,
    /// Whether it has Kubernetes objects. That is known once it has been examined.
    pub is_dump: bool,
    /// Whether it is the job table inside a lab, which the page reads without a worker.
    pub is_inline: bool,
}

/// Checksums of a file as it is, with LF line endings, and with CRLF line endings.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Checksums {
    pub exact: u32,
    pub lf: u32,
    pub crlf: u32,
}

impl Checksums {
    pub fn contains(self, checksum: u32) -> bool {
        [self.exact, self.lf, self.crlf].contains(&checksum)
    }
}

impl InputFile {
    pub fn new(name: &str, bytes: &[u8]) -> Self {
        InputFile { checksums: checksums(bytes), ..Self::unexamined(name, bytes.into()) }
    }

    /// Creates a file without checksums. They are computed when it is examined.
    pub fn unexamined(name: &str, bytes: Arc<[u8]>) -> Self {
        InputFile {
            name: name.into(),
            size: bytes.len() as u64,
            bytes,
            stored: None,
            checksums: Checksums::default(),
            has_waits: false,
            is_dump: false,
            is_inline: false,
        }
    }

    /// The job table inside a lab.
    pub fn inline(name: &str, bytes: &[u8]) -> Self {
        InputFile { is_inline: true, ..Self::new(name, bytes) }
    }

    pub fn stored(name: &str, size: u64, id: Arc<u32>) -> Self {
        InputFile { size, stored: Some(id), ..Self::unexamined(name, Arc::default()) }
    }

    /// The page's options for reading traces. Damaged rows are skipped and counted in the report.
    pub fn options() -> ReadOptions {
        ReadOptions { skip_damaged: true, ..ReadOptions::default() }
    }

    pub fn text(&self) -> Result<String, Error> {
        Ok(text_of(&self.name, &self.bytes)?)
    }

    /// An error that names this file.
    pub fn invalid(&self, problem: &impl ToString) -> Error {
        Error::Invalid { file: self.name.to_string(), problem: problem.to_string() }
    }

    pub fn is_packed(&self) -> bool {
        switchyard_text::unpack::Compression::of(&self.bytes).is_some()
    }

    pub fn base_name(&self) -> &str {
        base_name(&self.name)
    }
}

/// Compares names and checksums, so both files must have been examined.
impl PartialEq for InputFile {
    fn eq(&self, other: &Self) -> bool {
        self.checksums == other.checksums && self.name == other.name
    }
}

pub fn base_name(path: &str) -> &str {
    path.rsplit(['/', '\\']).next().unwrap_or(path)
}

/// `text` with each of these paths shortened to its base name.
pub fn with_base_names(text: &str, paths: &[impl AsRef<str>]) -> String {
    // `./` gives nothing away, and keeps a name that starts with a dash from being an option.
    let has_folder = |path: &&str| path.strip_prefix("./") != Some(base_name(path));
    let mut paths: Vec<&str> = paths.iter().map(AsRef::as_ref).filter(has_folder).collect();
    // One path can be the end of another.
    paths.shared_sort_by_key(|path| std::cmp::Reverse(path.len()));
    paths.into_iter().fold(text.to_owned(), |text, path| text.replace(path, base_name(path)))
}

pub fn checksums(bytes: &[u8]) -> Checksums {
    let mut copy = Vec::with_capacity(bytes.len() + bytes.len() / 16);
    let mut with = |ending: &[u8]| {
        copy.clear();
        for line in bytes.split_inclusive(|byte| *byte == b'\n') {
            let bare = line.strip_suffix(b"\r\n").or_else(|| line.strip_suffix(b"\n"));
            copy.extend_from_slice(bare.unwrap_or(line));
            copy.extend_from_slice(if bare.is_some() { ending } else { b"" });
        }
        checksum(&copy)
    };
    Checksums { exact: checksum(bytes), lf: with(b"\n"), crlf: with(b"\r\n") }
}

/// One checksum for several files, whatever their names, order and line endings.
pub fn joint_checksum(files: &[InputFile]) -> u32 {
    files.iter().fold(0, |sum, file| sum.wrapping_add(file.checksums.lf))
}

/// A short checksum, which is enough to detect that the wrong file was opened.
pub fn checksum(bytes: &[u8]) -> u32 {
    let mut digest = RunDigest::default();
    digest.absorb(bytes);
    digest.0 as u32
}
