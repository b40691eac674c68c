//! A player and everything that shows it: the bridge between the frame loop and Yew.

mod frames;
mod hooks;
mod listeners;
mod places;
mod work;

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use engine::event::Event;
use engine::{Scenario, Snapshot};
use litemap::LiteMap;
use messages::Language;
use picture::{Picture, Size};
use player::Player;
use views::{KeyStyles, Stage};
use web_sys::Element;
use yew::Callback;

pub use self::hooks::{use_selector, use_session};
use self::listeners::Listeners;
pub use self::listeners::Rate;
use self::places::Places;
pub use self::places::View;
pub use self::work::Changed;
use self::work::Work;
use super::frame_loop::{self, Animated, Membership};
use super::theme;
use crate::loading::parts;

/// Records of each partition that panels and pictures can see.
const RECORDS_SHOWN: usize = 200;
/// The same on a cluster with many partitions.
const RECORDS_SHOWN_OF_MANY: usize = 24;
/// The partition count from which a cluster counts as large.
const MANY_PARTITIONS: u64 = 64;
/// The size of a figure that has not been painted yet.
const UNPAINTED: Size = Size::new(1_012.0, 480.0);

type Job = Box<dyn FnOnce(&mut Player)>;
type Painter = Rc<dyn Fn(&Session)>;

/// A shared handle; two handles are equal if they are of the same session.
#[derive(Clone)]
pub struct Session(Rc<Inner>);

struct Inner {
    player: RefCell<Player>,
    jobs: RefCell<Vec<Job>>,
    work: RefCell<Option<Work>>,
    /// Input that waits for the work, oldest first.
    waiting: RefCell<Vec<Box<dyn FnOnce()>>>,
    /// Completes the owner's own work on the player; see [`Session::before_each_change`].
    before_change: RefCell<Option<Rc<dyn Fn()>>>,
    part_watcher: RefCell<Option<Rc<dyn Fn()>>>,
    listeners: Listeners,
    painters: RefCell<LiteMap<u32, Painter>>,
    next_id: Cell<u32>,
    places: Rc<Places>,
    revision: Cell<u64>,
    is_dirty: Cell<bool>,
    /// The last frame has run out of time for its look-ahead.
    is_looking_ahead: Cell<bool>,
    /// The owner is preparing another run; see [`Session::set_expects_change`].
    expects_change: Cell<bool>,
    is_dead: Cell<bool>,
    last_frame_ms: Cell<Option<f64>>,
    /// By run, with the revision that each was taken at.
    snapshots: RefCell<LiteMap<usize, (u64, Rc<Snapshot>)>>,
    key_styles: RefCell<Option<Rc<KeyStyles>>>,
    /// The box of the figure that shows this session.
    stage: Cell<Option<Stage>>,
    picture: RefCell<Option<Rc<Picture>>>,
    /// How much the picture is magnified.
    factor: Cell<f32>,
    reduces_motion: Cell<bool>,
    /// The figure that shows this session can open the "Why?" panel.
    offers_why: Cell<bool>,
    /// Opens the Inspector, on a page that has one.
    inspector: RefCell<Option<Callback<()>>>,
    motion_watch: RefCell<Option<theme::Watch>>,
    membership: RefCell<Option<Membership>>,
}

impl PartialEq for Session {
    fn eq(&self, other: &Session) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl AsRef<Session> for Session {
    fn as_ref(&self) -> &Session {
        self
    }
}

impl std::fmt::Debug for Session {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(out, "Session(revision {})", self.0.revision.get())
    }
}

/// Unsubscribes when it is dropped.
pub struct Subscription {
    end: Option<Box<dyn FnOnce()>>,
}

impl Drop for Subscription {
    fn drop(&mut self) {
        if let Some(end) = self.end.take() {
            end();
        }
    }
}

impl Session {
    /// A session around a player. It takes part in the page's frame loop until [`Session::close`].
    pub fn new(mut player: Player) -> Session {
        let reduces_motion = theme::reduced_motion();
        player.set_reduced_motion(reduces_motion);
        let session = Session(Rc::new(Inner {
            player: RefCell::new(player),
            jobs: RefCell::default(),
            work: RefCell::default(),
            waiting: RefCell::default(),
            before_change: RefCell::default(),
            part_watcher: RefCell::default(),
            listeners: Listeners::default(),
            painters: RefCell::default(),
            next_id: Cell::new(0),
            places: Rc::default(),
            revision: Cell::new(1),
            is_dirty: Cell::new(true),
            is_looking_ahead: Cell::new(false),
            expects_change: Cell::new(false),
            is_dead: Cell::new(false),
            last_frame_ms: Cell::new(None),
            snapshots: RefCell::default(),
            key_styles: RefCell::default(),
            stage: Cell::new(None),
            picture: RefCell::default(),
            factor: Cell::new(1.0),
            reduces_motion: Cell::new(reduces_motion),
            offers_why: Cell::new(false),
            inspector: RefCell::default(),
            motion_watch: RefCell::default(),
            membership: RefCell::default(),
        }));
        let membership = frame_loop::join(Rc::clone(&session.0) as Rc<dyn Animated>);
        session.0.membership.replace(Some(membership));
        let watched = Rc::downgrade(&session.0);
        session.0.motion_watch.replace(Some(theme::Watch::new(move || {
            if let Some(inner) = watched.upgrade() {
                inner.reduces_motion.set(theme::reduced_motion());
                Session(inner).apply(|_| ());
            }
        })));
        let watched = Rc::downgrade(&session.0);
        let watcher = parts::watch(move || watched.upgrade().map(Session).iter().for_each(Session::notice_loaded_view));
        session.0.part_watcher.replace(Some(watcher));
        session
    }

    /// Leaves the frame loop. A page that drops its session calls this once.
    pub fn close(&self) {
        self.0.is_dead.set(true);
        drop((self.0.membership.take(), self.0.motion_watch.take(), self.0.part_watcher.take(), self.0.work.take()));
        drop((self.0.waiting.take(), self.0.before_change.take()));
        self.0.listeners.clear();
        self.0.painters.borrow_mut().clear();
    }

    /// Queues something to be done to the player at the start of the next frame.
    pub fn queue<R>(&self, job: impl FnOnce(&mut Player) -> R + 'static) {
        self.0.announce_change();
        self.0.cancel_idle_work();
        self.0.jobs.borrow_mut().push(Box::new(move |player| drop_result(job(player))));
        self.0.is_dirty.set(true);
        frame_loop::wake();
    }

    /// Runs a job on the player now and returns its result. Listeners are notified in the next frame. Pending and
    /// queued work runs first, so actions keep their order however late that frame is. The job may replace the player
    /// with one that has any number of sides.
    pub fn apply<R>(&self, job: impl FnOnce(&mut Player) -> R) -> R {
        self.0.announce_change();
        self.finish_work();
        let _language = self.language().enter();
        let queued = self.0.jobs.take();
        let mut player = self.0.player.borrow_mut();
        queued.into_iter().for_each(|job| job(&mut player));
        let answer = job(&mut player);
        player.set_reduced_motion(self.0.reduces_motion.get());
        drop(player);
        self.0.changed();
        answer
    }

    /// The widget's language. The view on screen may not be translated into it.
    pub fn language(&self) -> Language {
        self.read(Player::language)
    }

    /// The language of the view on screen, and so of its key moments and its headline.
    pub fn view_language(&self) -> Language {
        self.read(|player| player.view().language(player.language()))
    }

    /// Reads the player.
    pub fn read<R>(&self, look: impl FnOnce(&Player) -> R) -> R {
        look(&self.0.player.borrow())
    }

    /// Reads what the player computes on demand, such as its key moments. `look` must not move it.
    pub fn query<R>(&self, look: impl FnOnce(&mut Player) -> R) -> R {
        look(&mut self.0.player.borrow_mut())
    }

    /// The frame on screen; `None` until the view is loaded and a figure has reported its size.
    pub fn picture(&self) -> Option<Rc<Picture>> {
        self.0.picture.borrow().clone()
    }

    /// How much the frame on screen is magnified. HTML beside the figure multiplies the picture's coordinates by it.
    pub fn factor(&self) -> f32 {
        self.0.factor.get()
    }

    /// Fits the picture to a stage, and paints it at once. An empty stage is that of a hidden figure.
    pub fn set_stage(&self, stage: Stage) {
        let is_empty = stage.size.width <= 0.0 || stage.size.height <= 0.0;
        if is_empty || self.0.stage.replace(Some(stage)) == Some(stage) {
            return;
        }
        if self.0.look_ahead(&frame_loop::time_slice(frame_loop::SLICE_MS)) {
            self.paint(self.0.draw());
        }
        frame_loop::wake();
    }

    /// Gives the picture its "Why?" button, from the next frame on.
    pub fn set_offers_why(&self, offers_why: bool) {
        self.0.offers_why.set(offers_why);
    }

    /// The callback that opens the Inspector, if the page has one.
    pub fn inspector(&self) -> Option<Callback<()>> {
        self.0.inspector.borrow().clone()
    }

    pub fn set_inspector(&self, open: Option<Callback<()>>) {
        self.0.inspector.replace(open);
    }

    fn paint(&self, picture: Option<Rc<Picture>>) {
        self.0.picture.replace(picture);
        let painters: Vec<_> = self.0.painters.borrow().values().cloned().collect();
        painters.iter().for_each(|paint| paint(self));
    }

    /// A component may ask for a side that is gone before its parent has removed it.
    fn existing(&self, side: usize) -> usize {
        side.min(self.read(Player::sides) - 1)
    }

    /// Changes whenever anything that is shown may have changed.
    pub fn revision(&self) -> u64 {
        self.0.revision.get()
    }

    /// Paints again without a change of state: another theme, another size.
    pub fn repaint(&self) {
        self.0.is_dirty.set(true);
        frame_loop::wake();
    }

    /// The state of a side, made once for each revision.
    pub fn snapshot(&self, side: usize) -> Rc<Snapshot> {
        let (side, revision) = (self.existing(side), self.revision());
        let mut snapshots = self.0.snapshots.borrow_mut();
        snapshots.retain(|_, (taken, _)| *taken == revision);
        let take = |player: &Player| {
            let has_many = player.timeline(side).partition_count() >= MANY_PARTITIONS;
            Rc::new(player.snapshot(side, if has_many { RECORDS_SHOWN_OF_MANY } else { RECORDS_SHOWN }))
        };
        Rc::clone(&snapshots.entry(side).or_insert_with(|| (revision, self.read(take))).1)
    }

    /// The last `limit` accepted events of a side, from number `first` up to now, oldest first.
    pub fn recent_from(&self, side: usize, first: u64, limit: usize, accept: &dyn Fn(&Event) -> bool) -> Vec<Event> {
        let side = self.existing(side);
        self.query(|player| player.runs.timelines_mut()[side].recent_from(first, limit, accept))
    }

    /// How many events a side has had up to now; it is the number of the next one.
    pub fn event_count(&self, side: usize) -> u64 {
        self.read(|player| player.timeline(self.existing(side)).observer().event_count())
    }

    /// The colors of this run's keys, the same on every side.
    pub fn key_styles(&self) -> Rc<KeyStyles> {
        let mut key_styles = self.0.key_styles.borrow_mut();
        Rc::clone(key_styles.get_or_insert_with(|| {
            let player = self.0.player.borrow();
            let timeline = player.timeline(0);
            let commands = timeline.commands().iter().map(|timed| &*timed.command);
            Rc::new(KeyStyles::new(timeline.scenario(), commands))
        }))
    }

    /// The scenario of a side.
    pub fn scenario(&self, side: usize) -> Scenario {
        self.read(|player| player.timeline(self.existing(side)).scenario().clone())
    }

    /// The id of the selected item, such as `partition:events-2`.
    pub fn selection(&self) -> Option<Rc<str>> {
        self.read(|player| player.subject().selection.as_deref().map(Rc::from))
    }

    pub fn clear_selection(&self) {
        self.apply(|player| player.set_subject(views::Subject { selection: None, ..player.subject().clone() }));
    }

    /// The size of the picture, or a usual size if none has been painted.
    pub fn picture_size(&self) -> Size {
        self.apply(|player| self.0.room(player).map_or(UNPAINTED, |room| room.size))
    }

    /// Plays, from the start if the end was reached; or pauses.
    pub fn toggle_play(&self) {
        self.queue(|player| {
            if player.is_playing() {
                player.pause();
            } else if !player.play() {
                player.to_start();
                player.play();
            }
        });
    }

    /// Registers a listener that receives the revision after each change, at most at `rate`.
    pub fn listen(&self, rate: Rate, notify: impl Fn(u64) + 'static) -> Subscription {
        let id = self.0.take_id();
        self.0.listeners.add(id, rate, Box::new(notify));
        let inner = Rc::clone(&self.0);
        Subscription { end: Some(Box::new(move || inner.listeners.remove(id))) }
    }

    /// `paint` is called in every frame in which the playhead moved or something changed.
    pub fn on_frame(&self, paint: impl Fn(&Session) + 'static) -> Subscription {
        let id = self.0.take_id();
        self.0.painters.borrow_mut().insert(id, Rc::new(paint));
        self.repaint();
        let inner = Rc::clone(&self.0);
        Subscription { end: Some(Box::new(move || drop(inner.painters.borrow_mut().remove(&id)))) }
    }

    /// Registers an element that shows this session. Playback continues only while the session is visible.
    pub fn view(&self, element: Option<Element>) -> View {
        self.0.places.add(self.0.take_id(), element)
    }

    /// Scrolls the figure into view, now or once it is mounted. In a small window, playback that the user has started
    /// would otherwise wait off screen forever.
    pub fn show(&self) {
        self.0.places.show();
    }
}

impl Inner {
    fn take_id(&self) -> u32 {
        self.next_id.replace(self.next_id.get() + 1)
    }

    fn changed(&self) {
        self.cancel_idle_work();
        self.revision.set(self.revision.get() + 1);
        self.key_styles.replace(None);
        self.listeners.mark_urgent();
        self.is_dirty.set(true);
        frame_loop::wake();
    }
}

/// Nobody is left to receive a queued job's result.
fn drop_result<R>(_result: R) {}
