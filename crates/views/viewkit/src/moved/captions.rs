//! The names by which a picture refers to the other run.

use super::MovedKeys;
use crate::{Find, Font};
use messages::tr;
use picture::{Area, Item};

use crate::Input;

impl Input<'_> {
    /// See [`analysis::Scene::compared_titles`].
    pub fn compared_titles(&self) -> Option<[String; 2]> {
        self.scene().compared_titles()
    }

    /// The wordings of a caption for the outlines of the other run, longest first.
    pub fn was_here(&self) -> Vec<String> {
        let named = self.compared_titles().map(|[setting, _]| {
            // Translators: The setting is a text such as "Java" or "3 partitions".
            [tr!("Was here with {setting}"), tr!("With {setting}")]
        });
        let unnamed = if self.first.is_some() { tr!("In the first run") } else { tr!("In the previous run") };
        named.into_iter().flatten().chain([unnamed, tr!("Was here")].map(str::to_owned)).collect()
    }
}

/// Says why a lane is there although its partition is not. `None` unless only the other run has the partition.
pub fn former_note(input: &Input<'_>, moved: &MovedKeys, topic: &str, number: u32, area: Area) -> Option<Item> {
    let has_outlines = moved.keys.moved.iter().any(|entry| entry.before == number && *entry.topic == *topic);
    if !has_outlines || input.run().last.partition(topic, number).is_some() {
        return None;
    }
    let partition = input.run().partition_name(topic, number);
    let named = input.compared_titles().map(|[setting, _]| tr!("{partition} exists only with {setting}"));
    let wordings = named.into_iter().chain([tr!("{partition} does not exist"), partition.clone()]);
    let line = area.inset(10.0, 0.0);
    let words = Font::SMALL.whole(line.at(0.0, 0.5), &Vec::from_iter(wordings), line.width)?.dim();
    let label = words.content();
    Some(Item::new(format!("former:{topic}-{number}")).with(words).label(label).cause())
}
