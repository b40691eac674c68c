//! The top of the board: what to do or how it went, and the Check button.

use boardlab::Tile;
use moves::board::BoardKind;
use picture::{Action, Area, BoardMove, ButtonStyle, ButtonVariant, Control, ControlKind, Picture};
use viewkit::{Outcome, Press, Severity, header};

use crate::model::Model;
use crate::words;

pub fn draw(picture: &mut Picture, model: &Model<'_>, area: Area) {
    let (button, rest) = area.split_right(if model.is_narrow { 70.0 } else { 120.0 }, 4.0);
    let (line, detail) = rest.inset(3.0, 0.0).split_top(26.0, 0.0);
    let outcome = holding(model).or_else(|| rack_failure(model)).or_else(|| verdict(model));
    let outcome = outcome.unwrap_or_else(|| instruction(model));
    picture.add(outcome.item("outcome", line, Some(detail)).cause());
    header::add_facts(picture, &outcome);
    picture.controls.push(check_button(model).at(button));
    let bins = (0..model.puzzle.bins.len()).map(Some).chain(model.has_tray().then_some(None));
    let contents: Vec<_> = bins.map(|bin| words::contents(model, &model.placement, bin)).collect();
    picture.summary = format!("{}. {}", outcome.headline[0], contents.join(" "));
}

/// It stays when it cannot be pressed, so that it keeps the keyboard focus.
fn check_button(model: &Model<'_>) -> Control {
    let (action, variant) = match model.unplaced() {
        _ if model.state.is_solved => (Action::Refuse("Press Try again for another go.".into()), ButtonVariant::Plain),
        0 => (Action::Board(BoardMove::Check), ButtonVariant::Primary),
        _ => (Action::Refuse(format!("Place every {} first.", words::noun(model))), ButtonVariant::Plain),
    };
    Control::new("check", "Check", ControlKind::Button(action, ButtonStyle::text("Check", variant))).named(Press::CHECK)
}

fn holding(model: &Model<'_>) -> Option<Outcome> {
    let name = words::tile(model, &model.puzzle.tiles[model.held?]);
    let how = if model.pointer().is_some() { "Drop it on a marked box." } else { "Choose a marked box." };
    Some(Outcome::neutral(format!("Where does {name} go?")).because(how))
}

fn instruction(model: &Model<'_>) -> Outcome {
    let noun = words::noun(model);
    let target = match model.kind {
        BoardKind::Assign => "a consumer",
        BoardKind::Revoke => "Revoked",
        BoardKind::Replicas => "a broker",
    };
    let scores = words::scores(model, &model.placement);
    let outcome = match model.unplaced() {
        0 if model.placement == model.start => Outcome::neutral(format!("Drag {noun}s to {target}")),
        0 => return Outcome::neutral(format!("So far: {scores}")).or(scores).because("Press Check when you are done."),
        left => Outcome::neutral(format!("Drag {} to {target}", units::count(left, noun)))
            .or(format!("{} to drag", units::count(left, noun))),
    };
    outcome.because(format!("Or tap a {noun}, and then its new place.")).because("Or tap one, and then its new place.")
}

fn verdict(model: &Model<'_>) -> Option<Outcome> {
    let kafka = model.puzzle.answers.first().filter(|_| model.state.is_checked)?;
    let (own, theirs) = (words::scores(model, &model.placement), words::scores(model, &kafka.placement));
    let (severity, word) =
        if model.state.is_solved { (Severity::Good, "Solved") } else { (Severity::Warning, "Not yet") };
    let outcome = Outcome::new(severity, format!("{word}: {own}")).or(own);
    Some(outcome.because(format!("{}: {theirs}.", kafka.title)).because(format!("Kafka: {theirs}.")))
}

/// What the failed rack would do to this placement, with every replica in sync.
fn rack_failure(model: &Model<'_>) -> Option<Outcome> {
    let (puzzle, rack) = (&model.puzzle, model.state.failed_rack.as_ref()?);
    let failed = (0..puzzle.bins.len()).find(|bin| model.is_down(Some(*bin)))?;
    let left = |tile: &Tile| boardlab::survivors(puzzle, &model.placement, tile.partition, failed);
    let leaders = puzzle.tiles.iter().filter(|tile| tile.is_leader);
    let weakest = leaders.clone().min_by_key(|tile| left(tile))?;
    let (fewest, needed) = (units::count(left(weakest), "replica"), weakest.min_isr);
    if left(weakest) >= needed {
        let outcome = Outcome::good(format!("Without rack {rack}, every partition takes writes"));
        return Some(outcome.or("Every partition takes writes").because(format!("Each has at least {fewest} left.")));
    }
    if left(weakest) == 0 {
        let name = puzzle.partition_name(weakest);
        let outcome = Outcome::bad(format!("Without rack {rack}, {name} is offline"));
        return Some(outcome.or(format!("{name} is offline")).because("No replica of it is left.".to_owned()));
    }
    let names = units::list(leaders.filter(|tile| left(tile) < needed).map(|tile| puzzle.partition_name(tile)));
    let cause = format!("P{} has {fewest} left", weakest.partition);
    let outcome = Outcome::bad(format!("Without rack {rack}, acks=all fails on {names}"))
        .or(format!("acks=all fails on {names}"))
        .because(format!("{cause}, and min.insync.replicas is {needed}."));
    Some(outcome.because(format!("{cause}, and needs {needed}.")))
}
