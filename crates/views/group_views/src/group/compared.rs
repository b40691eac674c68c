//! How the owners of a group's partitions differ from those in another run.

use engine::Time;
use engine::downtime::DowntimeTracker;
use engine::event::Name;
use messages::{tr, trn};
use picture::Picture;
use picture::{Area, Item};
use viewkit::Font;
use viewkit::Input;
use viewkit::moved::Other;

use super::model::Model;

/// What a picture counts if it has no room for the outlines of the other run.
pub const OUTLINE: &str = "outline";

/// One group, compared with itself in another run.
pub struct Compared<'a> {
    pub other: Other<'a>,
    /// The owner of each row of the ledger, in the other run and in this one.
    pub owners: [Vec<Option<&'a Name>>; 2],
    /// The rows whose owners differ.
    pub moved: Vec<usize>,
    /// Whether any owners differ at the end of the axis, so that the picture keeps room for the marks.
    pub differs_at_end: bool,
    /// Whether the tags show the comparison, and not a rebalance.
    pub marks_tags: bool,
    /// The row that the strip explains.
    pub selected: Option<usize>,
}

impl<'a> Compared<'a> {
    /// Returns `None` if the picture is not compared with another run.
    pub fn new(model: &Model<'a>, has_rebalance: bool) -> Option<Compared<'a>> {
        let input = model.input;
        let other = input.other()?;

        // Where a lesson's step has exchanged the runs, its text says what has changed.
        let is_told = matches!(other, Other::Earlier(baseline) if baseline.placements.switched.is_none());
        if model.ledger.is_shared || is_told || input.subject.names_layer(super::OWN_MARKS) {
            return None;
        }
        let owners_at = |time| [other.ownership(), input.run().ownership].map(|tracker| owners(model, tracker, time));
        let owners = owners_at(input.now);
        let moved = differing(&owners);

        let differs_at_end = !differing(&owners_at(model.axis.to)).is_empty();
        let selected = moved.iter().find(|&&row| is_selected(model, row)).or(moved.first());
        let selected = selected.copied().filter(|_| !has_rebalance);
        Some(Compared { other, owners, moved, differs_at_end, marks_tags: selected.is_some(), selected })
    }

    /// The owner of a row in the other run, if this run has another.
    pub fn former(&self, row: usize) -> Option<&'a str> {
        self.moved.binary_search(&row).ok()?;
        self.owners[0][row].map(|name| &**name)
    }

    /// Whether the other run never assigns the partition in a row, usually because its topic is smaller there.
    pub fn is_new(&self, model: &Model<'_>, row: usize) -> bool {
        let partition = &model.ledger.rows[row].partition;
        let mut spans = self.other.ownership().spans(model.roster.group);
        self.owners[0][row].is_none() && spans.all(|span| span.partition != *partition)
    }

    /// Whether the other run has this consumer from its start, and has given it no partition so far.
    pub fn was_idle(&self, model: &Model<'_>, consumer: &str) -> bool {
        let scenario = self.other.scenario();
        let mut specs = scenario.consumers.iter();
        let mut past = self.other.ownership().spans(model.roster.group).filter(|span| span.from <= model.input.now);
        specs.any(|spec| spec.name == consumer && spec.start.is_none() && scenario.includes(&spec.only))
            && past.all(|span| span.owner.as_deref() != Some(consumer))
    }

    /// The number of differing partitions whose owner in the other run is not drawn here.
    pub fn homeless_count(&self, model: &Model<'_>) -> usize {
        let card = |row: usize| model.seat_of(model.roster.place(self.former(row)?)?);
        self.moved.iter().filter(|&&row| card(row).is_none()).count()
    }

    /// Draws the line under the group that counts the differences, and says which marks show them.
    pub fn note(&self, model: &Model<'_>, picture: &Picture, line: Area) -> Item {
        let outlines = picture.items.iter().filter(|item| item.id.starts_with("was:")).count();
        let moved = self.moved.len();
        let [theirs, own] = &self.owners;
        let total = theirs.iter().zip(own).filter(|(before, now)| before.is_some() && now.is_some()).count();
        let named = model.input.compared_titles().map(|[setting, _]| {
            // Translators: The setting is a text such as "range" or "3 partitions".
            trn!(
                moved,
                "{moved} of {total} partitions has another owner than with {setting}",
                "{moved} of {total} partitions have another owner than with {setting}"
            )
        });
        let unnamed = trn!(
            moved,
            "{moved} of {total} owners differs from the other run",
            "{moved} of {total} owners differ from the other run"
        );
        let shortest = trn!(moved, "{moved} of {total} owners differs", "{moved} of {total} owners differ");

        // Beside a rebalance, the count must not be read as that of its moves.
        let explained = |count: &String| match (self.marks_tags, outlines > 0) {
            (true, _) => {
                tr!("{heading}. {detail}", heading = count, detail = tr!("This is a new run, not a rebalance."))
            }
            // Translators: The count is a text such as "3 of 6 owners differ from the other run".
            (false, true) => tr!("{count} (outlines)"),
            (false, false) => count.clone(),
        };
        let counts = Vec::from_iter(named.into_iter().chain([unnamed]));
        let mut wordings = Vec::from_iter(counts.iter().map(explained));
        wordings.extend(counts);
        wordings.push(shortest);

        let undrawn = moved.saturating_sub(outlines);
        let item = Item::new("other-owners").with(Font::SMALL.left(line, &wordings).dim());
        item.label(&wordings[0]).omitting(undrawn as u64, OUTLINE).cause()
    }
}

/// Whether the selection is the tag or the outline of a row, on any side.
pub fn is_selected(model: &Model<'_>, row: usize) -> bool {
    let selection = model.input.subject.selection.as_deref().and_then(|id| id.split_once(':'));
    selection.is_some_and(|(_, name)| name == model.ledger.rows[row].partition.to_string())
}

/// Returns the owner of each row of the ledger at a time.
fn owners<'a>(model: &Model<'_>, tracker: &'a DowntimeTracker, time: Time) -> Vec<Option<&'a Name>> {
    let mut owners = vec![None; model.ledger.rows.len()];
    for span in tracker.spans(model.roster.group) {
        let is_current = span.from <= time && span.to.is_none_or(|to| time < to);
        if is_current && let Some(row) = model.ledger.place(&span.partition) {
            owners[row] = span.owner.as_ref();
        }
    }
    owners
}

/// Returns the rows that have an owner in both runs, but not the same one.
fn differing([theirs, own]: &[Vec<Option<&Name>>; 2]) -> Vec<usize> {
    (0..own.len()).filter(|&row| own[row].is_some() && theirs[row].is_some() && own[row] != theirs[row]).collect()
}

/// Whether the reader can switch to another run, with which this one is then compared.
pub fn may_switch(input: &Input<'_>) -> bool {
    input.subject.options.has_switches && input.subject.titles.is_empty()
}
