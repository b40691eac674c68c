//! The `pipeline` view, which shows whether each input record is processed exactly once.
//!
//! An application consists of the consumers in a group that set `app.output.topic` or `copy_to`. The focus selects a
//! group, an instance, a topic or a partition. The applications and the consumers that come after it are drawn too.
//!
//! Besides the names of [`flow`], a caption can use `input`, `output`, `app`, `repeated` (an input that was processed
//! again, and its outputs), `committed`, `uncommitted`, `resumed`, `commit`, `crash`, `delivered` and `effects`.

mod beats;
mod chain;
mod effects;
mod instances;
mod missing;
mod offsets;
mod steps;

use analysis::pipeline::Application;
use picture::{Action, ButtonStyle, Control, ControlKind, ItemId, Picture, Segment, Tone, ViewChange};
use viewkit::logs::{self, RecordIds};
use viewkit::{Definition, Input, Press, SIZE_MIN, header, live, side_by_side, switches};
use world::{Plan, World};

use chain::Chain;

pub const LAYERS: &[&str] = &["epochs", steps::LAYER];
pub const LESSON_LAYERS: &[&str] = &[crate::code::LAYER, effects::DELIVERED, effects::EFFECTS];
pub const DEFINITION: Definition = Definition {
    keeps: beats::keeps,
    beats: beats::beats,
    has_clock: false,
    section: &values::views::pipeline::SECTION,
    draw,
    measure,
};

/// The least height of one application between two lanes, including the headline.
const HEIGHT_MIN: f32 = 236.0;

fn draw(input: &Input<'_>) -> Picture {
    side_by_side::draw(input, &draw_run, measure_run, HEIGHT_MIN)
}

/// The applications of the run, including those that start during the look-ahead.
fn applications(input: &Input<'_>) -> Vec<Application> {
    let run = input.run();
    Application::all(run.snapshot, run.last, run.starts)
}

fn measure(input: &Input<'_>) -> f32 {
    side_by_side::measure(input, measure_run)
}

fn measure_run(input: &Input<'_>) -> f32 {
    let all = applications(input);
    let Some(first) = Application::focused(&all, input.subject.focus.as_deref()) else { return SIZE_MIN.height };
    let body = crate::code::measure(input, &|input| match Chain::new(input, first, &all) {
        Some(chain) => Plan::measure(&describe(&chain, &mut RecordIds::default()), input.size.width),
        None => SIZE_MIN.height,
    });
    header::measure(input, body, true)
}

fn draw_run(input: &Input<'_>) -> Picture {
    let all = applications(input);
    let Some(application) = Application::focused(&all, input.subject.focus.as_deref()) else {
        return missing::draw(input);
    };
    let values = [("off", "Off"), ("on", "On")];
    let transactions = if application.is_copier {
        None
    } else {
        let group = ItemId::group(application.group.as_deref().unwrap_or_default());
        let setting = live::setting(input, "transactions", &group);
        switches::choice(input, &setting, "Transactions", &values, application.transactions())
    };
    let switches = transactions.into_iter().chain(chooser(&all, application));
    let layers = if application.is_copier { &[] } else { LAYERS };
    let body = |input: &Input<'_>| {
        Chain::new(input, application, &all).map_or_else(|| logs::no_topic(input), |chain| body(&chain))
    };
    header::above(input, switches.collect(), layers, &|input| crate::code::beside(input, &body))
}

/// Returns a menu for choosing an application, if there are several applications.
fn chooser(all: &[Application], shown: &Application) -> Option<Control> {
    let entry = |other: &Application| {
        let instance = &other.instances[0].name;
        let topics = format!("{} to {}", units::list(&other.inputs), other.output);
        let name = Press::FOCUS.with(instance);
        Segment::new(topics, Action::View(ViewChange::Focus(instance.clone())))
            .named(name)
            .chosen(std::ptr::eq(other, shown))
    };
    let kind = ControlKind::Menu(all.iter().map(entry).collect(), ButtonStyle::default());
    (all.len() > 1).then(|| Control::new("application", "Application", kind))
}

fn describe(chain: &Chain<'_>, ids: &mut RecordIds) -> World {
    let mut world = flow::describe(&chain.flow, ids, &|_| false);
    for stage in &chain.stages {
        instances::amend(chain, stage, &mut world);
        offsets::amend(chain, stage, &mut world);
    }
    let clients = world.groups.iter_mut().flat_map(|group| &mut group.members);
    clients.filter(|client| client.item.tone_as("app").is_none()).for_each(world::Client::take_actions);

    // On a phone, a topic with one partition is only a lane with its name.
    for place in (0..world.topics.len()).filter(|_| chain.flow.input.size.is_narrow()) {
        let topic = &mut world.topics[place];
        if let [lane] = &mut topic.lanes[..] {
            lane.tag = Some((topic.name.clone(), parts::tag::State::Plain));
            world.stack(&[place]);
        }
    }
    world.tiles.needs_keys |= !world.tiles.has_keys || chain.flow.run.keys.is_empty();
    world.needs_footer = true;
    world.footer = effects::height(chain) + steps::height(chain);
    world.low_footer = effects::height(chain);
    world
}

fn body(chain: &Chain<'_>) -> Picture {
    let input = &chain.flow.input;
    let mut ids = RecordIds::default();
    let world = describe(chain, &mut ids);
    let plan = &Plan::new(&world, input.size);
    let mut picture = Picture::new(input.size);
    plan.draw_ground(&mut picture);
    flow::draw_records(&mut picture, &chain.flow, plan, &mut ids, &|log, offset, entry| {
        offsets::amend_entry(chain, log, offset, entry);
    });
    if let Some(footer) = plan.footer {
        let (lists, rest) = footer.split_bottom(effects::height(chain), 0.0);
        steps::draw(&mut picture, chain, rest);
        effects::draw(&mut picture, chain, lists);
    }

    // A text can point at these even if they are folded.
    let is_own =
        |name: &&String| [effects::DELIVERED, effects::EFFECTS, "aborted", "duplicate"].contains(&name.as_str());
    for name in input.subject.named.iter().filter(is_own) {
        logs::keep_name(&mut picture, name, plan.logs(), Tone::Ink);
    }

    let application = chain.stages[0].application;
    picture.summary = format!(
        "An application reads {} and writes to {}, with transactions {}. {}",
        units::list(&application.inputs),
        application.output,
        application.transactions(),
        input.headline().sentence()
    );
    picture
}
