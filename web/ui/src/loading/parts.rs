//! The parts of the module that are downloaded on demand, and loading them.
//!
//! The build splits the module by reachability. Code belongs to a part if it can be reached only through that part's
//! table of functions, so naming a page or a type with a large `Drop` from the shell moves it into the first download.
//! `cargo xtask build` then fails on a budget. Without the feature `split`, every part is there from the start.

mod lazy;

use std::cell::RefCell;
use std::future::Future;
use std::pin::Pin;
use std::rc::{Rc, Weak};
use std::sync::OnceLock;

use engine::InputError;
use views::View;

pub use lazy::{lazy, lazy_behind, use_loaded};

/// What an asynchronous function in a table returns.
pub type Task<T> = Pin<Box<dyn Future<Output = T>>>;

/// A part. Those after [`Part::Simulator`] include it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The site's header, its router and the first screen of the home page.
    Shell,
    /// The rest of the home page, and saving a picture.
    Home,
    /// A widget's attributes, `view="keys"`, and the functions of `partitioner.js`.
    Widget,
    /// The parser of figure text, sketches, and a figure that is only a key map.
    Figure,
    /// The migration of the figure in a link for readers of version 1.
    Upgrade,
    /// The reader of translation catalogs, which an English page never loads.
    Catalogs,
    /// The engine and the player.
    Simulator,
    /// The home page's tabs that play a simulation.
    Tab,
    /// The lesson page and the glossary.
    LessonPage,
    /// An incident as a page of the course.
    Incident,
    /// A widget with a simulation.
    LessonWidget,
    /// Compiling and playing any other figure.
    FigurePlayer,
    /// A figure with steps, questions or goals.
    Exercise,
    /// Saving a figure or a GIF. It includes the code of figures and exercises, but no view.
    Download,
    /// Reading TOML, Markdown and share links: a teacher's files, search, and the glossary's texts.
    Parsers,
    /// A goal's slider and its chart.
    Slider,
    /// The "Why?" panel.
    Why,
    /// One view.
    View(View),
    /// Kafka's command-line tools.
    Console,
    /// The panels that a figure or a lesson can name. The terminal also needs [`Part::Console`].
    Panels,
    /// The playground, the manual and the drawer's usual tabs, with every view, the parsers, the console,
    /// [`Part::Panels`] and [`Part::Download`].
    Tools,
    /// The key lab, the assignment lab and the sizing lab. It includes [`Part::Tools`].
    Labs,
    /// The JavaScript API. It is used together with [`Part::Tools`].
    Api,
    /// The failure search, its page, its panel and `findFailures`. It is used together with [`Part::Tools`].
    Failures,
    /// The log reader, its page and `explainLogs`. It is used together with [`Part::Tools`].
    Logs,
}

/// What makes a widget load a part. Partial copies and bundles hold only the parts that their widgets can load.
#[derive(Clone, Copy, Debug)]
pub enum Use {
    Always,
    /// A language other than English.
    Language,
    /// Figure text, besides its view.
    Figure,
    /// A lesson or a scenario, besides its views.
    Simulation,
    /// A teacher's lesson or scenario, whose steps are not known in advance.
    OwnLesson,
    Panels,
    /// The terminal, besides [`Use::Panels`].
    Terminal,
    /// The assignor bench, or content whose views are not known in advance.
    Tools,
    Practice,
}

/// The name of each part with its uses.
pub type Uses = &'static [(&'static str, &'static [Use])];

thread_local! {
    static LOADED: RefCell<Vec<Part>> = const { RefCell::new(Vec::new()) };
    static WAITING: RefCell<Vec<Weak<dyn Fn()>>> = const { RefCell::new(Vec::new()) };
}

static INSTALLER: OnceLock<Installer> = OnceLock::new();

/// Downloads a part and fills its tables.
pub type Installer = fn(Part) -> Task<Result<(), Failed>>;

/// A download has failed.
pub struct Failed;

/// Defines the slots that an [`Installer`] fills, and a function that reads each.
#[macro_export]
macro_rules! tables {
    ($($name:ident, $PLACE:ident: $type:ty;)*) => {$(
        pub static $PLACE: std::sync::OnceLock<$type> = std::sync::OnceLock::new();

        /// The entry point to the part of this name, which must be loaded.
        pub fn $name() -> $type {
            *$PLACE.get().expect("the part is loaded")
        }
    )*};
}
pub use tables;

/// Must be called before the first part is loaded.
pub fn set_installer(installer: Installer) {
    INSTALLER.get_or_init(|| installer);
}

impl Part {
    /// Whether it can be used without waiting.
    pub fn is_loaded(self) -> bool {
        let is_in_tools = matches!(self, Part::View(_) | Part::Parsers | Part::Console | Part::Panels | Part::Download);
        LOADED.with_borrow(|loaded| loaded.contains(&self) || (is_in_tools && loaded.contains(&Part::Tools)))
    }

    /// For a part that came with another.
    pub fn mark_loaded(self) {
        LOADED.with_borrow_mut(|loaded| loaded.push(self));
    }

    /// Downloads and installs it, unless that has been done. After an error it can be tried again.
    pub async fn load(self) -> Result<(), InputError> {
        if self.is_loaded() {
            return Ok(());
        }
        let install = INSTALLER.get().expect("scripts load the first part");
        install(self).await.map_err(|Failed| {
            InputError::new("file.unreachable", "A part of Logarium could not be downloaded.")
                .hint("Check the connection and try again. If the site was just updated, reload the page.")
        })?;
        self.mark_loaded();
        let waiting = WAITING.with_borrow(Vec::clone);
        waiting.iter().filter_map(Weak::upgrade).for_each(|watcher| watcher());
        Ok(())
    }
}

/// Calls `watcher` after each part that loads, for as long as the caller keeps the result.
pub fn watch(watcher: impl Fn() + 'static) -> Rc<dyn Fn()> {
    let watcher: Rc<dyn Fn()> = Rc::new(watcher);
    WAITING.with_borrow_mut(|waiting| {
        waiting.retain(|other| other.strong_count() > 0);
        waiting.push(Rc::downgrade(&watcher));
    });
    watcher
}
