//! Keeps a record's card in step with its session: computes the journey in slices, and plays its replay.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Timeout;
use picture::{Action, Area, ItemId, ViewChange};
use player::Player;
use presentation::journey::{Card, Content, Direction, Standing, neighbor};
use slices::Slices;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, Event};
use yew::{Callback, NodeRef};

use crate::figure::why::frame;
use crate::frame_loop::{self, Throttle};
use crate::session::{Session, Subscription};

/// While the run plays, the journey is computed again at this interval.
const INTERVAL_MS: f64 = 500.0;
/// How long a replay stays at each step. The picture needs 700 ms to get there.
const STEP_MS: u32 = 1_100;

/// A shared handle; two are equal if they belong to the same card.
#[derive(Clone)]
pub struct Follower(Rc<State>);

struct State {
    session: Session,
    figure: NodeRef,
    on_change: Callback<()>,
    card: RefCell<Option<Card>>,
    content: RefCell<Option<Content>>,
    is_attached: Cell<bool>,
    is_computing: Cell<bool>,
    throttle: Throttle,
    /// The timer for the next step of the replay.
    replay: RefCell<Option<Timeout>>,
}

/// Lets a follower work until it is dropped.
pub struct Attachment {
    follower: Follower,
    _frames: Subscription,
    _interruptions: Vec<EventListener>,
}

impl Drop for Attachment {
    fn drop(&mut self) {
        self.follower.0.is_attached.set(false);
        self.follower.end_replay();
    }
}

impl PartialEq for Follower {
    fn eq(&self, other: &Follower) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Follower {
    pub fn new(session: Session, figure: NodeRef, on_change: Callback<()>) -> Follower {
        Follower(Rc::new(State {
            session,
            figure,
            on_change,
            card: RefCell::default(),
            content: RefCell::default(),
            is_attached: Cell::new(false),
            is_computing: Cell::new(false),
            throttle: Throttle::default(),
            replay: RefCell::default(),
        }))
    }

    pub fn attach(&self) -> Attachment {
        frame::adopt_styles(&self.0.figure);
        self.0.is_attached.set(true);
        let follower = self.clone();
        let frames = self.0.session.on_frame(move |_| follower.update());

        // A command that is given during a replay belongs in the present, so any other input ends the replay first.
        let root = self.0.figure.get().map(|figure| figure.get_root_node());
        let listen = |(root, kind): (&web_sys::Node, &'static str)| {
            let follower = self.clone();
            EventListener::new_with_options(root, kind, EventListenerOptions::run_in_capture_phase(), move |event| {
                if !is_in_card(event) {
                    follower.end_replay();
                }
            })
        };
        let interruptions = root.iter().flat_map(|root| [(root, "pointerdown"), (root, "keydown")]).map(listen);
        Attachment { follower: self.clone(), _frames: frames, _interruptions: interruptions.collect() }
    }

    /// `None` until the first journey has been computed.
    pub fn content(&self) -> Option<Content> {
        self.0.content.borrow().clone()
    }

    /// Whether the content is about to be replaced.
    pub fn is_behind(&self) -> bool {
        self.0.is_computing.get() || self.0.content.borrow().is_none()
    }

    pub fn is_replaying(&self) -> bool {
        self.0.replay.borrow().is_some()
    }

    pub fn visit(&self, index: usize) {
        if self.0.replay.take().is_some() {
            self.0.on_change.emit(());
        }
        self.with_card(|card, player| card.visit(player, index));
    }

    pub fn unfold_readers(&self) {
        self.with_card(|card, _| card.unfold_readers());
        // The button goes away.
        let panel = self.0.figure.cast::<Element>().and_then(|figure| figure.query_selector(".journey").ok()?);
        crate::figure::menu::focus(panel);
    }

    pub fn follow_neighbor(&self, direction: Direction) {
        self.end_replay();
        let picture = self.0.session.picture().unwrap_or_default();
        self.0.session.apply(|player| {
            // Following a record is never refused.
            let _ = neighbor(player, &picture, direction)
                .map(|place| player.perform(&Action::View(ViewChange::Follow(place))));
        });
    }

    pub fn toggle_replay(&self) {
        if self.is_replaying() {
            return self.end_replay();
        }
        let rows = self.content().map(|content| content.rows).unwrap_or_default();
        self.replay(rows.iter().rev().filter(|row| row.has_time).map(|row| row.index).collect());
        self.0.on_change.emit(());
    }

    /// Goes to the last of these steps, and to the others later.
    fn replay(&self, mut remaining: Vec<usize>) {
        let Some(index) = remaining.pop() else { return self.end_replay() };
        self.with_card(|card, player| card.visit(player, index));
        let follower = self.clone();
        self.0.replay.replace(Some(Timeout::new(STEP_MS, move || follower.replay(remaining))));
    }

    fn end_replay(&self) {
        if self.0.replay.take().is_none() {
            return;
        }
        self.with_card(|card, player| {
            if card.is_of_run(player) {
                card.return_to_present(player);
            }
        });
        self.0.on_change.emit(());
    }

    fn with_card(&self, change: impl FnOnce(&mut Card, &mut Player)) {
        self.0.session.apply(|player| self.0.card.borrow_mut().as_mut().map(|card| change(card, player)));
    }

    /// Follows the frame on screen.
    fn update(&self) {
        let session = &self.0.session;
        if session.read(|player| player.followed().is_none()) {
            return;
        }
        let standing = session.read(|player| match &*self.0.card.borrow() {
            _ if player.has_open_card() || !player.may_explain() => Standing::Gone,
            Some(card) => card.standing(player),
            None => Standing::Outdated,
        });
        match standing {
            Standing::Gone => self.close(),
            Standing::Current => self.show(),
            Standing::Outdated if session.read(Player::is_playing) && !self.0.throttle.is_due(INTERVAL_MS) => {}
            Standing::Outdated => self.compute(),
        }
        self.keep_lane_in_view();
    }

    fn close(&self) {
        self.0.session.queue(|player| player.set_path(None));
    }

    /// Renders the rows, and highlights the path.
    fn show(&self) {
        let session = &self.0.session;
        let shown = self.0.card.borrow().as_ref().map(|card| session.read(|it| (card.content(it), card.path(it))));
        let Some((content, path)) = shown else { return };
        if session.read(|player| player.subject().path.as_ref() != Some(&path)) {
            session.queue(move |player| {
                // An earlier job may have closed the card, or opened another.
                if player.followed() == Some(&path.place) {
                    player.set_path(Some(path));
                }
            });
        }
        if self.0.content.replace(Some(content.clone())) != Some(content) {
            self.0.on_change.emit(());
        }
    }

    fn compute(&self) {
        if self.0.is_computing.get() {
            return;
        }
        let session = &self.0.session;
        let Some(work) = session.read(Card::compute) else { return self.close() };
        let place = session.read(|player| player.followed().cloned());
        let language = session.language();
        let mut work = Slices::new(work);
        self.0.is_computing.set(true);
        self.0.on_change.emit(());

        let follower = self.clone();
        spawn_local(async move {
            let state = &follower.0;
            let is_wanted = || state.is_attached.get() && state.session.read(|it| it.followed() == place.as_ref());
            // The frame that has started the work may have used up its time.
            frame_loop::next_task().await;
            while is_wanted() {
                let has_time = frame_loop::time_slice(frame_loop::SLICE_MS);
                if let Some(card) = language.within(|| work.work(&has_time)) {
                    follower.adopt(card);
                    break;
                }
                frame_loop::next_task().await;
            }
            state.is_computing.set(false);
            state.on_change.emit(());
            state.session.repaint();
        });
    }

    /// Without a card, nothing has been written at the followed place, because the user has gone back and acted.
    fn adopt(&self, card: Option<Card>) {
        let Some(mut card) = card else { return self.close() };
        self.0.card.borrow().iter().for_each(|earlier| card.succeed(earlier));
        self.0.card.replace(Some(card));
        self.show();
    }

    /// On a narrow picture, the card is a sheet, which must not cover the record's lane.
    fn keep_lane_in_view(&self) -> Option<()> {
        let session = &self.0.session;
        if session.read(Player::is_animating) && self.0.content.borrow().is_some() {
            return None;
        }
        let picture = session.picture()?;
        let place = session.read(|player| player.followed().cloned())?;
        let is_own = |item: &&Rc<picture::Item>| item.record.as_ref().is_some_and(|own| own.is_same_as(&place));
        let record = picture.items.iter().filter(is_own).find(|item| item.label.is_some());
        let lane = record.and_then(|record| picture.item(record.parent.as_deref()?));
        let lane = lane.or_else(|| picture.item(&ItemId::partition(&place.partition).to_string()));
        let kept = lane.or(record.map(Rc::as_ref)).map(picture::Item::bounds);
        let headline = || Some(Area::new(0.0, 0.0, 0.0, frame::headline_end(&picture)?));
        frame::keep_clear_of(session, &self.0.figure, kept.or_else(headline)?)
    }
}

fn is_in_card(event: &Event) -> bool {
    // Inside a shadow root the event's target is the host; the path begins with the real one.
    let target = event.composed_path().get(0).dyn_into::<Element>();
    target.is_ok_and(|target| matches!(target.closest(".journey"), Ok(Some(_))))
}
