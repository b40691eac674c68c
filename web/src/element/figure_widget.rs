//! A widget with figure text: its switches, its picture, its caption and its panels.
//!
//! Only [`run`] and [`exercise`] may reach the simulator, and only through tables, so that a key map loads without it.

pub mod exercise;
mod keys;
pub mod run;
mod sketch;
mod slider;
mod view;

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use embedding::options::Options;
use engine::InputError;
use figure::Figure;
use messages::Language;
use picture::Size;
use player::figures::{FigureError, OnScreen};
use serde::Serialize;
use slices::Slices;
use ui::loading::parts::Part;
use ui::saving::Source;
use views::View;
use yew::{Callback, Html, html};

use self::view::{FigureWidget, FigureWidgetProps};
use super::content::{Content, Mount, Mounted, Rendered, Simulation, Translated};
use super::host::Host;
use super::{language, tables};

/// What the card takes from the widget's width. If a page restyles it, the height is worked out again.
const CARD_BORDERS: f32 = 2.0;

/// What draws a figure: a key map, a sketch or a simulation.
pub trait FigureBody {
    /// Shows the result of these choices, or with `None` goes back to how it opened.
    fn choose(self: Rc<Self>, choices: Option<&[usize]>) -> Result<(), FigureError>;
    /// The height that the picture needs.
    fn height(&self, width: f32) -> Slices<'_, f32>;
    fn pieces(self: Rc<Self>) -> Pieces;
    /// A copy of what the picture is drawn from, once any work that is under way is done.
    fn on_screen(&self) -> OnScreen;
    /// Applies the attributes that have changed.
    fn update(&self, _before: &Options) {}
    /// Follows a change of the widget's language.
    fn set_language(&self, _language: Language) {}
    fn simulation(self: Rc<Self>) -> Option<Box<dyn Simulation>> {
        None
    }
    /// See [`Content::rehearse`].
    fn rehearse(&self) -> bool {
        false
    }
    /// See [`Content::answers`].
    fn answers(&self) -> Option<String> {
        None
    }
}

/// What a stage adds to the widget.
#[derive(Default)]
pub struct Pieces {
    /// It receives the figure's switches, and places them.
    header: Option<yew::Callback<Html, Html>>,
    locks_switches: bool,
    /// Whether a switch can bring up the previous result, for which room is then kept.
    replays: bool,
    /// Whether the figure's text would give away an answer, and so must not open in the playground yet.
    hides_text: bool,
    /// In a story without questions and goals, the number of the step on screen and the number of steps.
    story: Option<(usize, usize)>,
    picture: Html,
    time_bar: Html,
    /// The caption of an exercise's current section.
    caption: Option<String>,
    panels: Html,
    /// The notes whose target the figure does not draw as it is written, without a switch or a command.
    notes_left_out: Vec<figure::Note>,
    warnings: Vec<course::Diagnostic>,
}

/// What the widget and its stage share.
pub struct State {
    figure: Figure,
    host: Host,
    options: RefCell<Options>,
    language: Cell<Language>,
    choices: RefCell<Vec<usize>>,
    /// Why the reader's last choice was refused.
    refusal: RefCell<Option<String>>,
    /// Incremented whenever the picture may need another height.
    generation: Cell<u32>,
    /// The picture's latest width.
    width: Cell<f32>,
    /// The size of this generation's picture, if that was worked out ahead of rendering.
    measured: Cell<Option<Size>>,
    on_change: RefCell<Callback<()>>,
}

impl State {
    /// See [`ui::language::Languages::author`].
    fn author_tag(&self) -> Option<String> {
        self.options.borrow().language.html_lang.clone().filter(|_| self.language.get().is_english())
    }

    /// What a stage shows, to save as a picture.
    fn picture(&self, stage: &dyn FigureBody) -> Source {
        let shown = stage.on_screen();
        let options = self.options.borrow();
        Source::Figure {
            text: options.figure.clone().unwrap_or_default(),
            choices: self.choices.borrow().clone(),
            shown,
            text_size: options.text_size,
            language: self.language.get(),
        }
    }

    fn notify(&self) {
        let on_change = self.on_change.borrow().clone();
        on_change.emit(());
    }

    /// Works out a height ahead of rendering, where it would block the page.
    async fn measure(&self, height: impl AsyncFnOnce(f32) -> f32) -> Option<Size> {
        let width = Some(self.width.get()).filter(|width| *width > 0.0)?;
        Some(Size::new(width, height(width).await))
    }

    fn refit(&self, measured: Option<Size>) {
        self.measured.set(measured);
        self.generation.set(self.generation.get() + 1);
        self.notify();
    }
}

/// Reads the figure text, loads what it needs and shows it.
pub async fn open(mount: Mount) -> Mounted {
    #[derive(Serialize)]
    struct Refused {
        figure: FigureError,
        fatal: bool,
    }
    match load(&mount).await {
        _ if !(mount.is_wanted)() => Ok(None),
        Ok(props) => {
            let app =
                Rendered::translated(&mount, html! { <FigureWidget ..props.clone() /> }, props.state.language.get());
            mount.ready(None, None);
            Ok(Some(Rc::new(Shown { app, props })))
        }
        Err(figure) => {
            mount.host.emit("error", &Refused { figure, fatal: true });
            Ok(None)
        }
    }
}

async fn load(mount: &Mount) -> Result<FigureWidgetProps, FigureError> {
    let text = mount.options.figure.as_deref().unwrap_or_default();
    let is_config = |before: &str| before.split_whitespace().next_back().is_some_and(|name| name.contains('.'));
    let figure = match figure::parse(text) {
        // Only the simulator knows Kafka's configs, and their mistakes belong in the same list.
        Err(_) if text.rsplit('=').skip(1).any(is_config) && Part::FigurePlayer.load().await.is_ok() => {
            (tables::figure_player().parse)(text)
        }
        parsed => parsed,
    }?;
    if let Some(size) = figure.text_size()
        && (mount.is_wanted)()
    {
        // `element_scale.js` reads it. The name is a valid constant.
        let _ = mount.root.set_attribute("data-text", size.name());
    }
    let is_exercise = figure.is_exercise();
    let views = Vec::from_iter(figure.views().filter_map(View::from_id).map(Part::View));
    let player = if is_exercise { Part::Exercise } else { Part::FigurePlayer };
    if figure.sketch().is_none() && !figure.is_key_map() {
        // All downloads start at once. The second request for a part reports its error.
        for part in views.iter().copied().chain([player]) {
            wasm_bindgen_futures::spawn_local(async move { drop(part.load().await) });
        }
    }
    let language = language::load(&mount.host, &mount.options, figure.language()).await;
    let state = Rc::new(State {
        language: Cell::new(language),
        choices: RefCell::new(vec![0; figure.switches().len()]),
        figure,
        host: mount.host.clone(),
        options: RefCell::new(mount.options.clone()),
        refusal: RefCell::default(),
        generation: Cell::new(0),
        width: Cell::new(0.0),
        measured: Cell::default(),
        on_change: RefCell::default(),
    });
    if mount.options.step.is_some() && !is_exercise {
        let error = InputError::new("widget.attribute", "The step attribute does not apply to a figure without steps.");
        mount.host.problem(&error.at("step").hint("Remove it."), false);
    }
    if let Some(stage) = sketch::open(&state) {
        return Ok(FigureWidgetProps { stage, state });
    }
    if state.figure.is_key_map() {
        return Ok(FigureWidgetProps { stage: language.within(|| keys::open(Rc::clone(&state)))?, state });
    }
    player.load().await?;
    for view in views {
        view.load().await?;
    }
    state.width.set(mount.root.client_width() as f32 - CARD_BORDERS);
    let open = if is_exercise { tables::exercise() } else { tables::figure_player().open };
    Ok(FigureWidgetProps { stage: language::within(language, open(Rc::clone(&state), mount)).await?, state })
}

struct Shown {
    app: Rendered,
    props: FigureWidgetProps,
}

impl Content for Shown {
    fn reset(&self) -> Result<(), InputError> {
        let FigureWidgetProps { state, stage } = &self.props;
        state.choices.borrow_mut().fill(0);
        state.refusal.take();
        Rc::clone(stage).choose(None).map_err(|error| InputError::new(error.code, error.message))
    }

    fn set_options(&self, options: &Options) -> Option<Result<(), InputError>> {
        let FigureWidgetProps { state, stage } = &self.props;
        let before = Some(state.options.replace(options.clone())).filter(|before| before.figure == options.figure)?;
        stage.update(&before);
        state.notify();
        Some(Ok(()))
    }

    fn simulation(&self) -> Option<Box<dyn Simulation>> {
        Rc::clone(&self.props.stage).simulation()
    }

    fn answers(&self) -> Option<String> {
        self.props.stage.answers()
    }

    fn rehearse(&self) -> bool {
        self.props.stage.rehearse()
    }

    fn picture(&self) -> Option<Source> {
        Some(self.props.state.picture(&*self.props.stage))
    }

    fn translated(&self) -> Option<&dyn Translated> {
        Some(self)
    }
}

impl Translated for Shown {
    fn written_language(&self) -> Option<&str> {
        self.props.state.figure.language()
    }

    fn set_language(&self, language: Language) {
        let FigureWidgetProps { state, stage } = &self.props;
        if state.language.replace(language) != language {
            stage.set_language(language);
            self.app.set_language(language);
            state.refusal.take();
            state.refit(None);
        }
    }
}
