//! The XML parts of a zip archive, inflated and parsed as they are read.

use std::borrow::Cow;
use std::io::{self, BufReader, Read};
use std::ops::Range;
use std::rc::Rc;

use quick_xml::events::{BytesEnd, BytesStart, Event};
use rawzip::{CompressionMethod, ZipArchive};
use zlib_rs::{Inflate, InflateFlush, Status};

use crate::{InputError, limits};

/// Files in one archive. A workbook has a few for each sheet.
const PARTS_MAX: usize = 10_000;
/// Nested XML elements. A worksheet has fewer than ten.
const DEPTH_MAX: usize = 64;
/// Inflated bytes that are held at a time.
const BUFFER_BYTES: usize = 64 << 10;

pub fn damaged(reason: impl ToString) -> InputError {
    InputError::Workbook(crate::error::excerpt(&reason.to_string()))
}

pub struct Archive {
    bytes: Rc<Vec<u8>>,
    parts: Vec<Part>,
}

struct Part {
    path: String,
    range: Range<usize>,
    is_stored: bool,
}

impl Archive {
    pub fn open(bytes: Vec<u8>) -> Result<Self, InputError> {
        let cut_off = |_| damaged("the zip archive is damaged or cut off");
        let zip = ZipArchive::from_slice(bytes.as_slice()).map_err(cut_off)?;
        let mut parts = Vec::new();
        for header in zip.entries().take(PARTS_MAX) {
            let header = header.map_err(cut_off)?;
            let (start, end) = zip.get_entry(header.wayfinder()).map_err(cut_off)?.compressed_data_range();
            parts.push(Part {
                path: String::from_utf8_lossy(header.file_path().as_bytes()).replace('\\', "/"),
                range: start as usize..end as usize,
                is_stored: header.compression_method() == CompressionMethod::STORE,
            });
        }
        Ok(Self { bytes: Rc::new(bytes), parts })
    }

    pub fn xml(&self, path: &str) -> Option<Xml> {
        let part = self.parts.iter().find(|part| part.path.eq_ignore_ascii_case(path))?;
        let state = (!part.is_stored).then(|| Inflate::new(false, 15));
        let part = PartReader { bytes: Rc::clone(&self.bytes), left: part.range.clone(), state };
        let mut reader = quick_xml::Reader::from_reader(BufReader::with_capacity(BUFFER_BYTES, part.take(0)));
        reader.config_mut().expand_empty_elements = true;
        Some(Xml { reader, buffer: Vec::new(), depth: 0 })
    }

    pub fn size(&self) -> u64 {
        self.bytes.len() as u64
    }
}

struct PartReader {
    bytes: Rc<Vec<u8>>,
    left: Range<usize>,
    state: Option<Inflate>,
}

impl Read for PartReader {
    fn read(&mut self, out: &mut [u8]) -> io::Result<usize> {
        let mut input = self.bytes.get(self.left.clone()).unwrap_or_default();
        let Some(state) = &mut self.state else {
            return input.read(out).inspect(|read| self.left.start += read);
        };
        let (read, written) = (state.total_in(), state.total_out());
        let status = state.decompress(input, out, InflateFlush::NoFlush);
        self.left.start += (state.total_in() - read) as usize;
        let written = (state.total_out() - written) as usize;
        match status {
            _ if state.total_out() > limits::INPUT_BYTES_MAX => Err(io::Error::other("it is too large when unpacked")),
            Ok(Status::StreamEnd) => Ok(written),
            // The input is complete, so no output means that it is truncated.
            Ok(_) if written > 0 => Ok(written),
            _ => Err(io::Error::other("its compressed data is damaged")),
        }
    }
}

pub enum Node<'a> {
    Open(BytesStart<'a>),
    Close(BytesEnd<'a>),
    Text(Cow<'a, str>),
    End,
}

pub struct Xml {
    reader: quick_xml::Reader<BufReader<io::Take<PartReader>>>,
    buffer: Vec<u8>,
    depth: usize,
}

impl Xml {
    pub fn next(&mut self) -> Result<Node<'_>, InputError> {
        self.buffer.clear();
        // The library holds a whole tag or text in memory, so their length must be limited.
        self.reader.get_mut().get_mut().set_limit(limits::ROW_BYTES_MAX as u64);
        let event = self.reader.read_event_into(&mut self.buffer).map_err(damaged)?;
        Ok(match event {
            Event::Start(_) if self.depth == DEPTH_MAX => return Err(damaged("its XML is nested too deeply")),
            Event::Start(element) => {
                self.depth += 1;
                Node::Open(element)
            }
            Event::End(element) => {
                self.depth = self.depth.saturating_sub(1);
                Node::Close(element)
            }
            Event::Text(text) => Node::Text(with_line_feeds(text.into_inner())),
            Event::CData(text) => Node::Text(with_line_feeds(text.into_inner())),
            Event::GeneralRef(name) => Node::Text(unescape(&format!("&{};", &*name)).into()),
            Event::Eof if self.depth > 0 => return Err(damaged("its XML is cut off")),
            Event::Eof => Node::End,
            _ => Node::Text("".into()),
        })
    }

    /// Compressed bytes that have not been read yet.
    pub fn bytes_left(&self) -> u64 {
        self.reader.get_ref().get_ref().get_ref().left.len() as u64
    }
}

pub fn attribute(element: &BytesStart<'_>, name: &str) -> Option<String> {
    let mut attributes = element.attributes();
    let found = attributes.with_checks(false).map_while(Result::ok).find(|it| it.key.local_name().as_ref() == name)?;
    Some(unescape(&found.value))
}

/// XML reads every line end as a line feed. Only a carriage return that is escaped stays one.
fn with_line_feeds(text: Cow<'_, str>) -> Cow<'_, str> {
    if text.contains('\r') { text.replace("\r\n", "\n").replace('\r', "\n").into() } else { text }
}

fn unescape(text: &str) -> String {
    quick_xml::escape::unescape(text).map_or_else(|_| text.to_owned(), Cow::into_owned)
}
