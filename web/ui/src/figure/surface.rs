//! The current frame of a figure: it is painted at once, and Yew is notified only when the overlay has to change.

use std::cell::RefCell;
use std::rc::Rc;

use messages::Language;
use picture::{Action, Area, Control, ControlKind, Item, Picture, Point, RecordPlace, Segment, Size, Tone, ViewChange};
use presentation::figure::outline::{self, Row};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::{AttrValue, Callback};

use super::display::Display;
use super::refusal::Refusal;
use crate::frame_loop::Throttle;

/// While things move, the accessibility tree follows at this interval.
const OUTLINE_INTERVAL_MS: f64 = 800.0;

/// What Yew renders over the picture.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Overlay {
    /// The picture's controls.
    pub controls: Rc<[Control]>,
    /// The accessibility tree.
    pub rows: Rc<[Row]>,
    /// The picture in words.
    pub summary: AttrValue,
    /// The picture's language, which is English if its view is not translated.
    pub language: Language,
    /// Whether text is set in our own font, and not in a host's.
    has_own_font: bool,
    /// The id of the selected item.
    pub selected: Option<AttrValue>,
    /// The menu that is open.
    pub menu: Option<OpenMenu>,
    /// Why the last action was refused.
    pub problem: Option<Problem>,
    /// The search of client libraries that a menu has opened.
    pub library_search: Option<OpenSearch>,
}

/// What a search of client libraries was opened for.
#[derive(Clone, Debug, PartialEq)]
pub struct OpenSearch {
    /// The setting that gets the id of the chosen library.
    pub setting: String,
    /// The id of the control or item whose menu opened it.
    pub source: String,
    /// Where that is.
    pub anchor: Area,
}

/// The menu of an item or a control.
#[derive(Clone, Debug, PartialEq)]
pub struct OpenMenu {
    /// Its owner's id.
    pub id: String,
    pub label: AttrValue,
    /// Where its owner was when the menu opened. The menu does not follow it.
    pub anchor: Area,
    pub entries: Vec<Segment>,
}

/// A refused action.
#[derive(Clone, Debug, PartialEq)]
pub struct Problem {
    /// The id of the control or item that it came from.
    pub source: String,
    /// Where that is.
    pub anchor: Area,
    pub refusal: Refusal,
}

/// A shared handle; two are equal if they belong to the same figure.
#[derive(Clone, Default)]
pub struct Surface(Rc<RefCell<State>>);

#[derive(Default)]
struct State {
    display: Option<Display>,
    /// The parent of the `<svg>` and of the HTML over it, which magnifies both.
    magnifier: Option<HtmlElement>,
    factor: Option<f32>,
    picture: Rc<Picture>,
    is_animating: bool,
    has_cards: bool,
    /// Whether a click on a record opens its card.
    opens_records: bool,
    /// The record whose card is open.
    followed: Option<Rc<RecordPlace>>,
    highlight: Option<AttrValue>,
    focus: Option<AttrValue>,
    overlay: Overlay,
    is_outline_stale: bool,
    outline_throttle: Throttle,
    on_overlay: Callback<()>,
    catch_up: Callback<()>,
}

impl PartialEq for Surface {
    fn eq(&self, other: &Surface) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Surface {
    /// A surface whose frames can lag behind the user's input. `catch_up` must show the latest frame at once.
    pub fn catching_up(catch_up: Callback<()>) -> Surface {
        Surface(Rc::new(RefCell::new(State { catch_up, ..State::default() })))
    }

    /// Starts painting into an `<svg>`. `on_overlay` is called on every change of [`Surface::overlay`].
    pub fn attach(&self, svg: web_sys::Element, on_overlay: Callback<()>) {
        let mut state = self.0.borrow_mut();
        state.overlay.has_own_font = super::canvas::has_own_font(&svg);
        state.magnifier = svg.parent_element().map(JsCast::unchecked_into);
        state.magnify();
        state.display = Display::new(svg);
        state.on_overlay = on_overlay;
        state.paint();
    }

    /// Stops painting.
    pub fn detach(&self) {
        let mut state = self.0.borrow_mut();
        state.display = None;
        state.magnifier = None;
        state.on_overlay = Callback::noop();
    }

    /// Sets how much the next frames are magnified.
    pub fn set_factor(&self, factor: f32) {
        let mut state = self.0.borrow_mut();
        if state.factor.replace(factor) != Some(factor) {
            state.magnify();
        }
    }

    /// Shows a frame. `is_animating` says that more frames follow.
    pub fn show(&self, picture: &Rc<Picture>, is_animating: bool) {
        self.update(|state| {
            let has_stopped = std::mem::replace(&mut state.is_animating, is_animating) && !is_animating;
            if !Rc::ptr_eq(&state.picture, picture) || has_stopped {
                state.picture = Rc::clone(picture);
                state.is_outline_stale = true;
                state.overlay.language = picture.language;
                state.paint();
                state.follow_controls();
            }
            let is_due = state.outline_throttle.is_due(OUTLINE_INTERVAL_MS);
            if state.is_outline_stale && (is_due || !is_animating || state.overlay.rows.is_empty()) {
                state.follow_outline();
            }
        });
    }

    /// The frame on screen.
    pub fn picture(&self) -> Rc<Picture> {
        Rc::clone(&self.0.borrow().picture)
    }

    /// The frame that includes all earlier input. A control's action depends on the run, such as on the name of the
    /// next consumer, so an action from an older frame could be wrong.
    pub fn latest_picture(&self) -> Rc<Picture> {
        let catch_up = self.0.borrow().catch_up.clone();
        catch_up.emit(());
        self.picture()
    }

    /// The size of the frame on screen.
    pub fn size(&self) -> Size {
        self.0.borrow().picture.size
    }

    /// What lies over the frame.
    pub fn overlay(&self) -> Overlay {
        self.0.borrow().overlay.clone()
    }

    /// Draws a ring around the items with this name.
    pub fn set_highlight(&self, name: Option<AttrValue>) {
        let mut state = self.0.borrow_mut();
        state.highlight = name;
        state.paint();
    }

    /// Draws a ring around the item that has the keyboard focus.
    pub fn set_focus(&self, id: Option<AttrValue>) {
        let mut state = self.0.borrow_mut();
        state.focus = id;
        state.paint();
    }

    /// Sets the selected item.
    pub fn set_selected(&self, id: Option<&str>) {
        if self.0.borrow().overlay.selected.as_deref() != id {
            self.update(|state| state.overlay.selected = id.map(|id| id.to_owned().into()));
        }
    }

    /// Sets whether the page shows a card for a selected broker, client or the like, in place of its menu.
    pub fn set_has_cards(&self, has_cards: bool) {
        self.0.borrow_mut().has_cards = has_cards;
    }

    /// Whether selecting this item opens a card.
    pub fn has_card(&self, id: &str) -> bool {
        self.0.borrow().has_cards && views::has_card(id)
    }

    /// Sets whether a click on a record opens its card, and which record's card is open.
    pub fn set_records(&self, opens_records: bool, followed: Option<Rc<RecordPlace>>) {
        let mut state = self.0.borrow_mut();
        state.opens_records = opens_records;
        state.followed = followed;
    }

    /// Whether a click on an item opens a record's card.
    pub fn opens_record(&self, item: &Item) -> bool {
        self.0.borrow().opens_records && item.record.is_some()
    }

    /// The item that a click at a point activates.
    pub fn hit<'a>(&self, picture: &'a Picture, at: Point) -> Option<&'a Item> {
        if self.0.borrow().opens_records { picture.hit_with_records(at) } else { picture.hit(at) }
    }

    /// A click beside all items closes what is open.
    pub fn click_nothing(&self, on_action: &super::OnAction) {
        let followed = self.0.borrow().followed.clone();
        if let Some(place) = followed {
            self.perform("", Area::default(), Action::View(ViewChange::Follow(place)), on_action);
        }
        match self.overlay().selected.filter(|id| self.has_card(id)) {
            Some(id) => {
                _ = self.perform(&id, Area::default(), Action::View(ViewChange::Select(id.to_string())), on_action)
            }
            None => self.dismiss(),
        }
    }

    /// Closes the menu and the message of a refused action.
    pub fn dismiss(&self) {
        self.update(|state| (state.overlay.menu, state.overlay.problem) = (None, None));
    }

    /// Forgets the search of client libraries, once its dialog has closed.
    pub fn end_library_search(&self) {
        self.update(|state| state.overlay.library_search = None);
    }

    /// Opens or closes the menu of a control.
    pub fn toggle_menu(&self, id: &str) {
        self.update(|state| {
            let was_open = state.overlay.menu.as_ref().is_some_and(|menu| menu.id == id);
            let mut menu = if was_open { None } else { OpenMenu::of(&state.picture, id) };
            let control = state.picture.controls.iter().find(|control| control.id == id);
            if let Some((menu, control)) = menu.as_mut().zip(control) {
                menu.anchor = state.overlay.area_of(control);
            }
            state.overlay.menu = menu;
        });
    }

    /// Does what a click on an item at a point asks for, and opens or closes its menu.
    pub fn activate(&self, item: &Item, at: Point, on_action: &super::OnAction) {
        if self.opens_record(item) {
            for action in views::path::clicks(item) {
                self.perform(&item.id, item.bounds(), action, on_action);
            }
            return;
        }
        let Overlay { menu, selected, .. } = self.overlay();
        let has_card = self.has_card(&item.id) && item.click == Some(Action::View(ViewChange::Select(item.id.clone())));
        let opens = !has_card && !item.menu.is_empty() && menu.is_none_or(|menu| menu.id != item.id);
        match &item.click {
            // Selecting it again would clear the selection.
            Some(Action::View(ViewChange::Select(id))) if opens && selected.as_deref() == Some(id) => self.dismiss(),
            Some(Action::SeekAlong(first, last)) => {
                let axis = item.parts.first().map(picture::Part::bounds).unwrap_or_default();
                let share = ((at.x - axis.x) / axis.width.max(1.0)).clamp(0.0, 1.0);
                let time = first + (last.saturating_sub(*first) as f64 * f64::from(share)) as u64;
                self.perform(&item.id, item.bounds(), Action::SeekAlong(time, time), on_action);
            }
            Some(action) => _ = self.perform(&item.id, item.bounds(), action.clone(), on_action),
            None => {}
        }
        if opens {
            self.update(|state| state.overlay.menu = OpenMenu::of(&state.picture, &item.id));
        }
    }

    /// Carries out the action of the control or item `source`. False if it was refused; the reason is then shown.
    pub fn perform(&self, source: &str, anchor: Area, action: Action, on_action: &super::OnAction) -> bool {
        let language = self.picture().language;
        let result = match action {
            // The view has refused already, and wrote its reason as a part of the picture.
            Action::Refuse(message) => Err(Refusal { message, language }),
            Action::FindLibrary(setting) => {
                let search = OpenSearch { setting, source: source.to_owned(), anchor };
                self.update(|state| state.overlay.library_search = Some(search));
                Ok(())
            }
            action => language.within(|| on_action.emit(action)),
        };
        let problem = result.err().map(|refusal| Problem { source: source.to_owned(), anchor, refusal });
        let is_done = problem.is_none();
        self.update(|state| (state.overlay.menu, state.overlay.problem) = (None, problem));
        is_done
    }

    fn update(&self, change: impl FnOnce(&mut State)) {
        let mut state = self.0.borrow_mut();
        let before = state.overlay.clone();
        change(&mut state);
        let listener = (!state.overlay.is_same(&before)).then(|| state.on_overlay.clone());
        drop(state);
        if let Some(listener) = listener {
            listener.emit(());
        }
    }
}

impl Overlay {
    /// Where a control is on screen.
    pub fn area_of(&self, control: &Control) -> Area {
        let shift = if self.has_own_font { control.slack } else { 0.0 };
        Area { x: control.area.x - shift, ..control.area }
    }

    /// Lists are replaced only when they differ, so comparing pointers is enough.
    fn is_same(&self, other: &Overlay) -> bool {
        Rc::ptr_eq(&self.controls, &other.controls)
            && Rc::ptr_eq(&self.rows, &other.rows)
            && (&self.summary, self.language, &self.selected) == (&other.summary, other.language, &other.selected)
            && (&self.menu, &self.problem) == (&other.menu, &other.problem)
            && self.library_search == other.library_search
    }
}

impl OpenMenu {
    fn of(picture: &Picture, id: &str) -> Option<OpenMenu> {
        let (label, anchor, entries) = match picture.controls.iter().find(|control| control.id == id) {
            Some(Control { label, area, kind: ControlKind::Menu(entries, _), .. }) => (label, *area, entries.clone()),
            Some(Control {
                label, area, kind: ControlKind::Button(Action::View(ViewChange::Select(item)), _), ..
            }) => (label, *area, picture.item(item).filter(|item| !item.menu.is_empty())?.menu.clone()),
            _ => {
                let item = picture.item(id).filter(|item| !item.menu.is_empty())?;
                (item.label.as_ref().unwrap_or(&item.id), item.bounds(), item.menu.clone())
            }
        };
        Some(OpenMenu { id: id.to_owned(), label: label.clone().into(), anchor, entries })
    }
}

impl State {
    fn magnify(&self) {
        if let (Some(magnifier), Some(factor)) = (&self.magnifier, self.factor) {
            // Only a computed style is read-only.
            let _ = magnifier.style().set_property("--zoom", &factor.to_string());
        }
    }

    fn paint(&mut self) {
        let Some(display) = &mut self.display else { return };
        if self.highlight.is_none() && self.focus.is_none() {
            return display.show(&self.picture, self.is_animating);
        }
        let (items, language) = (self.picture.items.clone(), self.picture.language);
        let mut marked = Picture { items, language, ..Picture::new(self.picture.size) };
        self.highlight.iter().for_each(|name| marked.highlight(name));
        if let Some(item) = self.focus.as_ref().and_then(|id| self.picture.item(id)) {
            let ring = picture::Part::rect(item.bounds().inset(-3.0, -3.0), 10.0).stroke(Tone::Accent, 2.5);
            marked.items.push(Rc::new(Item::new("focus-ring").with(ring)));
        }
        display.show(&marked, self.is_animating);
    }

    fn follow_controls(&mut self) {
        if *self.overlay.controls != *self.picture.controls {
            // The reason why a button was disabled goes when that changes.
            let is_enabled = |old: &&Control| {
                matches!(old.kind, ControlKind::Button(Action::Refuse(_), _)) && !self.picture.controls.contains(old)
            };
            let mut enabled = self.overlay.controls.iter().filter(is_enabled);
            self.overlay.problem.take_if(|problem| enabled.any(|control| control.id == problem.source));
            self.overlay.controls = self.picture.controls.as_slice().into();
        }
        let menu = self.overlay.menu.take();
        self.overlay.menu =
            menu.and_then(|menu| Some(OpenMenu { anchor: menu.anchor, ..OpenMenu::of(&self.picture, &menu.id)? }));
    }

    fn follow_outline(&mut self) {
        self.is_outline_stale = false;
        let rows = outline::rows(&self.picture);
        if *self.overlay.rows != *rows {
            self.overlay.rows = rows.into();
        }
        self.overlay.summary = self.picture.summary.clone().into();
    }
}
