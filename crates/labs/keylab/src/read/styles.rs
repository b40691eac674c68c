//! Reads the number format of each cell style in an .xlsx workbook.

use ssfmt::{DateSystem, FormatOptions};

use super::archive::{Node, Xml, attribute, damaged};
use super::number_format::CellFormat;
use super::shared_strings::{STEP_NODES, unescape};
use crate::InputError;

/// Above Excel's own limits, which are about 250 and 65,490.
const FORMATS_MAX: usize = 4_096;
const STYLES_MAX: usize = 1 << 20;

#[derive(Default)]
pub struct Styles {
    pub options: FormatOptions,
    /// Each with its id.
    formats: Vec<(u32, CellFormat)>,
    /// For each style, a position in `formats`.
    styles: Vec<usize>,
    general: CellFormat,
    list: List,
}

/// The list that is being read. Others have elements of the same names, which cells do not refer to.
#[derive(Default)]
enum List {
    Formats,
    Styles,
    #[default]
    Other,
}

impl Styles {
    pub fn new(counts_from_1904: bool) -> Self {
        let date_system = if counts_from_1904 { DateSystem::Date1904 } else { DateSystem::Date1900 };
        Self { options: FormatOptions { date_system, ..FormatOptions::default() }, ..Self::default() }
    }

    /// Reads a few styles, and returns whether there are more.
    pub fn advance(&mut self, xml: &mut Xml) -> Result<bool, InputError> {
        for _ in 0..STEP_NODES {
            match xml.next()? {
                Node::End => return Ok(false),
                Node::Open(element) => {
                    let id = || attribute(&element, "numFmtId").and_then(|id| id.parse().ok()).unwrap_or(0);
                    match (&self.list, element.local_name().into_inner()) {
                        (_, "numFmts") => self.list = List::Formats,
                        (_, "cellXfs") => self.list = List::Styles,
                        (List::Formats, "numFmt") => {
                            let code = attribute(&element, "formatCode").unwrap_or_default();
                            self.formats.push((id(), CellFormat::of(&unescape(&code))));
                        }
                        (List::Styles, "xf") => self.add_style(id()),
                        _ => {}
                    }
                }
                Node::Close(element) => match element.local_name().into_inner() {
                    "numFmts" => self.list = List::Other,
                    "cellXfs" => return Ok(false),
                    _ => {}
                },
                Node::Text(_) => {}
            }
            if self.formats.len() > FORMATS_MAX || self.styles.len() > STYLES_MAX {
                return Err(damaged("it has too many cell styles"));
            }
        }
        Ok(true)
    }

    fn add_style(&mut self, format_id: u32) {
        let position = self.formats.iter().position(|(id, _)| *id == format_id).unwrap_or_else(|| {
            self.formats.push((format_id, CellFormat::built_in(format_id)));
            self.formats.len() - 1
        });
        self.styles.push(position);
    }

    pub fn format(&self, style: usize) -> &CellFormat {
        self.styles.get(style).map_or(&self.general, |position| &self.formats[*position].1)
    }
}
