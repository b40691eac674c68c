//! The rule by which every picture fills its stage: which detail it draws, and how much it is magnified.
//!
//! On a page, spare room first adds detail and then enlarges the picture. On a slide, the page has already enlarged the
//! picture, so detail is dropped until it fits. What is left over goes to the view, which spreads its rows.

use picture::Size;

use crate::leeway::Leeway;
use crate::{Subject, buttons};

/// The most that a picture is magnified on a stage of up to [`SCREEN_WIDTH`]. The limit grows with wider stages.
const FACTOR_MAX: f32 = 1.5;
const SCREEN_WIDTH: f32 = 1_920.0;
/// Factors are multiples of this step, so that a small change to the run does not change the picture's scale.
const FACTOR_STEP: f32 = 0.125;
/// On a page, a smaller factor is not worth the detail that it costs.
const PAGE_FACTOR_MIN: f32 = 1.25;
/// A magnified picture keeps a laptop's width if it has buttons, and otherwise that of an article's column.
const WIDTH_WITH_BUTTONS: f32 = 1_340.0;
const COLUMN: Size = Size::new(636.0, 400.0);

/// The box in which a picture is shown.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stage {
    pub size: Size,
    /// Whether the picture is read from afar: on a slide, in Present, or with `text=large`.
    pub is_slide: bool,
}

/// How a picture uses its stage.
#[derive(Clone, Debug, PartialEq)]
pub struct Room {
    /// Takes the place of [`Subject::layers`].
    pub layers: Option<Vec<String>>,
    /// How much the picture is magnified.
    pub factor: f32,
    /// The size that the view lays itself out for.
    pub size: Size,
}

/// Tries a view with other layers and at other sizes.
pub trait Probe {
    /// The height that the view needs with these layers, at this width.
    fn height(&self, room: &Room) -> f32;
    /// How many things the picture leaves out, such as folded partitions. This draws the picture.
    fn losses(&self, room: &Room) -> u64;
}

impl Room {
    fn new(layers: Option<Vec<String>>, stage: Size, factor: f32) -> Room {
        Room { layers, factor, size: Size::new((stage.width / factor).floor(), (stage.height / factor).floor()) }
    }

    /// Whether the view needs no more height than it has here.
    pub fn fits(&self, probe: &dyn Probe) -> bool {
        probe.height(self) <= self.size.height + 0.5
    }

    fn has(&self, layer: &str) -> bool {
        self.layers.as_ref().is_none_or(|layers| layers.iter().any(|own| own == layer))
    }

    fn with(&self, layer: &str) -> Room {
        let mut room = self.clone();
        room.layers.iter_mut().for_each(|layers| layers.push(layer.to_owned()));
        room
    }

    fn without(&self, layer: &str) -> Room {
        let mut room = self.clone();
        room.layers.iter_mut().for_each(|layers| layers.retain(|own| own != layer));
        room
    }
}

impl Stage {
    /// The room of a picture whose content is not measured, such as a lesson's or a key map's.
    pub fn fixed(self, layers: Option<Vec<String>>) -> Room {
        let on_slide = (self.size.width / COLUMN.width).min(self.size.height / COLUMN.height).max(1.0);
        Room::new(layers, self.size, if self.is_slide { on_slide } else { self.size.zoom() })
    }

    /// Chooses the detail and the factor. `spare_layers` are those that the view adds with room to spare, in order.
    pub fn fit(self, subject: &Subject, spare_layers: &[&str], probe: &dyn Probe) -> Room {
        let plain = Room::new(subject.layers.clone(), self.size, 1.0);
        let detailed = match &subject.leeway {
            Leeway::Fixed => return self.fixed(subject.layers.clone()),
            // The Details switch has asked for every layer.
            Leeway::Layers { .. } if subject.options.shows_details => plain.clone(),
            Leeway::Layers { unasked } if self.is_slide => drop_detail(plain.clone(), spare_layers, unasked, probe),
            Leeway::Layers { .. } => add_detail(plain.clone(), spare_layers, probe),
            Leeway::Factor => plain.clone(),
        };
        let enlarged = self.enlarge(&detailed, subject, probe);

        // A view that cannot show everything may ask for less height than it could use. Neither detail nor size is
        // worth a thing that the picture would have shown.
        let mut modest = if self.is_slide { detailed.clone() } else { plain };
        if enlarged == modest {
            return enlarged;
        }
        let losses = probe.losses(&modest);
        let is_harmless = |room: &Room| probe.losses(room) <= losses;
        if is_harmless(&enlarged) {
            return enlarged;
        }

        // Drawing is dear, so only now is each step checked by itself.
        for layer in spare_layers.iter().filter(|layer| detailed.has(layer)) {
            if modest.has(layer) {
                continue;
            }
            let more = modest.with(layer);
            if !is_harmless(&more) {
                break;
            }
            modest = more;
        }
        let enlarged = self.enlarge(&modest, subject, probe);
        if enlarged == modest || is_harmless(&enlarged) { enlarged } else { modest }
    }

    /// Returns the room with the largest factor at which the picture still fits.
    fn enlarge(self, room: &Room, subject: &Subject, probe: &dyn Probe) -> Room {
        let width_min = if buttons::has_any(subject) && !self.is_slide { WIDTH_WITH_BUTTONS } else { COLUMN.width };
        let limit = FACTOR_MAX * (self.size.width / SCREEN_WIDTH).max(1.0);
        let least = if self.is_slide { 1.0 + FACTOR_STEP } else { PAGE_FACTOR_MIN };
        let mut factor = (limit.min(self.size.width / width_min) / FACTOR_STEP).floor() * FACTOR_STEP;
        while factor >= least {
            let enlarged = Room::new(room.layers.clone(), self.size, factor);
            if enlarged.fits(probe) {
                return enlarged;
            }
            factor -= FACTOR_STEP;
        }
        room.clone()
    }
}

/// Adds layers in their order, up to the first one that does not fit.
fn add_detail(mut room: Room, spare_layers: &[&str], probe: &dyn Probe) -> Room {
    for layer in spare_layers {
        if room.has(layer) {
            continue;
        }
        let detailed = room.with(layer);
        if !detailed.fits(probe) {
            break;
        }
        room = detailed;
    }
    room
}

/// Drops unasked layers in reverse order until the picture fits.
fn drop_detail(mut room: Room, spare_layers: &[&str], unasked: &[String], probe: &dyn Probe) -> Room {
    // A layer stays if the picture would lose something with it, such as the target of a note.
    let mut dropped = Vec::new();
    for layer in spare_layers.iter().rev() {
        if !room.has(layer) || unasked.iter().all(|own| own != layer) {
            continue;
        }
        if room.fits(probe) {
            break;
        }
        let simpler = room.without(layer);
        if probe.losses(&simpler) <= probe.losses(&room) {
            dropped.push(layer);
            room = simpler;
        }
    }

    // Some of the dropped layers took no height, so they can come back.
    let height_max = probe.height(&room).max(room.size.height + 0.5);
    for layer in dropped.into_iter().rev() {
        let detailed = room.with(layer);
        if probe.height(&detailed) <= height_max && probe.losses(&detailed) <= probe.losses(&room) {
            room = detailed;
        }
    }
    room
}

#[cfg(test)]
mod tests {
    use super::*;

    const SPARE: [&str; 4] = ["offsets", "ids", "values", "brokers"];

    /// A view of 300 px, to which each layer but `ids` adds 100 px. It has a note on the layer that it names.
    struct Rows(Option<&'static str>);

    impl Probe for Rows {
        fn height(&self, room: &Room) -> f32 {
            300.0 + 100.0 * room.layers.iter().flatten().filter(|layer| *layer != "ids").count() as f32
        }

        fn losses(&self, room: &Room) -> u64 {
            u64::from(self.0.is_some_and(|layer| !room.has(layer)))
        }
    }

    fn fit(size: Size, is_slide: bool, layers: &[&str], unasked: &[&str], probe: &dyn Probe) -> (String, f32) {
        let owned = |names: &[&str]| Vec::from_iter(names.iter().map(|name| (*name).to_owned()));
        let leeway = Leeway::Layers { unasked: owned(unasked) };
        let subject = Subject { layers: Some(owned(layers)), leeway, ..Subject::default() };
        let room = Stage { size, is_slide }.fit(&subject, &SPARE, probe);
        (room.layers.unwrap().join(" "), room.factor)
    }

    #[test]
    fn a_page_adds_detail_before_it_enlarges() {
        let on_page = |width, height| fit(Size::new(width, height), false, &[], &[], &Rows(None));
        assert_eq!(on_page(1_900.0, 320.0), (String::new(), 1.0));
        assert_eq!(on_page(1_900.0, 520.0), ("offsets ids values".to_owned(), 1.0));
        assert_eq!(on_page(1_900.0, 760.0), (SPARE.join(" "), 1.25));
        assert_eq!(on_page(1_900.0, 2_000.0), (SPARE.join(" "), 1.375));
        assert_eq!(on_page(2_100.0, 2_000.0), (SPARE.join(" "), 1.5));
        assert_eq!(on_page(1_340.0, 2_000.0), (SPARE.join(" "), 1.0));
    }

    #[test]
    fn a_layer_that_hides_something_ends_the_detail_but_not_the_growth() {
        struct Hiding;
        impl Probe for Hiding {
            fn height(&self, _: &Room) -> f32 {
                300.0
            }

            fn losses(&self, room: &Room) -> u64 {
                u64::from(room.has("values"))
            }
        }
        assert_eq!(fit(Size::new(1_900.0, 900.0), false, &[], &[], &Hiding), ("offsets ids".to_owned(), 1.375));
    }

    #[test]
    fn a_slide_drops_only_unasked_detail_that_takes_room() {
        let on_slide = |unasked: &[&str], probe: Rows| fit(Size::new(640.0, 400.0), true, &SPARE, unasked, &probe).0;
        assert_eq!(on_slide(&SPARE, Rows(None)), "offsets ids");
        assert_eq!(on_slide(&SPARE[..3], Rows(None)), "brokers ids");
        assert_eq!(on_slide(&SPARE, Rows(Some("values"))), "values ids");
        assert_eq!(on_slide(&[], Rows(None)), SPARE.join(" "));
    }
}
