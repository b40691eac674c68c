//! Keeps a copy of a moving picture up to date in another thread, by sending only what has changed.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::rc::Rc;

use crate::color::Color;
use crate::item::Item;
use crate::markup::{self, Element};
use crate::picture::Picture;

/// What the other thread has been sent so far.
#[derive(Clone, Debug, Default)]
pub struct Mirror {
    items: Vec<Rc<Item>>,
    colors: Vec<Color>,
}

impl Mirror {
    /// Every color that was used so far. Changes refer to a color by its index here.
    pub fn colors(&self) -> &[Color] {
        &self.colors
    }

    /// The changes since the last call as JSON, or `None` if there are none.
    ///
    /// `[count, change...]` has the number of items, and `[index, old index, transform, opacity, parts]` for each item
    /// that differs from the one that was at its index. A part is a [`markup::Element`], or `null` if it is that of the
    /// item at the old index.
    pub fn changes(&mut self, picture: &Picture) -> Option<String> {
        let before = std::mem::replace(&mut self.items, picture.items.clone());
        let mut json = format!("[{}", picture.items.len());
        let empty = json.len();
        let mut places: Option<BTreeMap<&str, usize>> = None;
        for (index, item) in picture.items.iter().enumerate() {
            let old_index = match before.get(index) {
                Some(old) if Rc::ptr_eq(old, item) || old.looks_like(item) => continue,
                Some(old) if old.id == item.id => index,
                _ => {
                    let ids = || before.iter().enumerate().map(|(place, old)| (&*old.id, place)).collect();
                    places.get_or_insert_with(ids).get(&*item.id).copied().unwrap_or(index)
                }
            };
            let _ = write!(json, ",[{index},{old_index},");
            self.write_item(&mut json, item, before.get(old_index).map(|old| &**old));
        }
        (json.len() > empty || before.len() != self.items.len()).then(|| json + "]")
    }

    fn write_item(&mut self, json: &mut String, item: &Item, old: Option<&Item>) {
        let percent = (item.opacity * 100.0).round() as i32;
        let _ = write!(json, "\"{}\",{percent}e-2,[", markup::transform(item));
        for (place, part) in item.parts.iter().enumerate() {
            json.push_str(if place == 0 { "" } else { "," });
            match old.and_then(|old| old.parts.get(place)) {
                Some(same) if same == part => json.push_str("null"),
                _ => self.write_element(json, &markup::element(part)),
            }
        }
        json.push_str("]]");
    }

    fn write_element(&mut self, json: &mut String, element: &Element) {
        json.extend(["{\"tag\":\"", element.tag, "\""]);
        // Only the content can have characters that JSON must escape, and no control character is among them.
        element.attributes.iter().for_each(|(name, value)| json.extend([",\"", name, "\":\"", value, "\""]));
        if !element.content.is_empty() {
            json.extend([",\"content\":\"", &element.content.replace('\\', "\\\\").replace('"', "\\\""), "\""]);
        }
        for (name, color) in [("fill", element.fill), ("stroke", element.stroke)] {
            if let Some(color) = color {
                let _ = write!(json, ",\"{name}\":{}", self.index_of(color));
            }
        }
        for (place, child) in element.children.iter().enumerate() {
            json.push_str(if place == 0 { ",\"children\":[" } else { "," });
            self.write_element(json, child);
        }
        json.push_str(if element.children.is_empty() { "}" } else { "]}" });
    }

    fn index_of(&mut self, color: Color) -> usize {
        self.colors.iter().position(|known| *known == color).unwrap_or_else(|| {
            self.colors.push(color);
            self.colors.len() - 1
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Size, Tone, point, text, tween};

    fn picture(x: f32) -> Picture {
        let mut picture = Picture::new(Size::new(400.0, 300.0));
        picture.add(Item::new("title").with(text(point(0.0, 10.0), r#"a"b\"#)));
        picture.add(Item::new("chip").with(text(point(x, 50.0), "key ").then("alice").tone(Tone::Good)));
        picture
    }

    #[test]
    fn after_the_first_picture_only_what_differs_is_sent() {
        let mut mirror = Mirror::default();
        let first = mirror.changes(&picture(0.0)).unwrap();
        assert!(
            first.contains(r#""content":"a\"b\\""#) && first.contains(r#""content":"alice","fill":1}]}"#),
            "{first}"
        );
        assert_eq!(mirror.colors().len(), 2);
        assert_eq!(mirror.changes(&picture(0.0)), None);
        let halfway = tween(&picture(0.0), &picture(100.0), 0.5);
        assert_eq!(mirror.changes(&halfway).unwrap(), r#"[2,[1,1,"translate(50 0)",100e-2,[null]]]"#);
        let without_title = Picture { items: halfway.items[1..].to_vec(), ..Picture::default() };
        assert_eq!(mirror.changes(&without_title).unwrap(), r#"[1,[0,1,"translate(50 0)",100e-2,[null]]]"#);
        assert_eq!(mirror.changes(&Picture::default()).unwrap(), "[0]");
    }
}
