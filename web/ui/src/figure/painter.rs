//! Patches one SVG element from picture to picture. An item keeps its node for as long as its id is in the picture.

use std::collections::HashMap;
use std::rc::Rc;

use picture::{Item, Picture, Size, markup};
use wasm_bindgen::JsValue;
use web_sys::{Document, Element, Node};

use super::colors;

const SVG: Option<&str> = Some("http://www.w3.org/2000/svg");

/// Owns the children of an `<svg>`, and removes them when it is dropped.
pub struct Painter {
    document: Document,
    root: Element,
    size: Size,
    /// In the order of the DOM.
    groups: Vec<Group>,
}

/// The `<g>` of an item, and what it shows.
struct Group {
    node: Element,
    item: Rc<Item>,
    parts: Vec<Painted>,
}

/// The element of a part, and what it shows.
struct Painted {
    node: Element,
    markup: markup::Element,
}

impl Drop for Group {
    fn drop(&mut self) {
        self.node.remove();
    }
}

impl Painter {
    /// Takes over an empty `<svg>`.
    pub fn new(root: Element) -> Option<Painter> {
        colors::adopt(&root);
        Some(Painter { document: root.owner_document()?, root, size: Size::default(), groups: Vec::new() })
    }

    /// Shows a picture, touching only what differs from the one before.
    pub fn paint(&mut self, picture: &Picture) {
        // DOM calls fail only for invalid names of elements and attributes, and those are constants.
        let _ = self.resize(picture.size).and_then(|()| self.patch(&picture.items));
    }

    fn resize(&mut self, size: Size) -> Result<(), JsValue> {
        if std::mem::replace(&mut self.size, size) == size {
            return Ok(());
        }
        let (width, height) = (markup::number(size.width), markup::number(size.height));
        self.root.set_attribute("width", &width)?;
        self.root.set_attribute("height", &height)?;
        self.root.set_attribute("viewBox", &format!("0 0 {width} {height}"))
    }

    fn patch(&mut self, items: &[Rc<Item>]) -> Result<(), JsValue> {
        let is_in_place =
            |(group, item): &(&Group, &Rc<Item>)| Rc::ptr_eq(&group.item, item) || group.item.id == item.id;
        let in_place = self.groups.iter().zip(items).take_while(is_in_place).count();
        if in_place < items.len().max(self.groups.len()) {
            let rest = self.groups.split_off(in_place);
            self.rearrange(rest, &items[in_place..])?;
        }
        self.groups.iter_mut().zip(items).try_for_each(|(group, item)| group.show(&self.document, item))
    }

    /// Appends a group for each item, reusing the old one with its id. The other old groups are removed.
    fn rearrange(&mut self, old: Vec<Group>, items: &[Rc<Item>]) -> Result<(), JsValue> {
        let places: HashMap<&str, usize> = items.iter().enumerate().map(|(place, item)| (&*item.id, place)).collect();
        let mut kept: Vec<Option<(usize, Group)>> = items.iter().map(|_| None).collect();
        for (rank, group) in old.into_iter().enumerate() {
            if let Some(&place) = places.get(&*group.item.id) {
                kept[place] = Some((rank, group));
            }
        }
        // From the end: a group stays where it is if it already precedes all that have stayed so far.
        let mut arranged: Vec<Group> = Vec::with_capacity(items.len());
        let mut first_rank = usize::MAX;
        for (item, kept) in items.iter().zip(kept).rev() {
            let (rank, group) = match kept {
                Some(kept) => kept,
                None => (usize::MAX, Group::new(&self.document, &item.id)?),
            };
            if rank < first_rank {
                first_rank = rank;
            } else {
                self.root.insert_before(&group.node, arranged.last().map(|next| next.node.as_ref()))?;
            }
            arranged.push(group);
        }
        self.groups.extend(arranged.into_iter().rev());
        Ok(())
    }
}

impl Group {
    fn new(document: &Document, id: &str) -> Result<Group, JsValue> {
        let node = document.create_element_ns(SVG, "g")?;
        node.set_attribute("data-id", id)?;
        Ok(Group { node, item: Rc::new(Item::new(id)), parts: Vec::new() })
    }

    fn show(&mut self, document: &Document, item: &Rc<Item>) -> Result<(), JsValue> {
        if Rc::ptr_eq(&self.item, item) {
            return Ok(());
        }
        let old = std::mem::replace(&mut self.item, Rc::clone(item));
        if (old.shift, old.tilt) != (item.shift, item.tilt) || item.tilt != 0.0 {
            set_or_remove(&self.node, "transform", &markup::transform(item))?;
        }
        if old.opacity != item.opacity {
            self.node.set_attribute("opacity", &format!("{:.2}", item.opacity))?;
        }
        if old.names != item.names {
            let names: Vec<&str> = item.names.iter().map(|(name, _)| name.as_str()).collect();
            set_or_remove(&self.node, "data-names", &names.join(" "))?;
        }
        self.parts.drain(item.parts.len().min(self.parts.len())..).for_each(|part| part.node.remove());
        for (index, part) in item.parts.iter().enumerate().filter(|(index, part)| old.parts.get(*index) != Some(part)) {
            let markup = markup::element(part);
            match self.parts.get_mut(index) {
                Some(painted) if painted.markup.tag == markup.tag => painted.show(document, markup)?,
                Some(painted) => {
                    let other = Painted::new(document, markup)?;
                    self.node.replace_child(&other.node, &painted.node)?;
                    *painted = other;
                }
                None => {
                    let painted = Painted::new(document, markup)?;
                    self.node.append_child(&painted.node)?;
                    self.parts.push(painted);
                }
            }
        }
        Ok(())
    }
}

impl Painted {
    fn new(document: &Document, markup: markup::Element) -> Result<Painted, JsValue> {
        let node = document.create_element_ns(SVG, markup.tag)?;
        let mut painted = Painted { node, markup: markup::Element::default() };
        painted.show(document, markup)?;
        Ok(painted)
    }

    fn show(&mut self, document: &Document, markup: markup::Element) -> Result<(), JsValue> {
        let old = std::mem::replace(&mut self.markup, markup);
        let (node, new) = (&self.node, &self.markup);
        for (name, _) in old.attributes.iter().filter(|(name, _)| *name != "class" && attribute(new, name).is_none()) {
            node.remove_attribute(name)?;
        }
        for (name, value) in &new.attributes {
            if *name != "class" && attribute(&old, name) != Some(value) {
                node.set_attribute(name, value)?;
            }
        }
        if (old.fill, old.stroke, attribute(&old, "class")) != (new.fill, new.stroke, attribute(new, "class")) {
            node.set_attribute("class", &classes(new))?;
        }
        if old.children.is_empty() && new.children.is_empty() {
            if old.content != new.content {
                set_text(node, &new.content);
            }
        } else if old.content != new.content || old.children != new.children {
            node.set_text_content(Some(&new.content));
            for child in &new.children {
                node.append_child(&Painted::new(document, child.clone())?.node)?;
            }
        }
        Ok(())
    }
}

/// Changes an element's only text node in place. Replacing the node would make the browser match selectors again.
pub fn set_text(element: &Node, text: &str) {
    element.first_child().as_ref().unwrap_or(element).set_text_content(Some(text));
}

fn attribute<'a>(element: &'a markup::Element, wanted: &str) -> Option<&'a str> {
    element.attributes.iter().find(|(name, _)| *name == wanted).map(|(_, value)| value.as_str())
}

fn classes(element: &markup::Element) -> String {
    let fill = element.fill.map(|color| color.class("fill"));
    let stroke = element.stroke.map(|color| color.class("stroke"));
    let classes: Vec<&str> =
        [fill.as_deref(), stroke.as_deref(), attribute(element, "class")].into_iter().flatten().collect();
    classes.join(" ")
}

fn set_or_remove(node: &Element, name: &str, value: &str) -> Result<(), JsValue> {
    if value.is_empty() { node.remove_attribute(name) } else { node.set_attribute(name, value) }
}
