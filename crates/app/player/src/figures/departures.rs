//! The line at the bottom of a picture that lists where a figure's defaults are not Kafka's, and the remarks on them.

use course::Diagnostic;
use figure::{Departure, Figure};
use messages::{Language, tr};
use picture::{Area, Face, Item, Paragraph, Picture, Size, font};

const ID: &str = "figure-defaults";
const PADDING: f32 = 4.0;

/// The line, laid out for a width.
pub struct DefaultsLine {
    sentence: String,
    lines: Paragraph,
    margin: f32,
}

impl DefaultsLine {
    /// Returns `None` without departures.
    pub fn new(departures: &[Departure], width: f32, language: Language) -> Option<DefaultsLine> {
        if departures.is_empty() {
            return None;
        }
        let _language = language.enter();
        let configs = Vec::from_iter(departures.iter().map(Departure::text)).join(", ");
        // Translators: The configs are a list such as "auto.offset.reset=earliest (Kafka's default: latest)".
        Some(DefaultsLine::of(tr!("Simulated with {configs}."), width))
    }

    /// Leaves out the real defaults, for a picture that is short of room.
    pub fn brief(departures: &[Departure], width: f32, language: Language) -> DefaultsLine {
        let configs = Vec::from_iter(departures.iter().map(Departure::setting)).join(", ");
        DefaultsLine::of(language.within(|| tr!("Changed defaults: {configs}.")), width)
    }

    fn of(sentence: String, width: f32) -> DefaultsLine {
        let margin = if Size::new(width, 0.0).is_narrow() { 10.0 } else { 18.0 };
        let lines = Paragraph::new(&sentence, font::SIZE_MIN, Face::Sans, width - 2.0 * margin);
        DefaultsLine { sentence, lines, margin }
    }

    pub fn wraps(&self) -> bool {
        self.lines.lines.len() > 1
    }

    pub fn height(&self) -> f32 {
        (self.lines.height() + PADDING).ceil()
    }

    /// Makes the picture higher by the line.
    pub fn add_below(&self, picture: &mut Picture) {
        let area =
            Area::new(self.margin, picture.size.height, picture.size.width - 2.0 * self.margin, self.lines.height());
        picture.add(Item::new(ID).with_all(self.lines.texts(area).map(|line| line.dim())).label(&self.sentence));
        picture.size.height += self.height();
        picture.summary = format!("{} {}", picture.summary, self.sentence);
    }
}

/// Returns a remark for each departure that the picture lists with any value of a switch.
pub fn remarks(figure: &Figure) -> Vec<Diagnostic> {
    let mut remarks = Vec::new();
    for compiled in figure.samples().iter().flat_map(|choices| figure.compile(choices)) {
        for remark in slices::at_once(compiled.decisive_departures(figure.view())).iter().map(Departure::remark) {
            if !remarks.contains(&remark) {
                remarks.push(remark);
            }
        }
    }
    remarks
}
