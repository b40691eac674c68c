//! The `steps` layer, which says what an application writes for each input, and whether that is one transaction.

use parts::Status;
use parts::frame::Frame;
use picture::{Area, Item, Picture, Tone};

use super::chain::Chain;

pub const LAYER: &str = "steps";
const HEIGHT: f32 = 34.0;
const GAP: f32 = 4.0;

pub fn height(chain: &Chain<'_>) -> f32 {
    let is_wanted =
        chain.flow.input.subject.shows_extra(LAYER) || chain.flow.input.subject.named.iter().any(|it| it == "commit");
    if is_wanted && chain.stages[0].application.group.is_some() { HEIGHT + GAP } else { 0.0 }
}

pub fn draw(picture: &mut Picture, chain: &Chain<'_>, room: Area) {
    if room.height < HEIGHT {
        return;
    }
    let application = chain.stages[0].application;
    let output = format!("the result to {}", application.output);
    let offset = "the offset to __consumer_offsets";
    let (title, writes) = match (application.is_transactional, application.commits_first) {
        (true, _) => (["One transaction: both or neither", "One transaction"], format!("{output}, and {offset}")),
        (false, true) => (["Two separate writes"; 2], format!("first {offset}, then {output}")),
        (false, false) => (["Two separate writes"; 2], format!("first {output}, then {offset}")),
    };
    let label = format!("{}: {writes}", title[1]);
    let frame =
        Frame { title: title.map(str::to_owned).into(), ..Frame::new("", Some(Status::new(writes, Tone::Dim))) };
    let area = Area { height: HEIGHT, ..room };
    picture.add(
        Item::new("commit")
            .with_all(frame.parts(area, area.inset(12.0, 4.0)).0)
            .named("commit", Tone::Ink)
            .label(label),
    );
}
