//! Splits the tables of `kafka-consumer-groups.sh --describe` into cells.
//!
//! The tool pads its columns with spaces. Cells may be empty or contain spaces, and a paste may have lost the padding.

/// Columns that the tool leaves empty when it has no value.
const MAY_BE_EMPTY: [&str; 2] = ["GROUP-INSTANCE-ID", "ASSIGNMENT-STRATEGY"];

/// The columns of a table, each with the byte at which it starts.
#[derive(Debug)]
pub(crate) struct Header(Vec<(String, usize)>);

/// One row, by column.
pub(crate) struct Row<'a>(Vec<(&'a str, &'a str)>);

impl<'a> Row<'a> {
    /// `None` for a cell that is missing, empty or a placeholder.
    pub fn get(&self, column: &str) -> Option<&'a str> {
        let cell = self.0.iter().find(|(known, _)| *known == column).map(|(_, cell)| *cell);
        cell.filter(|cell| !["", "-", "unknown"].contains(cell))
    }

    pub fn number(&self, column: &str) -> Result<Option<u64>, String> {
        let error = || format!("{column} must be a number or a dash.");
        self.get(column).map(|cell| cell.parse().map_err(|_| error())).transpose()
    }
}

impl Header {
    pub fn parse(line: &str) -> Option<Header> {
        if !["CURRENT-OFFSET", "#PARTITIONS", "#MEMBERS"].iter().any(|column| line.contains(column)) {
            return None;
        }
        let columns = words(line).into_iter().filter(|(word, _)| *word != "(ID)");
        let header = Header(columns.map(|(word, start)| (word.to_string(), start)).collect());
        let is_table = header.has("PARTITION") || header.has("CONSUMER-ID") || header.has("COORDINATOR");
        is_table.then_some(header)
    }

    pub fn has(&self, column: &str) -> bool {
        self.position(column).is_some()
    }

    fn position(&self, column: &str) -> Option<usize> {
        self.0.iter().position(|(known, _)| known == column)
    }

    pub fn row<'a>(&'a self, line: &'a str) -> Option<Row<'a>> {
        let words = self.cells(line);
        let cells = match words.len() == self.0.len() {
            true => words,
            false => self.by_position(line).or_else(|| self.completed(words))?,
        };
        Some(Row(self.0.iter().map(|(column, _)| column.as_str()).zip(cells).collect()))
    }

    /// The words of a row. `host:9092 (1)` and `a(0,1), b(0)` are one cell each.
    fn cells<'a>(&self, line: &'a str) -> Vec<&'a str> {
        let mut spans: Vec<(usize, usize)> = Vec::new();
        for (word, start) in words(line) {
            let end = start + word.len();
            match spans.last_mut() {
                Some(last) if line[..last.1].ends_with(',') || self.has("COORDINATOR") && word.starts_with('(') => {
                    last.1 = end;
                }
                _ => spans.push((start, end)),
            }
        }
        spans.into_iter().map(|(start, end)| &line[start..end]).collect()
    }

    /// Cuts a row where the columns of the header start, if it is aligned with them.
    fn by_position<'a>(&self, line: &'a str) -> Option<Vec<&'a str>> {
        let ends = self.0.iter().skip(1).map(|(_, start)| *start).chain([line.len()]);
        let cell = |((_, start), end): (&(String, usize), usize)| {
            let cell = line.get(*start..end)?;
            let is_aligned = *start == 0 || line[..*start].ends_with(' ');
            (is_aligned && (cell.trim().is_empty() || !cell.starts_with(' '))).then(|| cell.trim())
        };
        self.0.iter().zip(ends).map(cell).collect()
    }

    /// Finds the cell that a short row lacks. A row of offsets is still useful if it ends after its lag.
    fn completed<'a>(&self, mut cells: Vec<&'a str>) -> Option<Vec<&'a str>> {
        if cells.len() + 1 == self.0.len() {
            // Old versions leave no space between a long member id and the host.
            let glued = self.position("CONSUMER-ID").and_then(|at| Some((at, cells.get(at)?.rsplit_once('/')?)));
            if let Some((at, (id, host))) = glued {
                cells.splice(at..=at, [id, host]);
                return Some(cells);
            }
            if let Some(at) = MAY_BE_EMPTY.iter().find_map(|column| self.position(column)) {
                cells.insert(at, "");
                return Some(cells);
            }
        }
        let needed = self.position("LAG")? + 1;
        (needed..self.0.len()).contains(&cells.len()).then(|| {
            // A member id at the end of such a row may be cut off.
            if cells.len() == needed + 1 {
                cells.pop();
            }
            cells
        })
    }
}

/// Each word with the byte at which it starts.
fn words(line: &str) -> Vec<(&str, usize)> {
    let mut next = 0;
    let pieces = line.split([' ', '\t']).map(|word| {
        let start = next;
        next += word.len() + 1;
        (word, start)
    });
    pieces.filter(|(word, _)| !word.is_empty()).collect()
}
