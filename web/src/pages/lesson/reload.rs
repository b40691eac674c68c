//! Saves the learner's work on each lesson in session storage, so that it survives a reload and a visit to another page.

use std::cell::RefCell;
use std::rc::Rc;

use course::LinkWriter;
use gloo_events::{EventListener, EventListenerOptions};
use player::Verdicts;
use ui::lesson::handle::LessonHandle;
use ui::router::{AddressBar, Location, Route};
use ui::store::{self, Refused};
use ui::unsaved::{self, Work};

use super::sharing;

/// The keys under which earlier releases kept a single lesson: its address and its link, and its journal.
const OLD_RUN: &str = "lesson-run";
const OLD_JOURNAL: &str = "lesson-journal";

/// What this tab has stored for a lesson. Each field is one line of the stored text.
pub struct Stored {
    /// The address at which the lesson was left.
    address: String,
    /// A share link to the run that was on screen. It is empty if that was the lesson's own run.
    link: String,
    pub journal: String,
}

impl Stored {
    pub fn load(slug: &str) -> Option<Stored> {
        migrate(slug);
        let text = store::get_in_tab(&key(slug))?;
        let (address, rest) = text.split_once('\n')?;
        let (link, journal) = rest.split_once('\n')?;
        Some(Stored { address: address.to_owned(), link: link.to_owned(), journal: journal.to_owned() })
    }

    /// Returns the link to the learner's run, if the lesson was left at the current address.
    pub fn link_for_here(&self) -> Option<&str> {
        let is_here = self.address == Location::current().to_string();
        (is_here && !self.link.is_empty()).then_some(&self.link)
    }
}

fn key(slug: &str) -> String {
    format!("lesson.{slug}")
}

/// Moves what an earlier release has stored to the key of this lesson, if it belongs to this lesson.
fn migrate(slug: &str) {
    let Some(run) = store::get_in_tab(OLD_RUN) else { return };
    let address = Location::parse(run.lines().next().unwrap_or_default());
    if address.route != Route::Learn(slug.to_owned()) && address != Location::current() {
        return;
    }
    let journal = store::get_in_tab(OLD_JOURNAL).unwrap_or_default();
    if store::set_in_tab(&key(slug), Some(&format!("{run}\n{journal}"))).is_ok() {
        // Removing fails only if storage is blocked, and it has just been written to.
        let _ = store::set_in_tab(OLD_RUN, None).and(store::set_in_tab(OLD_JOURNAL, None));
    }
}

/// Saves a lesson when the page unloads, and when this is dropped.
pub struct Keeper {
    lesson: LessonHandle,
    /// The lesson's own address. When the learner leaves for another page, the address bar has changed already.
    address: Rc<RefCell<Location>>,
    _listeners: Option<[EventListener; 2]>,
}

impl Keeper {
    /// If something cannot be saved when the page unloads, the browser asks the user to confirm leaving.
    pub fn new(lesson: &LessonHandle, address: Rc<RefCell<Location>>) -> Keeper {
        let listen = |window: &web_sys::Window, name: &'static str| {
            let lesson = lesson.clone();
            EventListener::new_with_options(
                window,
                name,
                EventListenerOptions::enable_prevent_default(),
                move |event| {
                    let is_stored = save(&lesson, &Location::current()).is_ok();
                    // The terminal's history and files may contain secrets, so they are never stored.
                    let has_typed_input = lesson.read(|_, player| player.terminal.has_typed_input());
                    if !is_stored || has_typed_input || has_work_in_own_file(&lesson) {
                        event.prevent_default();
                    }
                },
            )
        };
        // Safari on iOS sends only `pagehide`.
        let listeners = web_sys::window().map(|window| ["beforeunload", "pagehide"].map(|name| listen(&window, name)));
        Keeper { lesson: lesson.clone(), address, _listeners: listeners }
    }
}

impl Drop for Keeper {
    fn drop(&mut self) {
        let saved = save(&self.lesson, &self.address.borrow());
        if saved.is_err() {
            unsaved::report(Work::Progress, saved);
        }
    }
}

/// Whether the learner has acted or answered in a lesson that was opened from a local file, which is never stored.
fn has_work_in_own_file(lesson: &LessonHandle) -> bool {
    lesson.read(|runner, player| {
        let has_answers = *runner.verdicts() != Verdicts::default();
        runner.lesson().is_own && (has_answers || runner.has_own_moves(player) || runner.has_goal_work())
    })
}

fn save(lesson: &LessonHandle, address: &Location) -> Result<(), Refused> {
    // The learner's last press may still be simulated.
    lesson.session().finish_work();
    if lesson.read(|runner, _| runner.lesson().is_own) {
        return Ok(());
    }

    // Outdated work must not be restored if the new work is refused. Removing fails only if storage is blocked.
    let key = lesson.read(|runner, _| key(&runner.lesson().slug));
    let _ = store::set_in_tab(&key, None);
    let has_moves = lesson.read(|runner, player| runner.has_own_moves(player));
    if !has_moves && !lesson.read(|runner, _| runner.has_goal_work()) {
        return Ok(());
    }

    let link = if has_moves { sharing::link(lesson, &mut LinkWriter::default()) } else { String::new() };
    if !playground::can_reopen(&link) {
        return Err(Refused::TooLarge);
    }
    let journal = lesson.read(|runner, _| runner.journal());
    store::set_in_tab(&key, Some(&format!("{address}\n{link}\n{journal}")))
}
