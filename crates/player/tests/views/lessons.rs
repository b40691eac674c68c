//! Every step of the lessons that use the views can be read: at its end and on the way, at every size.

use player::{FORMATS, LessonRunner, Opening, review};

use crate::support::{LAPTOP, opening};

fn is_skipped(slug: &str) -> bool {
    std::env::var("LESSON").is_ok_and(|only| only != slug)
}

fn steps_are_legible(slug: &str) {
    let (opening, mut flaws) = (opening(slug), Vec::new());
    let count: usize = opening.lesson.acts.iter().map(|act| act.steps.len()).sum();
    for format in FORMATS {
        let steps = review(&opening, format.size).expect("the lesson opens");
        assert_eq!(steps.len(), count, "every step is reached by buttons");
        for step in steps {
            let place = format!("{} on {}", step.page.step.unwrap_or_default(), format.name);
            flaws.extend(step.flaws.iter().map(|flaw| format!("{place}: {flaw}")));
            if step.frames.is_empty() || !(step.micros == 0 || (1_000_000..=8_000_000).contains(&step.micros)) {
                flaws.push(format!("{place}: {} frames in {} us", step.frames.len(), step.micros));
            }
        }
    }
    assert!(flaws.is_empty(), "{}", flaws.join("\n"));
    assert!(opening.lesson.acts.iter().flat_map(|act| &act.steps).all(|step| step.heading.is_some()));
    assert!(!opening.lesson.takeaway.is_empty());
}

/// Under the last choice of each visible control, a step's text either gives way or names only what is there.
fn settings_never_leave_a_false_text(slug: &str) {
    let (opening, mut flaws) = (opening(slug), Vec::new());
    for step in opening.lesson.acts.iter().flat_map(|act| &act.steps) {
        let opened = LessonRunner::open(Opening { step: Some(step.id.clone()), ..opening.clone() }).expect("it opens");
        for control in opened.0.controls().into_iter().take(2) {
            let (mut runner, mut player) = opened.clone();
            let Some(choice) = control.choices.last() else { continue };
            if let Err(error) = runner.set(&mut player, &control.setting, &choice.value) {
                flaws.push(format!("{} with {}: {error}", step.id, control.setting));
            }
            let (page, picture) = (runner.page(&player), player.picture(LAPTOP).expect("a view"));
            let found = picture::check::flaws(&picture, &player::shown_names(&page.text));
            flaws.extend(
                found.iter().map(|flaw| format!("{} with {}={}: {flaw}", step.id, control.setting, choice.value)),
            );
            runner.reset(&mut player);
            assert_eq!(runner.page(&player).text, opened.0.page(&opened.1).text, "{} after a reset", step.id);
        }
    }
    assert!(flaws.is_empty(), "{}", flaws.join("\n"));
}

macro_rules! lessons {
    ($($name:ident)*) => {$(
        #[test]
        fn $name() {
            let slug = stringify!($name).replace('_', "-");
            if !is_skipped(&slug) {
                steps_are_legible(&slug);
                settings_never_leave_a_false_text(&slug);
            }
        }
    )*};
}

lessons! {
    key_to_partition one_key_two_libraries grow_the_topic log_not_queue commit_in_two_phases zombie_fencing
    eager_rebalance consumer_protocol_rebalance protocol_race
}
