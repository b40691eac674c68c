//! Finds the sheet with the keys in an .xlsx workbook and reads it as CSV, in steps.
//!
//! It uses a zip and an XML library because `calamine` builds 50 crates, adds 0.8 MB of wasm and cannot open a
//! workbook in steps.

use super::archive::{Archive, Node, Xml, attribute, damaged};
use super::rows::Split;
use super::sample::{Head, Sample};
use super::shared_strings::{SharedStrings, unescape};
use super::sheet::{Output, Sheet, Tables};
use super::styles::Styles;
use super::{header, names};
use crate::error::excerpt;
use crate::{InputError, Progress, limits};

const INDEX: &str = "xl/workbook.xml";
/// XML nodes of the parts that list the sheets.
const INDEX_NODES_MAX: usize = 20_000;

pub struct Workbook {
    archive: Archive,
    /// The name and the path of each visible sheet.
    sheets: Vec<(String, String)>,
    tables: Tables,
    /// One for each sheet that has been looked at.
    ratings: Vec<Rating>,
    phase: ReadPhase,
}

enum ReadPhase {
    /// The parts with the shared strings and the styles, until each has been read.
    Tables {
        strings: Option<Box<Xml>>,
        styles: Option<Box<Xml>>,
    },
    Rating,
    Rows(Box<Sheet>),
    Done,
}

/// The best sheet has the likeliest key column, and then the most rows at its start.
#[derive(Clone, Copy)]
struct Rating {
    key_rank: u8,
    rows: usize,
    width: usize,
}

impl Workbook {
    pub fn check_size(bytes: u64) -> Result<(), InputError> {
        let max = limits::WORKBOOK_BYTES_MAX;
        if bytes > max { Err(damaged(format!("it is larger than {}", units::bytes(max)))) } else { Ok(()) }
    }

    pub fn open(bytes: Vec<u8>) -> Result<Self, InputError> {
        Self::check_size(bytes.len() as u64)?;
        let archive = Archive::open(bytes)?;
        let (Some(index), Some(links)) = (archive.xml(INDEX), archive.xml("xl/_rels/workbook.xml.rels")) else {
            let kinds = [("content.xml", "an OpenDocument file"), ("xl/workbook.bin", "an .xlsb workbook")];
            let kind = kinds.iter().find(|(path, _)| archive.xml(path).is_some());
            return Err(InputError::Unsupported(kind.map_or("a zip archive but not an .xlsx workbook", |kind| kind.1)));
        };
        let links = elements(links, "Relationship", ["Id", "Type", "Target"])?;
        let path = |target: &str| target.strip_prefix('/').map_or_else(|| format!("xl/{target}"), str::to_owned);
        let visible = elements(index, "sheet", ["name", "id", "state"])?.into_iter().filter_map(|[name, id, state]| {
            let [_, _, target] = links.iter().find(|link| link[0] == id && link[1].ends_with("/worksheet"))?;
            matches!(state.as_str(), "" | "visible").then(|| (unescape(&name).into_owned(), path(target)))
        });
        let sheets = visible.take(limits::SHEETS_MAX).collect();
        let part = |kind: &str| {
            let link = links.iter().find(|link| link[1].ends_with(kind))?;
            archive.xml(&path(&link[2])).map(Box::new)
        };
        let phase = ReadPhase::Tables { strings: part("/sharedStrings"), styles: part("/styles") };
        let properties = archive.xml(INDEX).map_or(Ok(Vec::new()), |xml| elements(xml, "workbookPr", ["date1904"]))?;
        let styles = Styles::new(properties.iter().any(|[flag]| flag == "1" || flag == "true"));
        let tables = Tables { strings: SharedStrings::default(), styles };
        Ok(Self { archive, sheets, tables, ratings: Vec::new(), phase })
    }

    /// Does one step, which may append rows to `out`. Returns `None` after the last one.
    pub fn advance(&mut self, out: &mut Output<'_>) -> Result<Option<Progress>, InputError> {
        let total = self.archive.size();
        let mut done = 0;
        match &mut self.phase {
            ReadPhase::Tables { strings, styles } => match (strings.as_mut(), styles.as_mut()) {
                (Some(xml), _) => {
                    if !self.tables.strings.advance(xml)? {
                        *strings = None;
                    }
                }
                (None, Some(xml)) => {
                    if !self.tables.styles.advance(xml)? {
                        *styles = None;
                    }
                }
                (None, None) => self.phase = ReadPhase::Rating,
            },
            ReadPhase::Rating if self.ratings.len() < self.sheets.len() => {
                self.ratings.push(self.rate(self.ratings.len())?)
            }
            ReadPhase::Rating => {
                let best = self.best().ok_or_else(|| damaged("it has no visible sheet"))?;
                self.phase = ReadPhase::Rows(Box::new(self.sheet(best, self.ratings[best].width)?));
            }
            ReadPhase::Rows(sheet) => {
                done = total.saturating_sub(sheet.xml.bytes_left());
                if !sheet.advance(&self.tables, out)? {
                    self.phase = ReadPhase::Done;
                }
            }
            ReadPhase::Done => return Ok(None),
        }
        Ok(Some(Progress { done, total }))
    }

    /// Which sheet was read, if there was a choice.
    pub fn note(&self) -> Option<String> {
        let best = self.best()?;
        let quoted = |index: usize| format!("\"{}\"", excerpt(&self.sheets[index].0));
        let is_other = |index: &usize| *index != best && self.ratings[*index].rows > 0;
        let others: Vec<String> = (0..self.ratings.len()).filter(is_other).map(quoted).collect();
        (!others.is_empty()).then(|| {
            format!(
                "Only the sheet {} was read, not {}. To read another sheet, save it as CSV.",
                quoted(best),
                others.join(", ")
            )
        })
    }

    fn sheet(&self, index: usize, width: usize) -> Result<Sheet, InputError> {
        let xml = self.archive.xml(&self.sheets[index].1).ok_or_else(|| damaged("a sheet is missing"))?;
        Ok(Sheet::new(xml, width))
    }

    fn rate(&self, index: usize) -> Result<Rating, InputError> {
        let (mut sheet, mut csv) = (self.sheet(index, 0)?, String::new());
        sheet.advance(&self.tables, &mut Output { csv: &mut csv, stored: &mut Vec::new() })?;
        let sample = Sample::of(Head::of(&csv), &Split::Csv(b','), false);
        let names =
            header::named(&sample).filter(|index| index + 1 < sample.rows.len()).map(|index| &sample.rows[index]);
        let key_rank = names.and_then(|row| row.filled().filter_map(names::key_rank).min()).unwrap_or(u8::MAX);
        Ok(Rating { key_rank, rows: sample.rows.len(), width: sheet.width() })
    }

    fn best(&self) -> Option<usize> {
        (0..self.ratings.len())
            .min_by_key(|index| (self.ratings[*index].key_rank, usize::MAX - self.ratings[*index].rows))
    }
}

/// These attributes of each element of this name. A missing attribute is empty.
fn elements<const N: usize>(mut xml: Xml, name: &str, attributes: [&str; N]) -> Result<Vec<[String; N]>, InputError> {
    let mut found = Vec::new();
    for _ in 0..INDEX_NODES_MAX {
        match xml.next()? {
            Node::Open(element) if element.local_name().as_ref() == name => {
                found.push(attributes.map(|name| attribute(&element, name).unwrap_or_default()));
            }
            Node::End => break,
            _ => {}
        }
    }
    Ok(found)
}
