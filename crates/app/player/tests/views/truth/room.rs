//! Checks the three rules for room: spare room is used, a slide keeps its text size, and what matters is folded last.

use picture::{Action, Area, ControlKind, Item, ItemId, Picture, Size};
use views::{Room, Stage, View};

use super::play::Stop;
use super::screen::{Breach, own_id, texts};

/// The playground's stage in windows of 375 x 700, 640 x 680, 1366 x 680 and 1920 x 1080.
pub const PAGES: [Size; 4] =
    [Size::new(375.0, 500.0), Size::new(638.0, 480.0), Size::new(1_340.0, 516.0), Size::new(1_894.0, 892.0)];
/// What a slide of 960 x 700 and one of 1280 x 720 leave below a title, before the page magnifies it.
pub const SLIDES: [Size; 2] = [Size::new(630.0, 320.0), Size::new(818.0, 330.0)];
/// The share of a large stage's height that a picture must reach.
const FILLED_MIN: f32 = 0.6;

/// Checks a picture that has been fitted to its stage.
pub fn check_stage(stage: Stage, room: &Room, picture: &Picture) -> Vec<Breach> {
    let mut breaches = Vec::new();

    // A view without a subject draws only a notice.
    let top = picture.item("outcome").map_or(0.0, |headline| headline.bounds().bottom());
    let body = picture.content().filter(|area| area.y >= top).reduce(Area::union).unwrap_or_default();
    let is_large = !stage.is_slide && stage.size.height >= PAGES[3].height;
    let is_notice = picture.items.iter().any(|item| own_id(item) == "notice");

    // A lane or two cannot fill a large stage, so they are magnified and stand in its middle.
    let has_lanes = picture.items.iter().any(|item| own_id(item).starts_with("room:"));
    let is_centered = (body.center().y - top.midpoint(picture.size.height)).abs() < 0.1 * picture.size.height;
    if is_large
        && !is_notice
        && !(has_lanes && is_centered && room.factor > 1.25)
        && body.height < (picture.size.height - top) * FILLED_MIN
    {
        breaches.push(("the stage is not filled", format!("{:.0} px with the factor {}", body.height, room.factor)));
    }
    breaches
}

/// Checks that a picture folds nothing that has attention while it draws another thing of the same kind.
pub fn check_folding(stop: &Stop, picture: &Picture) -> Vec<Breach> {
    // A thing that no picture draws is not a subject of this view.
    let drawn = things(picture);
    let mut folded = Vec::from_iter(stop.pictures.iter().flat_map(|other| things(other)));
    folded.retain(|thing| !drawn.contains(thing) && stop.attention.rank(thing).is_some());

    // An application's producer is drawn if the card that it shares with its consumer has its name.
    let cards = Vec::from_iter(picture.items.iter().filter(|item| own_id(item).starts_with("consumer:")));
    folded.retain(|thing| {
        !matches!(thing, ItemId::Producer(_)) || cards.iter().all(|card| card.tone_as(&thing.to_string()).is_none())
    });

    // A pipeline always keeps one lane of its input and one of its output, so only lanes of one topic compete.
    let kind = |thing: &ItemId| std::mem::discriminant(thing);
    let competes = |one: &ItemId, other: &ItemId| {
        kind(one) == kind(other) && (stop.view != View::Pipeline.id() || topic_of(one) == topic_of(other))
    };
    let is_incidental = |thing: &&ItemId| stop.attention.rank(thing).is_none();
    let breach = |thing: &ItemId| {
        let other = drawn.iter().filter(is_incidental).find(|other| competes(other, thing))?;
        Some(("the wrong thing is folded", format!("{thing} is folded, and {other} is drawn")))
    };
    folded.iter().filter_map(breach).take(1).collect()
}

fn topic_of(thing: &ItemId) -> Option<&str> {
    let ItemId::Partition(name) = thing else { return None };
    Some(name.rsplit_once('-')?.0)
}

/// The brokers, partitions and clients that a picture draws by themselves.
fn things(picture: &Picture) -> Vec<ItemId> {
    let is_drawn = |item: &&Item| item.opacity > 0.0 && item.omissions.is_empty() && item.label.is_some();
    let items = picture.items.iter().map(|item| &**item).filter(is_drawn);
    let mut ids = Vec::from_iter(items.filter_map(|item| item.id.parse().ok()));
    ids.retain(|id| matches!(id, ItemId::Broker(_) | ItemId::Partition(_) | ItemId::Producer(_) | ItemId::Consumer(_)));
    ids
}

/// Checks that each producer's card has a button that does something, in the views that put buttons there.
pub fn check_buttons(stop: &Stop, picture: &Picture) -> Vec<Breach> {
    let has_buttons = [View::Overview, View::Topic, View::Transaction].map(View::id).contains(&stop.view);
    if !has_buttons || !stop.subject.may_adjust("commands") {
        return Vec::new();
    }
    let is_usable = |card: &Item| {
        let mut on_card = picture.controls.iter().filter(|control| card.bounds().contains(control.area.center()));
        on_card.any(|control| matches!(control.kind, ControlKind::Button(Action::Run(_), _)))
    };
    let can_act = |card: &Item| card.menu.iter().any(|entry| matches!(entry.action, Action::Run(_)));
    let is_producer = |card: &Item| matches!(card.id.parse(), Ok(ItemId::Producer(_))) && texts(card).next().is_some();
    let idle = picture.items.iter().find(|card| is_producer(card) && can_act(card) && !is_usable(card));
    Vec::from_iter(idle.map(|card| ("a producer has no usable button", card.id.clone())))
}
