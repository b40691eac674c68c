//! A figure without a simulation: it draws a picture for its box, and moves the items when the picture changes.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use messages::Language;
use picture::{Picture, Size, Tween};
use views::Stage;
use yew::{
    AttrValue, Callback, Html, Properties, component, html, use_callback, use_effect_with, use_memo, use_state_eq,
};

use super::OnAction;
use super::picture_box::PictureBox;
use super::surface::Surface;
use crate::frame_loop::{self, Animated};
use crate::language::use_language;
use crate::{statistics, theme};

/// How long items travel.
const TRAVEL_MS: f64 = 700.0;
/// The same from one picture of a lead-in to the next. The home page's five steps take under three seconds.
const LEAD_IN_STEP_MS: f64 = 480.0;
/// Longer frame gaps are clamped to this, so that a busy machine still shows the motion.
const FRAME_MS_MAX: f64 = 100.0;

/// Draws the numbered pictures that lead to a figure's resting one. It returns `None` after the last.
pub type LeadIn = Callback<(Size, usize), Option<Picture>>;

#[derive(Clone, PartialEq, Properties)]
pub struct PictureFigureProps {
    /// Draws the picture for a size. Another callback means another picture, so make it with `use_callback`.
    pub draw: Callback<Size, Picture>,
    /// Plays before each new picture, unless motion is reduced. A click ends it.
    #[prop_or_default]
    pub lead_in: Option<LeadIn>,
    /// Carries out every action, selection included.
    pub on_action: OnAction,
    /// The id of the selected item, for screen readers.
    #[prop_or_default]
    pub selected: Option<AttrValue>,
    /// The name of the items to draw a ring around.
    #[prop_or_default]
    pub highlight: Option<AttrValue>,
    /// What a screen reader calls the figure.
    #[prop_or(AttrValue::Static("Figure"))]
    pub label: AttrValue,
    /// Where it paints, if its parent wants to read the frame on screen.
    #[prop_or_default]
    pub surface: Option<Surface>,
}

/// Fills its parent, which must have a size of its own.
#[component]
pub fn PictureFigure(props: &PictureFigureProps) -> Html {
    let _language = use_language();
    statistics::rendered();
    let motion = use_memo((), |()| Motion { surface: props.surface.clone().unwrap_or_default(), ..Motion::default() });
    let news = use_state_eq(AttrValue::default);
    {
        let motion = Rc::clone(&motion);
        use_effect_with((), move |()| {
            let membership = frame_loop::join(motion);
            move || drop(membership)
        });
    }
    {
        let (motion, news) = (Rc::clone(&motion), news.setter());
        let shown = (props.draw.clone(), props.lead_in.clone(), Language::current());
        use_effect_with(shown, move |(draw, lead_in, language)| {
            motion.language.set(*language);
            if let Some(summary) = motion.change(draw.clone(), lead_in.clone()) {
                news.set(summary.into());
            }
        });
    }
    use_effect_with((motion.surface.clone(), props.selected.clone()), |(surface, id)| {
        surface.set_selected(id.as_deref())
    });
    let surface = motion.surface.clone();
    let clicked = Rc::clone(&motion);
    let onclick = props.lead_in.is_some().then(|| Callback::from(move |_| clicked.end_lead_in()));
    let on_stage = use_callback((), move |stage, ()| motion.set_stage(stage));
    html! {
        <div class="figure" {onclick}>
            <PictureBox {surface} {on_stage} on_action={props.on_action.clone()} highlight={props.highlight.clone()} label={props.label.clone()} />
            <p class="hidden-visually" aria-live="polite">{ (*news).clone() }</p>
        </div>
    }
}

#[derive(Default)]
struct Motion {
    surface: Surface,
    draw: RefCell<Option<Callback<Size, Picture>>>,
    /// Present while it plays.
    lead_in: RefCell<Option<LeadIn>>,
    /// The picture of the lead-in that the items are travelling to.
    step: Cell<usize>,
    size: Cell<Size>,
    language: Cell<Language>,
    travel: RefCell<Option<Travel>>,
}

struct Travel {
    tween: Tween,
    to: Rc<Picture>,
    length_ms: f64,
    elapsed_ms: f64,
    last_frame_ms: Option<f64>,
}

impl Motion {
    /// The picture to show next: that of the lead-in, or after its end the resting one.
    fn drawn(&self) -> Option<Rc<Picture>> {
        let size = Some(self.size.get()).filter(|size| size.width > 0.0 && size.height > 0.0)?;
        let draw = self.draw.borrow().clone()?;
        let _language = self.language.get().enter();
        let leading = self.lead_in.borrow().as_ref().and_then(|lead_in| lead_in.emit((size, self.step.get())));
        if leading.is_none() {
            self.lead_in.take();
        }
        Some(Rc::new(leading.unwrap_or_else(|| draw.emit(size))))
    }

    fn jump(&self, picture: &Rc<Picture>) {
        self.travel.replace(None);
        self.surface.show(picture, false);
        if self.is_leading_in() {
            // The picture holds still for one step, and the lead-in continues from there.
            self.travel_to(Rc::clone(picture), LEAD_IN_STEP_MS);
        }
    }

    fn is_leading_in(&self) -> bool {
        self.lead_in.borrow().is_some()
    }

    fn end_lead_in(&self) {
        if self.lead_in.take().is_some() {
            self.drawn().into_iter().for_each(|to| self.travel_to(to, LEAD_IN_STEP_MS));
        }
    }

    fn set_stage(&self, stage: Stage) {
        let room = stage.fixed();
        self.surface.set_factor(room.factor);
        if self.size.replace(room.size) != room.size {
            self.drawn().iter().for_each(|picture| self.jump(picture));
        }
    }

    /// Animates to another picture from wherever the items are now. Returns its summary, unless it is the first.
    fn change(&self, draw: Callback<Size, Picture>, lead_in: Option<LeadIn>) -> Option<String> {
        self.lead_in.replace(lead_in.filter(|_| !theme::reduced_motion()));
        self.step.set(0);
        let is_first = self.draw.replace(Some(draw)).is_none();
        let (from, to) = (self.surface.picture(), self.drawn()?);
        let summary = to.summary.clone();
        if is_first || from.size != to.size || theme::reduced_motion() {
            self.jump(&to);
        } else {
            self.travel_to(to, if self.is_leading_in() { LEAD_IN_STEP_MS } else { TRAVEL_MS });
        }
        (!is_first).then_some(summary)
    }

    fn travel_to(&self, to: Rc<Picture>, length_ms: f64) {
        let from = self.surface.picture();
        // The controls must not wait for a frame: the next click may come first.
        self.surface.show(&Rc::new(Picture { controls: to.controls.clone(), ..Picture::clone(&from) }), true);
        let tween = Tween::new(from, Rc::clone(&to));
        self.travel.replace(Some(Travel { tween, to, length_ms, elapsed_ms: 0.0, last_frame_ms: None }));
        frame_loop::wake();
    }

    fn arrive(&self, picture: &Rc<Picture>) {
        self.surface.show(picture, self.is_leading_in());
        if self.is_leading_in() {
            self.step.set(self.step.get() + 1);
            self.drawn().into_iter().for_each(|to| self.travel_to(to, LEAD_IN_STEP_MS));
        }
    }
}

impl Animated for Motion {
    fn wants_frame(&self) -> bool {
        self.travel.borrow().is_some()
    }

    fn frame(self: Rc<Self>, now_ms: f64) {
        let Some(mut travel) = self.travel.take() else { return };
        travel.elapsed_ms +=
            travel.last_frame_ms.replace(now_ms).map_or(1.0, |last| (now_ms - last).clamp(1.0, FRAME_MS_MAX));
        if travel.elapsed_ms >= travel.length_ms {
            self.arrive(&travel.to);
        } else {
            let share = (travel.elapsed_ms / travel.length_ms) as f32;
            self.surface.show(&Rc::new(travel.tween.at(share)), true);
            self.travel.replace(Some(travel));
        }
        statistics::frame_ended(now_ms);
    }
}
