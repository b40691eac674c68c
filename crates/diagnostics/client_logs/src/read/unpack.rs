//! Decompresses and decodes the chunks of a file, and splits them into lines. The format is detected from the content.

use decode::Decoder;
use zlib_rs::{Inflate, InflateFlush, Status};

use super::template::head;
use crate::limits::{LINE_BYTES_MAX, TooLarge};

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

/// Decodes bytes and splits them into lines of a bounded length.
#[derive(Default)]
pub struct Lines {
    decoder: Decoder,
    text: String,
    unfinished: String,
    is_skipping: bool,
    long_lines: usize,
    is_broken: bool,
}

impl Lines {
    pub fn push(&mut self, bytes: &[u8], sink: &mut dyn FnMut(&str)) {
        self.is_broken = self.is_broken || self.decoder.feed(bytes, &mut self.text).is_err();
        self.split(sink);
    }

    pub fn finish(&mut self, sink: &mut dyn FnMut(&str)) {
        self.is_broken |= std::mem::take(&mut self.decoder).finish(&mut self.text).is_err();
        self.split(sink);
        if !self.unfinished.is_empty() {
            sink(&self.unfinished);
        }
    }

    fn split(&mut self, sink: &mut dyn FnMut(&str)) {
        for piece in self.text.split_inclusive('\n') {
            // A file that was truncated while it was open starts with zeros.
            let content = piece.trim_end_matches('\n').trim_start_matches('\0');
            if !self.is_skipping {
                let kept = head(content, LINE_BYTES_MAX - self.unfinished.len());
                self.unfinished.push_str(kept);
                self.is_skipping = kept.len() < content.len();
                self.long_lines += usize::from(self.is_skipping);
            }
            if piece.ends_with('\n') {
                sink(&self.unfinished);
                self.unfinished.clear();
                self.is_skipping = false;
            }
        }
        self.text.clear();
    }

    /// Like [`Unpacker::problem`], but for encoding errors and overlong lines.
    pub fn problem(&self) -> Option<String> {
        if self.is_broken {
            return Some("is UTF-16 that is cut off or damaged, so not all of it was read.".to_owned());
        }
        let (lines, limit) = (units::count(self.long_lines, "line"), units::bytes(LINE_BYTES_MAX as u64));
        (self.long_lines > 0).then(|| format!("has {lines} longer than {limit}. The excess was not read."))
    }
}
