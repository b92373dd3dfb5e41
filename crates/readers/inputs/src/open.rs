//! Opens files; `-` is standard input.

use std::ffi::OsStr;
use std::io::Read;
use std::path::Path;

use switchyard_fabric::Hardware;
use switchyard_json as json;
use switchyard_text::{Source, invalid_note};
use switchyard_traces::{Document, FileKind, Opened, classify};
use switchyard_workload::Format;

use crate::{Error, Session};

/// Whether this build reads files. Code that depends on the answer, or follows [`Session::check_readers`], isn't linked without it.
pub const HAS_READERS: bool = cfg!(feature = "readers");

/// The size limit for configuration files. Anything larger is probably a device or the wrong file.
const CONFIG_MAX_MIB: u64 = 64;
/// The number of characters of a file to quote in an error.
const FOUND_CHARS: usize = 40;

// The methods are inlined so that the compiler sees that a build without readers never gets past them.
impl Session {
    /// Fails in a build without readers.
    #[inline(always)]
    pub fn check_readers(&self) -> Result<(), Error> {
        if HAS_READERS { Ok(()) } else { Err(Error::NoReaders) }
    }

    /// Opens and recognizes a file that may be a trace. Parquet, xlsx and JSON records come as CSV.
    #[inline(always)]
    pub fn open(&self, path: &Path) -> Result<Opened<'static>, Error> {
        Ok(Opened::new(self.table_source(path, true)?))
    }

    /// Reads a table of a known kind. Parquet, xlsx and JSON records come as CSV.
    #[inline(always)]
    pub fn table_of(&self, path: &Path) -> Result<String, Error> {
        self.rest_of(&mut self.table_source(path, true)?)
    }

    /// Reads a data file of a known kind that isn't a table.
    #[inline(always)]
    pub fn data_of(&self, path: &Path) -> Result<String, Error> {
        self.rest_of(&mut Source::open(&name_of(path), self.input(path)?)?)
    }

    /// Reads and recognizes a file for a forecast, which reports invalid bytes itself.
    #[inline(always)]
    pub fn document_of(&self, path: &Path) -> Result<Document, Error> {
        // A list of Slurm's jobs or nodes in JSON looks like records.
        Ok(Document::new(&name_of(path), self.table_source(path, false)?.whole()?))
    }

    /// Reads a configuration file.
    #[inline(always)]
    pub fn text_of(&self, path: &Path) -> Result<String, Error> {
        let name = name_of(path);
        let text = Source::open(&name, self.input(path)?)?.whole_up_to(CONFIG_MAX_MIB)?;
        self.say_all(invalid_note(&name, &text));
        Ok(text)
    }

    /// Reads a site file.
    #[inline(always)]
    pub fn site_of(&self, path: &Path) -> Result<switchyard_model::Site, Error> {
        let (name, text) = (name_of(path), self.text_of(path)?);
        parse_as(&name, &text, &[FileKind::Site], || json_in(&name, &text))
    }

    /// Reads the rest of an open file.
    pub fn rest_of(&self, source: &mut Source<'_>) -> Result<String, Error> {
        let text = source.whole()?;
        self.report_invalid_bytes(source);
        Ok(text)
    }

    /// Adds a note if the part of a file that has been read had invalid bytes.
    pub fn report_invalid_bytes(&self, source: &Source<'_>) {
        self.say_all(source.invalid_lines().map(|lines| lines.note(source.file())));
    }

    #[inline(always)]
    #[cfg_attr(target_family = "wasm", allow(unused_variables))]
    fn table_source(&self, path: &Path, converts_records: bool) -> Result<Source<'static>, Error> {
        let (name, input) = (name_of(path), self.input(path)?);
        #[cfg(not(target_family = "wasm"))]
        return crate::decode::open(&name, input, converts_records, self);
        #[cfg(target_family = "wasm")]
        Ok(Source::open(&name, input)?)
    }

    #[inline(always)]
    fn input(&self, path: &Path) -> Result<Box<dyn Read>, Error> {
        self.check_readers()?;
        Ok(self.raw(path).map_err(|source| Error::Open { path: path.to_owned(), source })?)
    }
}

/// Parses a file that an option or a command expects to be of one kind. If that fails because it is of another kind,
/// the error says which.
pub fn parse_as<T>(
    file: &str,
    text: &str,
    wanted: &[FileKind],
    parse: impl FnOnce() -> Result<T, Error>,
) -> Result<T, Error> {
    parse().map_err(|error| match classify(file, text) {
        // Any unknown JSON object is tried as a Batsim workload.
        Ok(kind) if !wanted.contains(&kind) && kind != FileKind::Jobs(Format::Batsim) => {
            kind.misplaced(file).into()
        }
        _ => error,
    })
}

/// Parses a hardware file.
pub fn hardware_in(file: &str, text: &str) -> Result<Hardware, Error> {
    let invalid = |problem| Error::Invalid { file: file.to_owned(), problem };
    let json = json::checked(text).map_err(|error| invalid(error.to_string()))?;
    Hardware::from_json(&json).map_err(|error| invalid(error.to_string()))
}

/// Deserializes a JSON object. `file` is the name to use in errors.
pub fn json_in<T: serde::de::DeserializeOwned>(file: &str, text: &str) -> Result<T, Error> {
    let json = json::plain_json(text);
    if !json.trim_start().starts_with(['{', '`']) {
        let found = text.trim().chars().take(FOUND_CHARS).collect();
        return Err(Error::NoObject { file: file.to_owned(), found });
    }
    json::parse(&json).map_err(|error| Error::Invalid { file: file.to_owned(), problem: error.to_string() })
}

/// The file's name in messages.
pub fn name_of(path: &Path) -> String {
    let name = path.file_name().unwrap_or(OsStr::new("-")).to_string_lossy();
    if name == "-" { "standard input".to_owned() } else { name.into_owned() }
}
