//! Decompresses gzip and zstd, and refuses decompression bombs.

use std::cell::Cell;
use std::io::{self, Cursor, Read};
use std::rc::Rc;

use flate2::read::MultiGzDecoder;

use crate::error::ReadError;

/// The maximum compression ratio. Real traces compress 10 to 50 times.
pub const RATIO_MAX: u64 = 200;
/// Any file may expand to this size, whatever the ratio.
pub const FREE_BYTES: u64 = 64 << 20;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Compression {
    Gzip,
    Zstd,
    Bzip2,
    Xz,
}

impl Compression {
    /// The compression of a file that starts with these bytes.
    pub const fn of(start: &[u8]) -> Option<Compression> {
        Some(match start {
            [0x1f, 0x8b, ..] => Compression::Gzip,
            // `pzstd` starts with a skippable frame.
            [0x28, 0xb5, 0x2f, 0xfd, ..] | [0x50..=0x5f, 0x2a, 0x4d, 0x18, ..] => Compression::Zstd,
            [b'B', b'Z', b'h', ..] => Compression::Bzip2,
            [0xfd, b'7', b'z', b'X', b'Z', ..] => Compression::Xz,
            _ => return None,
        })
    }

    const fn tool(self) -> &'static str {
        match self {
            Compression::Gzip => "gzip",
            Compression::Zstd => "zstd",
            Compression::Bzip2 => "bzip2",
            Compression::Xz => "xz",
        }
    }
}

/// The contents of a file that may be compressed.
pub fn decompressed<'a>(file: &str, mut input: impl Read + 'a) -> Result<Box<dyn Read + 'a>, ReadError> {
    let mut magic = Vec::new();
    (&mut input).take(8).read_to_end(&mut magic).map_err(|error| ReadError::of_io(file, error))?;
    let compression = Compression::of(&magic);
    let input: Box<dyn Read> = Box::new(Cursor::new(magic).chain(input));
    let Some(compression) = compression else { return Ok(input) };
    let (taken, tool) = (Rc::default(), compression.tool());
    let input = Counted { input, taken: Rc::clone(&taken) };
    let decoder: Box<dyn Read> = match compression {
        Compression::Gzip => Box::new(MultiGzDecoder::new(input)),
        #[cfg(not(target_family = "wasm"))]
        Compression::Zstd => {
            Box::new(zstd::Decoder::new(input).map_err(|error| ReadError::of_io(file, error))?)
        }
        _ => return Err(ReadError::Compressed { file: file.to_owned(), tool }),
    };
    let mut output = RatioLimitedReader { file: file.to_owned(), tool, decoder, taken, out: 0 };
    let mut start = Vec::new();
    // zstd is much faster than parsing, so reading ahead refuses a bomb before any of it is parsed.
    if compression == Compression::Zstd {
        (&mut output)
            .take(FREE_BYTES + 1)
            .read_to_end(&mut start)
            .map_err(|error| ReadError::of_io(file, error))?;
    }
    Ok(Box::new(Cursor::new(start).chain(output)))
}

/// Reads all of `input`, unless it is larger than `mebibytes`.
pub fn read_up_to(file: &str, input: impl Read, mebibytes: u64) -> Result<Vec<u8>, ReadError> {
    let mut bytes = Vec::new();
    let read = input.take((mebibytes << 20) + 1).read_to_end(&mut bytes);
    if read.map_err(|error| ReadError::of_io(file, error))? as u64 > mebibytes << 20 {
        return Err(ReadError::TooLarge { file: file.to_owned(), mebibytes });
    }
    Ok(bytes)
}

struct Counted<'a> {
    input: Box<dyn Read + 'a>,
    taken: Rc<Cell<u64>>,
}

impl Read for Counted<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.input.read(buffer)?;
        self.taken.set(self.taken.get() + read as u64);
        Ok(read)
    }
}

struct RatioLimitedReader<'a> {
    file: String,
    tool: &'static str,
    decoder: Box<dyn Read + 'a>,
    taken: Rc<Cell<u64>>,
    out: u64,
}

impl Read for RatioLimitedReader<'_> {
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
