//! Opens files; `-` is standard input.

use std::ffi::OsStr;
use std::io::{BufRead, Cursor, Read};
use std::path::{Path, PathBuf};

#[cfg(not(target_family = "wasm"))]
use crate::decode;
use crate::{Error, Session};

/// Whether this build reads files. Code that depends on the answer, or follows [`Session::check_readers`], isn't linked without it.
pub const HAS_READERS: bool = cfg!(feature = "readers");

/// The number of leading bytes used to detect a file's kind.
pub const HEAD_BYTES: u64 = 1 << 18;
/// The size limit for configuration files. Anything larger is probably a device or the wrong file.
const CONFIG_MAX_MIB: u64 = 64;
/// The size limit for tables and traces that are read into memory at once.
const DATA_MAX_MIB: u64 = 512;
/// The number of characters of a file to quote in an error.
const FOUND_CHARS: usize = 40;

/// A file that has been opened to find out what it is.
pub struct Opened {
    pub path: PathBuf,
    pub name: String,
    /// Its first [`HEAD_BYTES`].
    pub head: Vec<u8>,
    /// A reader for the whole file, including the head.
    pub reader: Box<dyn BufRead>,
}

// The methods are inlined so that the compiler sees that a build without readers never gets past them.
impl Session {
    /// Fails in a build without readers.
    #[inline(always)]
    pub fn check_readers(&self) -> Result<(), Error> {
        if HAS_READERS { Ok(()) } else { Err(Error::NoReaders) }
    }

    /// Opens a file that may be a trace, to find out what it is.
    #[inline(always)]
    pub fn open(&mut self, path: &Path) -> Result<Opened, Error> {
        let (head, reader) = peek(path, self.reader_of(path)?)?;
        Ok(Opened { path: path.to_owned(), name: name_of(path), head, reader })
    }

    /// Opens a file that may be a trace. Parquet, xlsx and JSON records come as CSV.
    #[inline(always)]
    pub fn reader_of(&mut self, path: &Path) -> Result<Box<dyn BufRead>, Error> {
        let input = self.decompressed(path)?;
        #[cfg(not(target_family = "wasm"))]
        let input = decode::as_text(path, input, self)?;
        Ok(input)
    }

    /// Reads a trace or another table.
    #[inline(always)]
    pub fn table_of(&mut self, path: &Path) -> Result<Vec<u8>, Error> {
        rest_of(path, self.reader_of(path)?)
    }

    /// Reads a data file that isn't a table.
    #[inline(always)]
    pub fn bytes_of(&self, path: &Path) -> Result<Vec<u8>, Error> {
        rest_of(path, self.decompressed(path)?)
    }

    /// Reads a configuration file as text.
    #[inline(always)]
    pub fn text_of(&self, path: &Path) -> Result<String, Error> {
        Ok(switchyard_text::text_of(&name_of(path), &self.config_of(path)?)?)
    }

    /// Reads and deserializes a JSON file.
    #[inline(always)]
    pub fn json_of<T: serde::de::DeserializeOwned>(&self, path: &Path) -> Result<T, Error> {
        json_in(&name_of(path), &self.config_of(path)?)
    }

    #[inline(always)]
    fn config_of(&self, path: &Path) -> Result<Vec<u8>, Error> {
        whole(path, self.decompressed(path)?, CONFIG_MAX_MIB)
    }

    #[inline(always)]
    fn decompressed(&self, path: &Path) -> Result<Box<dyn BufRead>, Error> {
        self.check_readers()?;
        let input = self.raw(path).map_err(|source| Error::Open { path: path.to_owned(), source })?;
        #[cfg(not(target_family = "wasm"))]
        let input = decode::decompressed(path, input)?;
        Ok(input)
    }
}

/// The first [`HEAD_BYTES`] of `input`, and a reader for the whole input.
pub fn peek(path: &Path, mut input: Box<dyn BufRead>) -> Result<(Vec<u8>, Box<dyn BufRead>), Error> {
    let mut head = Vec::new();
    (&mut input).take(HEAD_BYTES).read_to_end(&mut head).map_err(|source| unreadable(path, source))?;
    Ok((head.clone(), Box::new(Cursor::new(head).chain(input))))
}

/// The error for a failed read. A decompressor's error is a complete sentence already.
pub fn unreadable(path: &Path, source: std::io::Error) -> Error {
    source.downcast().map_or_else(|source| Error::Open { path: path.to_owned(), source }, Error::Trace)
}

/// Reads all of `input`, and strips any byte order mark. Fails if it is larger than `mebibytes`.
fn whole(path: &Path, input: impl Read, mebibytes: u64) -> Result<Vec<u8>, Error> {
    let mut bytes = Vec::new();
    let read = input.take((mebibytes << 20) + 1).read_to_end(&mut bytes);
    let read = read.map_err(|source| unreadable(path, source))?;
    if read as u64 > mebibytes << 20 {
        return Err(Error::TooLarge { path: path.to_owned(), mebibytes });
    }
    if bytes.starts_with(b"\xef\xbb\xbf") {
        bytes.drain(..3);
    }
    Ok(bytes)
}

/// Reads the rest of an open file.
pub fn rest_of(path: &Path, input: impl Read) -> Result<Vec<u8>, Error> {
    whole(path, input, DATA_MAX_MIB)
}

/// Deserializes a JSON object. `file` is the name to use in errors.
pub fn json_in<T: serde::de::DeserializeOwned>(file: &str, bytes: &[u8]) -> Result<T, Error> {
    let text = switchyard_text::text_of(file, bytes)?;
    let json = switchyard_text::plain_json(&text);
    if !json.trim_start().starts_with('{') {
        let found = text.trim().chars().take(FOUND_CHARS).collect();
        return Err(Error::NoObject { file: file.to_owned(), found });
    }
    serde_json::from_str(&json).map_err(|error| Error::Invalid {
        file: file.to_owned(),
        problem: switchyard_text::json_problem::json_message(&json, &error),
    })
}

/// The file's name in messages.
pub fn name_of(path: &Path) -> String {
    let name = path.file_name().unwrap_or(OsStr::new("-")).to_string_lossy();
    if name == "-" { "standard input".to_owned() } else { name.into_owned() }
}
