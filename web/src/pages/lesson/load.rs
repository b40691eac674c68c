//! Loads a lesson with all its scenarios and opens it at the place that an address or a share link names.

use std::collections::BTreeMap;
use std::rc::Rc;

use course::Index;
use engine::InputError;
use player::Opening;
use ui::lesson::handle::LessonHandle;
use ui::lesson::progress;
use ui::loading::opening::{self, Opened};
use ui::loading::parsers::load_parsers;
use views::View;

use super::LessonProps;
use super::reload::Stored;

/// A lesson that is ready to show.
#[derive(Clone, Debug, PartialEq)]
pub struct Loaded {
    pub lesson: LessonHandle,
    pub index: Rc<Index>,
    /// How what is shown may differ from what a link saved.
    pub notices: Vec<String>,
}

/// The link that the page would resume, if the lesson no longer has its act.
pub async fn link_to_removed_act(props: &LessonProps) -> Option<String> {
    let stored = Stored::load(&props.slug);
    let link = stored.as_ref().and_then(Stored::link_for_here).or(props.link.as_deref())?;
    // `load` reports a link that cannot be read.
    let shared = (load_parsers().await.ok()?.decode_link)(link).ok()?;
    let opened = opening::named_in(&shared).await.ok()?;
    opened.lesson.is_none().then(|| link.to_owned())
}

/// Opens the lesson with the progress and the moves that the browser has stored.
///
/// # Errors
/// A file is missing, or the address names a lesson, act, step or view that does not exist.
pub async fn load(props: &LessonProps) -> Result<Loaded, InputError> {
    let Some(stored) = Stored::load(&props.slug) else { return open(props, None).await };
    match open(props, Some(&stored)).await {
        Err(error) if error.code != "file.unreachable" => {
            let mut loaded = open(props, None).await?;
            loaded.notices.push(format!("Your actions could not be restored. {error}"));
            Ok(loaded)
        }
        result => result,
    }
}

async fn open(props: &LessonProps, stored: Option<&Stored>) -> Result<Loaded, InputError> {
    let own_link = stored.and_then(Stored::link_for_here);
    let link = own_link.or(props.link.as_deref());
    let opened = match link {
        Some(link) => opening::shared(link).await?,
        None => opening::lesson(&props.slug).await?,
    };
    let lesson =
        opened.lesson.clone().ok_or_else(|| InputError::new("link.invalid", "The link does not specify a lesson."))?;
    let mut scenarios = BTreeMap::new();
    for name in lesson.scenarios() {
        scenarios.insert(name.to_owned(), opening::scenario(name).await?.scenario);
    }
    let mut start = Opening::new(lesson, scenarios);
    progress::restore(&mut start).await;
    match stored.map(|stored| stored.journal.as_str()) {
        None | Some("") => {}
        Some(journal) if own_link.is_some() => start.resume(journal)?,
        Some(journal) => start.recall(journal)?,
    }
    let notices = if link.is_some() {
        resume(&mut start, opened)
    } else {
        let place = &props.place;
        (start.act, start.step) = (place.act.clone(), place.step.clone());
        start.view = place.view.as_deref().map(view).transpose()?;
        Vec::new()
    };
    let index = Rc::new(ui::loading::data::lesson_index().await?);
    ui::loading::prefetch::load_for(&start).await?;
    Ok(Loaded { lesson: LessonHandle::open_in_slices(start).await?, index, notices })
}

fn view(id: &str) -> Result<View, InputError> {
    View::from_id(id).ok_or_else(|| {
        let ids = View::ALL.map(View::id).join(", ");
        InputError::new("view.unknown", format!("There is no view \"{id}\". The views are {ids}."))
    })
}

/// Starts where a link was saved. The link still opens if its view is gone, with a notice that says so.
fn resume(start: &mut Opening, opened: Opened) -> Vec<String> {
    let act = opened.act().cloned().unwrap_or_default();
    let mut notices = opened.notices;
    start.step = opened.step;
    if let Some(id) = opened.view {
        start.view = View::from_id(&id);
        notices
            .extend(start.view.is_none().then(|| format!("There is no view \"{id}\", so the lesson's view is shown.")));
    }
    start.act = Some(act.id);
    start.focus = opened.focus;
    start.settings = opened.settings;
    start.saved = Some((opened.commands, opened.moment));
    notices
}
