//! Finds the attributes of a widget that are valid, but have no effect on the acts (parts) of the lesson that it shows.

use course::Act;
use engine::Scenario;
use player::Opening;
use views::View;

use crate::options::Options;

/// Returns a warning for `keys`, for `view` and for each name in `controls` that has no effect.
pub fn warnings(opening: &Opening, options: &Options) -> Vec<String> {
    let acts = shown_acts(opening, options);
    let scenario = |act: &Act| &opening.scenarios[&act.scenario];
    let mut unused = Vec::new();

    let has_workload = |act: &&Act| scenario(act).producers.iter().any(|producer| producer.workload.is_some());
    if options.settings.keys.is_some() && !acts.iter().any(has_workload) {
        unused.push("The keys attribute has no effect".to_owned());
    }

    let is_empty = |view: &View| !acts.iter().any(|act| fills(act, scenario(act), *view));
    unused.extend(options.view.filter(is_empty).map(|view| format!("The view \"{}\" has little to show", view.id())));

    // A short name, such as `choice`, stands for whichever settings of that kind there are.
    let settings = options.controls.iter().flatten().filter(|name| name.contains('.'));
    let is_offered = |name: &str| opening.lesson.control(name).is_some() && acts.iter().any(|act| offers(act, name));
    let missing = settings.filter(|name| !is_offered(name));
    unused.extend(missing.map(|name| format!("The control \"{name}\" is not offered")));

    let slug = &opening.lesson.slug;
    let warning = |what| format!("{what} in this part of the lesson \"{slug}\". Set lesson-act to show another part.");
    unused.into_iter().map(warning).collect()
}

fn shown_acts<'a>(opening: &'a Opening, options: &Options) -> Vec<&'a Act> {
    let is_shown = |act: &&Act| match (&options.step, &options.act) {
        (Some(id), _) if act.steps.iter().any(|step| step.id == *id) => true,
        (_, Some(id)) => act.id == *id,
        (_, None) => !act.deeper,
    };
    opening.lesson.acts.iter().filter(is_shown).collect()
}

/// Whether an act contains anything that the view can show.
fn fills(act: &Act, scenario: &Scenario, view: View) -> bool {
    let mut own_views = act.view.iter().chain(act.steps.iter().flat_map(|step| &step.view));
    let commands = act.steps.iter().flat_map(|step| &step.action).flat_map(|action| &action.commands);
    own_views.any(|id| id == view.id()) || View::suiting(scenario, commands).contains(&view)
}

/// Whether any step of an act has a control for the setting. An act without a `controls` list has every control.
fn offers(act: &Act, setting: &str) -> bool {
    let Some(listed) = &act.controls else { return true };
    let in_steps = act.steps.iter().flat_map(|step| &step.controls).flatten();
    listed.iter().chain(in_steps).any(|name| name == setting)
}
