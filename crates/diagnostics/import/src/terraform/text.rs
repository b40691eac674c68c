//! Finds the Terraform in a pasted text, and parses it.

use std::collections::{BTreeMap, BTreeSet};

use engine::InputError;
use hcl_edit::Span;
use hcl_edit::expr::{Expression, ObjectKey};
use hcl_edit::structure::Body;

use crate::report::unreadable;
use crate::sections::Section;

/// Bytes of one file. The parser cannot pause.
const BYTES_MAX: usize = 256 * 1024;

/// A parsed `.tf` or `.tfvars` file.
pub(crate) struct File {
    pub(super) body: Body,
    pub(super) name: String,
    line_ends: Vec<usize>,
    first_line: usize,
}

/// How Terraform comes to read a file. Later ones override earlier ones, as in its "Variable Definition Precedence".
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Loading {
    Module,
    DefaultValues,
    AutoValues,
    VarFileOption,
}

impl File {
    pub(super) fn loading(&self) -> Loading {
        match self.name.as_str() {
            "terraform.tfvars" => Loading::DefaultValues,
            name if name.ends_with(".auto.tfvars") => Loading::AutoValues,
            name if name.ends_with(".tfvars") => Loading::VarFileOption,
            _ => Loading::Module,
        }
    }

    /// The lines of the arguments of a block, of the keys in their maps, and of the properties in their heredocs.
    pub(super) fn lines_of_keys(&self, body: &Body) -> BTreeMap<String, usize> {
        let mut lines: BTreeMap<String, usize> = body.blocks().flat_map(|it| self.lines_of_keys(&it.body)).collect();
        for attribute in body.attributes() {
            lines.insert(attribute.key.as_str().to_string(), self.line(&attribute.value));
            for (key, value) in attribute.value.as_object().into_iter().flat_map(|object| object.iter()) {
                let name = match key {
                    ObjectKey::Ident(name) => Some(name.as_str()),
                    ObjectKey::Expression(name) => name.as_str(),
                };
                lines.extend(name.map(|name| (name.to_string(), self.line(value.expr()))));
            }
            if let Expression::HeredocTemplate(heredoc) = &attribute.value {
                let (text, start) = (heredoc.template.to_string(), self.line(&attribute.value));
                for entry in kafka_tools::properties::entries(&text) {
                    lines.insert(entry.name, start + entry.lines.start());
                }
            }
        }
        lines
    }

    /// Where a part of the file starts in the whole text.
    pub(super) fn line(&self, part: &impl Span) -> usize {
        let start = part.span().map_or(0, |span| span.start);
        self.first_line + self.line_ends.partition_point(|end| *end < start)
    }
}

/// Whether a line starts one of Terraform's top-level blocks.
pub(crate) fn opens_block(line: &str) -> bool {
    let Some((head, _)) = line.split_once('{').filter(|(head, _)| !head.contains(['=', ':'])) else { return false };
    let mut words = head.split_whitespace();
    matches!(
        (words.next(), words.count()),
        (Some("resource" | "data"), 2)
            | (Some("variable" | "provider" | "module" | "output"), 1)
            | (Some("terraform" | "locals"), 0)
    )
}

/// Takes the lines that are Terraform: all those of a file that is named so, and otherwise its blocks.
pub(crate) fn take(lines: &mut [String], section: &Section) -> Result<Option<File>, InputError> {
    let own: Vec<String> = if section.name.ends_with(".tf") || section.name.ends_with(".tfvars") {
        lines.iter_mut().map(std::mem::take).collect()
    } else if lines.iter().any(|line| opens_block(line)) {
        take_blocks(lines)
    } else {
        return Ok(None);
    };
    // Articles mark what they leave out with dots.
    let text: String =
        own.iter().flat_map(|it| [if matches!(it.trim(), "..." | "…") { "" } else { it }, "\n"]).collect();
    if text.len() > BYTES_MAX {
        let message = format!("The Terraform file has more than {BYTES_MAX} bytes, which is the limit.");
        return Err(InputError::new("import.too_large", message).hint("Use only the topics that you need."));
    }
    let body = hcl_edit::parser::parse_body(&text).map_err(|error| {
        let message = format!("Line {} is not valid Terraform: {}.", error.location().line(), error.message());
        unreadable(message).hint("Check the file with terraform validate.")
    })?;
    let line_ends = text.match_indices('\n').map(|(at, _)| at).collect();
    Ok(Some(File { body, name: section.file_name().to_string(), line_ends, first_line: section.lines.start + 1 }))
}

/// Takes blocks, comments and the values of declared variables. Other formats in the same text stay behind.
fn take_blocks(lines: &mut [String]) -> Vec<String> {
    let declared = lines.iter().filter_map(|line| line.trim().strip_prefix("variable ")?.split('{').next());
    let variables: BTreeSet<String> = declared.map(|name| name.trim_matches([' ', '"']).to_string()).collect();
    let mut open = Open::default();
    let take = |line: &mut String| {
        let is_own = open != Open::default()
            || opens_block(line)
            || ["//", "/*", "import {", "moved {", "removed {", "check \""]
                .iter()
                .any(|it| line.trim_start().starts_with(it))
            || line.split_once('=').is_some_and(|(name, _)| variables.contains(name.trim()));
        let own = if is_own { std::mem::take(line) } else { String::new() };
        open.follow(&own);
        own
    };
    lines.iter_mut().map(take).collect()
}

/// What continues on the next line.
#[derive(Default, PartialEq)]
struct Open {
    brackets: usize,
    is_comment: bool,
    heredoc: Option<String>,
}

impl Open {
    fn follow(&mut self, line: &str) {
        if self.heredoc.is_some() {
            self.heredoc.take_if(|end| end == line.trim());
            return;
        }
        let (mut letters, mut is_quoted) = (line.chars(), false);
        while let Some(letter) = letters.next() {
            match (letter, letters.clone().next()) {
                ('*', Some('/')) if self.is_comment => self.is_comment = false,
                _ if self.is_comment => {}
                ('\\', _) => drop(letters.next()),
                ('"', _) => is_quoted = !is_quoted,
                _ if is_quoted => {}
                ('#', _) | ('/', Some('/')) => break,
                ('/', Some('*')) => self.is_comment = true,
                ('<', Some('<')) => {
                    self.heredoc = Some(letters.as_str().trim_matches(['<', '-', ' ']).to_string());
                    break;
                }
                ('{' | '[', _) => self.brackets += 1,
                ('}' | ']', _) => self.brackets = self.brackets.saturating_sub(1),
                _ => {}
            }
        }
    }
}
