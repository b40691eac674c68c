//! Decompresses the chunks of a file. The format is detected from the content.

use zlib_rs::{Inflate, InflateFlush, Status};

use crate::limits::TooLarge;

/// The number of bytes to decode at a time.
const PIECE_BYTES: usize = 64 << 10;
const MAGIC_BYTES: usize = 4;
const GZIP_MAGIC: &[u8] = b"\x1f\x8b";
/// The `windowBits` value that tells zlib to expect a gzip header and use the largest window.
const GZIP_WINDOW_BITS: u8 = 16 + 15;
const OTHER_ARCHIVES: [(&[u8], &str); 4] =
    [(b"PK\x03\x04", "zip"), (b"\x28\xb5\x2f\xfd", "zstd"), (b"\xfd7zX", "xz"), (b"BZh9", "bzip2")];

type Sink<'a> = &'a mut dyn FnMut(&[u8]) -> Result<(), TooLarge>;

/// Decompresses a file if it is gzip.
pub enum Unpacker {
    /// Buffers the first bytes until the format can be detected.
    Starting(Vec<u8>),
    Plain,
    /// A gzip file. The state is `None` between two concatenated gzip streams.
    Gzip(Option<Box<Inflate>>),
    Damaged,
    Unsupported(&'static str),
}

impl Unpacker {
    pub fn push(&mut self, bytes: &[u8], sink: Sink<'_>) -> Result<(), TooLarge> {
        match self {
            Unpacker::Starting(held) => {
                let (first, rest) = bytes.split_at(bytes.len().min(MAGIC_BYTES - held.len()));
                held.extend_from_slice(first);
                if held.len() == MAGIC_BYTES {
                    let magic = std::mem::take(held);
                    *self = Unpacker::for_magic(&magic);
                    self.push(&magic, sink)?;
                    self.push(rest, sink)?;
                }
                Ok(())
            }
            Unpacker::Plain => bytes.chunks(PIECE_BYTES).try_for_each(sink),
            Unpacker::Gzip(_) => self.inflate(bytes, sink),
            Unpacker::Damaged | Unpacker::Unsupported(_) => Ok(()),
        }
    }

    fn for_magic(magic: &[u8]) -> Unpacker {
        match OTHER_ARCHIVES.iter().find(|(other, _)| *other == magic) {
            Some((_, format)) => Unpacker::Unsupported(format),
            None if magic.starts_with(GZIP_MAGIC) => Unpacker::Gzip(None),
            None => Unpacker::Plain,
        }
    }

    fn inflate(&mut self, mut bytes: &[u8], sink: Sink<'_>) -> Result<(), TooLarge> {
        let mut piece = vec![0; PIECE_BYTES];
        while let Unpacker::Gzip(member) = self {
            // Zeros may pad the end of a file.
            if member.is_none() && bytes.iter().all(|byte| *byte == 0) {
                break;
            }
            let state = member.get_or_insert_with(|| Box::new(Inflate::new(true, GZIP_WINDOW_BITS)));
            let before = (state.total_in(), state.total_out());
            let status = state.decompress(bytes, &mut piece, InflateFlush::NoFlush);
            let (used, written) = ((state.total_in() - before.0) as usize, (state.total_out() - before.1) as usize);
            bytes = &bytes[used..];
            sink(&piece[..written])?;
            match status {
                Ok(Status::StreamEnd) => *member = None,
                Ok(_) if used + written == 0 => break,
                Ok(_) => {}
                Err(_) => *self = Unpacker::Damaged,
            }
        }
        Ok(())
    }

    /// Returns why part of the file could not be read, as text to show after the file name. Call this after the last
    /// `push`.
    pub fn problem(&self) -> Option<String> {
        match self {
            Unpacker::Gzip(Some(_)) | Unpacker::Damaged => {
                Some("is a gzip file that is cut off or damaged. It was read up to that point.".to_owned())
            }
            Unpacker::Unsupported(format) => {
                Some(format!("is compressed with {format}, and was not read. Unpack it first."))
            }
            _ => None,
        }
    }
}
