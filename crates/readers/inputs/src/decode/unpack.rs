//! Decompresses streams, within the same limits as the shared readers have for gzip.

use std::cell::Cell;
use std::io::{self, BufReader, Cursor, Read};
use std::path::Path;
use std::rc::Rc;

use flate2::read::MultiGzDecoder;
use switchyard_workload::ReadError;

use super::Input;
use crate::{Error, open};

/// The highest compression ratio that is accepted. Traces shrink by a factor of 10 to 50.
pub(super) const RATIO_MAX: u64 = 200;
/// Any file may expand to this size, whatever the ratio.
pub(super) const FREE_BYTES: u64 = 64 << 20;

/// Whether the data is zstd. `pzstd` starts with a skippable frame.
pub(super) fn is_zstd(head: &[u8]) -> bool {
    matches!(head, [0x28, 0xb5, 0x2f, 0xfd, ..] | [0x50..=0x5f, 0x2a, 0x4d, 0x18, ..])
}

/// The start of what a gzip file contains, or `None` for any other file.
pub(crate) fn gzip_head(head: &[u8]) -> Option<Vec<u8>> {
    head.starts_with(b"\x1f\x8b").then(|| super::head_of(MultiGzDecoder::new(head)))
}

pub(super) fn zstd(path: &Path, input: Input) -> Result<Input, Error> {
    let taken = Rc::default();
    let decoder = zstd::Decoder::new(Counted { input, taken: Rc::clone(&taken) });
    let decoder = decoder.map_err(|source| Error::Open { path: path.to_owned(), source })?;
    let mut text = BufReader::new(RatioLimitedReader {
        file: open::name_of(path),
        tool: "zstd",
        decoder,
        taken,
        out: 0,
    });
    // Decompressing is much faster than parsing, so reading ahead refuses a bomb before any of it is parsed.
    let mut start = Vec::new();
    (&mut text)
        .take(FREE_BYTES + 1)
        .read_to_end(&mut start)
        .map_err(|source| open::unreadable(path, source))?;
    Ok(Box::new(Cursor::new(start).chain(text)))
}

pub(super) fn gzip(path: &Path, input: Input) -> Input {
    let taken = Rc::default();
    let decoder = MultiGzDecoder::new(Counted { input, taken: Rc::clone(&taken) });
    Box::new(BufReader::new(RatioLimitedReader {
        file: open::name_of(path),
        tool: "gzip",
        decoder,
        taken,
        out: 0,
    }))
}

struct Counted {
    input: Input,
    taken: Rc<Cell<u64>>,
}

impl Read for Counted {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.input.read(buffer)?;
        self.taken.set(self.taken.get() + read as u64);
        Ok(read)
    }
}

struct RatioLimitedReader<D> {
    file: String,
    tool: &'static str,
    decoder: D,
    taken: Rc<Cell<u64>>,
    out: u64,
}

impl<D: Read> Read for RatioLimitedReader<D> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.decoder.read(buffer).map_err(|error| {
            let (file, problem) = (self.file.clone(), error.to_string());
            io::Error::other(ReadError::Unpack { file, tool: self.tool, problem })
        })?;
        self.out += read as u64;
        if self.out > FREE_BYTES && self.out / self.taken.get().max(1) > RATIO_MAX {
            let (file, mebibytes) = (self.file.clone(), self.out >> 20);
            return Err(io::Error::other(ReadError::UnpacksTooFar { file, ratio: RATIO_MAX, mebibytes }));
        }
        Ok(read)
    }
}
