//! Tests how a widget's attributes meet the acts (parts) of a built-in lesson.

use std::rc::Rc;

use course::Lesson;
use embedding::choices::Choices;
use embedding::effect;
use embedding::options::Options;
use player::Opening;

fn opening(slug: &str) -> Opening {
    let read = |path: String| std::fs::read_to_string(format!("../../../static/{path}.toml")).expect(&path);
    let lesson = Lesson::from_toml(&read(format!("lessons/{slug}"))).expect(slug);
    let scenario = |name: &str| course::scenario_from_text(&read(format!("scenarios/{name}"))).expect(name);
    let scenarios = lesson.scenarios().into_iter().map(|name| (name.to_owned(), scenario(name))).collect();
    Opening::new(Rc::new(lesson), scenarios)
}

/// The warnings for a lesson with these `name=value` attributes.
fn warnings(slug: &str, attributes: &str) -> Vec<String> {
    let pairs = attributes.split(' ').filter_map(|pair| pair.split_once('=')).chain([("lesson", slug)]);
    let attributes = pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
    let (options, problems) = Options::read(&attributes, |_| None);
    assert_eq!(problems, []);
    effect::warnings(&opening(slug), &options)
}

#[test]
fn an_attribute_without_effect_gets_a_warning() {
    for (slug, attributes, start) in [
        ("first-offset", "lesson-act=retry keys=a,b", "The keys attribute has no effect"),
        ("first-offset", "view=transaction", "The view \"transaction\" has little to show"),
        ("first-offset", "controls=choice.protocol", "The control \"choice.protocol\" is not offered"),
    ] {
        let found = warnings(slug, attributes);
        assert!(matches!(&found[..], [warning] if warning.starts_with(start)), "{attributes}: {found:?}");
    }
    for attributes in ["", "view=topic", "lesson-act=heartbeat controls=choice.protocol", "controls=choice.reset"] {
        assert_eq!(warnings("first-offset", attributes), [""; 0], "{attributes}");
    }
    assert_eq!(warnings("grow-the-topic", "keys=a,b"), [""; 0]);
}

#[test]
fn the_builder_names_the_act_that_the_widget_would_open() {
    let lesson = opening("first-offset").lesson;
    let named = |change: &dyn Fn(&mut Choices)| {
        let mut choices = Choices::new("first-offset");
        change(&mut choices);
        choices.name_act(&lesson);
        choices.act().to_owned()
    };
    assert_eq!(named(&|_| ()), "retry");
    assert_eq!(named(&|choices| choices.kept.push(("step", "earliest".to_owned()))), "new");
    assert_eq!(named(&|choices| choices.set_act("new")), "new");
    assert_eq!(named(&|choices| choices.set_act("")), "", "the whole main path has no single act");
}
