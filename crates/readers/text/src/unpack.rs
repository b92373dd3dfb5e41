//! Decompresses gzip, and rejects decompression bombs.

use std::io::{self, BufRead, Read};

use flate2::bufread::MultiGzDecoder;

use crate::error::ReadError;

/// The maximum compression ratio. Real traces compress 10 to 50 times.
const RATIO_MAX: u64 = 200;
/// The ratio isn't checked until this many bytes were decompressed.
const FREE_BYTES: u64 = 64 << 20;

/// The compression tool that these magic bytes indicate.
pub(crate) fn packer(head: &[u8]) -> Option<&'static str> {
    let packers: [(&[u8], &str); 4] =
        [(b"\x1f\x8b", "gzip"), (b"BZh", "bzip2"), (b"\xfd7zXZ", "xz"), (b"\x28\xb5\x2f\xfd", "zstd")];
    packers.into_iter().find(|(magic, _)| head.starts_with(magic)).map(|(_, tool)| tool)
}

/// A reader that decompresses `packed`.
pub(crate) fn gzip<'a>(file: &str, packed: impl BufRead + 'a) -> impl Read + 'a {
    let packed = Counted { input: packed, taken: 0 };
    RatioLimitedReader { file: file.to_owned(), decoder: MultiGzDecoder::new(packed), out: 0 }
}

/// A reader that counts the bytes consumed.
struct Counted<R> {
    input: R,
    taken: u64,
}

impl<R: BufRead> Read for Counted<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.input.read(buffer)?;
        self.taken += read as u64;
        Ok(read)
    }
}

impl<R: BufRead> BufRead for Counted<R> {
    fn fill_buf(&mut self) -> io::Result<&[u8]> {
        self.input.fill_buf()
    }

    fn consume(&mut self, amount: usize) {
        self.taken += amount as u64;
        self.input.consume(amount);
    }
}

struct RatioLimitedReader<R> {
    file: String,
    decoder: MultiGzDecoder<Counted<R>>,
    out: u64,
}

impl<R: BufRead> Read for RatioLimitedReader<R> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let read = self.decoder.read(buffer).map_err(|error| {
            let problem = error.to_string();
            io::Error::other(ReadError::Unpack { file: self.file.clone(), tool: "gzip", problem })
        })?;
        self.out += read as u64;
        let packed = self.decoder.get_ref().taken.max(1);
        if self.out > FREE_BYTES && self.out / packed > RATIO_MAX {
            let (file, mebibytes) = (self.file.clone(), self.out >> 20);
            return Err(io::Error::other(ReadError::UnpacksTooFar { file, ratio: RATIO_MAX, mebibytes }));
        }
        Ok(read)
    }
}
