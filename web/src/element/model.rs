//! The state of a widget with a simulation, shared by its components and by the calls of its page.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use course::{LinkWriter, Shared};
use embedding::options::{Options, Steps};
use embedding::settings;
use engine::{Command, InputError};
use picture::Action;
use player::{Answers, LessonRunner, Opening, Player, Scorecard};
use secrets::Dropped;
use ui::lesson::handle::LessonHandle;
use ui::loading::opening::{shared, write_link};
use ui::session::{Rate, Subscription};
use yew::{Callback, hook, use_effect_with, use_force_update};

use super::answers;
use super::content::Mount;
use super::host::Host;
use super::load::Loaded;
use super::playback::{self, Clip};
use super::reports::{self, SharedScorecard};
use crate::js::error;

/// A shared handle; two are equal if they are of the same widget.
#[derive(Clone)]
pub struct Model(Rc<Inner>);

struct Inner {
    host: Host,
    loaded: Loaded,
    options: RefCell<Rc<Options>>,
    lesson: RefCell<LessonHandle>,
    /// Incremented whenever the lesson handle is replaced.
    generation: Cell<u32>,
    clip: RefCell<Option<Rc<Clip>>>,
    subscriptions: RefCell<Vec<Subscription>>,
    scorecard: RefCell<SharedScorecard>,
    writer: RefCell<LinkWriter>,
    dropped: RefCell<Dropped>,
    on_change: RefCell<Callback<()>>,
}

impl PartialEq for Model {
    fn eq(&self, other: &Model) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Model {
    /// Opens what was loaded, where the attributes say. Call [`Model::close`] at the end.
    ///
    /// That takes several tasks. Returns `None` if it is no longer wanted after them.
    pub async fn new(mount: &Mount, loaded: Loaded) -> Result<Option<Model>, InputError> {
        let (host, options) = (mount.host.clone(), mount.options.clone());
        let opening = checked(&host, loaded.opening(&options)?, &options);
        let lesson = LessonHandle::open_in_slices(opening.clone()).await?;
        let model = Model(Rc::new(Inner {
            host,
            loaded,
            options: RefCell::new(Rc::new(options)),
            lesson: RefCell::new(lesson),
            generation: Cell::new(0),
            clip: RefCell::default(),
            subscriptions: RefCell::default(),
            scorecard: RefCell::default(),
            writer: RefCell::default(),
            dropped: RefCell::default(),
            on_change: RefCell::default(),
        }));
        let reopened = model.reopen(mount, opening).await;
        let is_reopened = reopened.is_some();
        reopened.into_iter().for_each(|lesson| model.replace(lesson));
        if !(mount.is_wanted)() {
            model.lesson().close();
            return Ok(None);
        }
        if is_reopened {
            model.apply_pace()
        } else {
            model.start()
        }
        model.follow();
        Ok(Some(model))
    }

    /// The lesson as the learner left it before a reload.
    async fn reopen(&self, mount: &Mount, usual: Opening) -> Option<LessonHandle> {
        let earlier = Answers::from_json(mount.answers.as_ref()?)?;
        let (card, mut opening) = (self.scorecard()?, earlier.opening(usual));
        if let Some(link) = &earlier.link {
            let run = shared(link).await.ok()?;
            (opening.settings, opening.saved) = (run.settings, Some((run.commands, run.moment)));
        }
        ui::loading::prefetch::load_for(&opening).await.ok()?;
        answers::reopen(earlier, opening, &card).await
    }

    /// The learner's answers as text to store.
    pub fn answers(&self) -> Option<String> {
        answers::save(&self.lesson(), &*self.scorecard()?, || Some(self.link()))
    }

    pub fn host(&self) -> &Host {
        &self.0.host
    }

    pub fn loaded(&self) -> &Loaded {
        &self.0.loaded
    }

    /// The running lesson or scenario. A reset replaces it.
    pub fn lesson(&self) -> LessonHandle {
        self.0.lesson.borrow().clone()
    }

    /// The current attributes.
    pub fn options(&self) -> Rc<Options> {
        Rc::clone(&self.0.options.borrow())
    }

    /// How the run differs from what was asked for: a link that cannot replay exactly, or secrets that were dropped.
    pub fn notices(&self) -> Vec<String> {
        self.loaded().notices().iter().cloned().chain(self.0.dropped.borrow().notice()).collect()
    }

    /// Reads a command from JSON, without any secrets in it.
    pub fn read_command(&self, json: &str) -> Result<Command, InputError> {
        let before = self.notices();
        let command = course::read::json_without_secrets(json, &mut self.0.dropped.borrow_mut());
        if self.notices() != before {
            self.notify();
        }
        command.map_err(|refused| error::from_command_json(&refused))
    }

    /// The share link of what is shown.
    pub fn link(&self) -> String {
        self.lesson().read(|runner, player| {
            let (slug, mut scenario) = self.loaded().link_names(&runner.act().scenario);
            let mut settings = runner.settings().clone();
            let compared = course::Settings { compare: settings.compare.clone(), ..Default::default() };
            if player.subject().declares_added && settings != compared {
                // A link's settings reach only what its scenario declares, so it holds their result instead.
                scenario = course::LinkScenario::Full(Box::new(player.timeline(0).scenario().clone()));
                settings = compared;
            }
            // With a teacher's file, only this widget can use the position, to resume after a crash.
            let has_place = slug.is_some() || runner.lesson().is_own;
            let head = Shared {
                act: has_place.then(|| runner.act().id.clone()),
                step: runner.step().filter(|_| has_place).map(|step| step.id.clone()),
                lesson: slug,
                view: player.view().id_in_link(),
                focus: player.subject().focus.clone(),
                settings,
                ..Shared::new(scenario)
            };
            write_link(&mut self.0.writer.borrow_mut(), head, player)
        })
    }

    /// Plays the clip, or else the run.
    pub fn play(&self) {
        match self.clip() {
            Some(clip) => clip.play(),
            None => self.lesson().session().apply(playback::play),
        }
    }

    pub fn pause(&self) {
        match self.clip() {
            Some(clip) => clip.pause(),
            None => self.lesson().session().apply(Player::pause),
        }
    }

    /// What the play button does.
    pub fn toggle_play(&self) {
        match self.clip() {
            Some(clip) if self.lesson().session().read(Player::is_playing) => clip.pause(),
            Some(clip) => clip.play(),
            None => playback::toggle(&self.lesson(), &self.options()),
        }
    }

    /// Does what was asked for in the picture.
    pub fn perform(&self, action: &Action) -> Result<(), InputError> {
        if *action == Action::Reset { self.reset() } else { self.lesson().perform(action) }
    }

    /// Drops all that has happened, and returns to `t`, to the link's moment, to `step`, to a sandbox's first
    /// picture, or else to time 0.
    pub fn reset(&self) -> Result<(), InputError> {
        let options = self.options();
        if options.sandbox.is_some() {
            self.lesson().apply(|runner, player| runner.reset_sandbox(player, options.settings.clone()))?;
            self.0.writer.take();
            self.start();
            return Ok(());
        }
        self.replace(self.open(self.loaded().opening(&options)?)?);
        self.start();
        let session = self.lesson().session().clone();
        if self.opens_at_step() && options.step.is_none() && !session.read(Player::is_playing) {
            session.apply(Player::to_start);
        }
        self.follow();
        Ok(())
    }

    /// Applies attribute changes that need no reload.
    pub fn set_options(&self, options: Options) -> Result<(), InputError> {
        self.lesson().session().finish_work();
        let before = self.0.options.replace(Rc::new(options));
        self.notify();
        let now = self.options();
        if (before.view, &before.focus, &before.layers, &before.controls, &before.lock)
            != (now.view, &now.focus, &now.layers, &now.controls, &now.lock)
        {
            self.reframe(&before)?;
        }
        let lesson = self.lesson();
        if let Some(speed) = now.speed.filter(|_| before.speed != now.speed) {
            lesson.session().apply(|player| player.transport.set_speed(speed));
        }
        let result = now
            .changed_settings(&before)
            .try_for_each(|(name, value)| lesson.apply(|runner, player| runner.configure(player, name, value)));
        if let Some(time) = now.time.filter(|_| before.time != now.time) {
            lesson.session().apply(|player| player.seek(time));
        }
        if (before.time, before.until, before.loops) != (now.time, now.until, now.loops) {
            self.0.clip.replace(Clip::new(lesson.session(), &now));
            self.clip().iter().for_each(|clip| clip.restart());
        }
        if now.autoplay && !before.autoplay {
            self.play();
        }
        result
    }

    /// Leaves the frame loop, because the widget is taken out of the page.
    pub fn close(&self) {
        drop((self.0.subscriptions.take(), self.0.clip.take(), self.0.on_change.take()));
        self.lesson().close();
    }

    fn clip(&self) -> Option<Rc<Clip>> {
        self.0.clip.borrow().clone()
    }

    /// Whether the lesson, rather than `t` or a link, decides where the playhead starts.
    fn opens_at_step(&self) -> bool {
        !self.loaded().is_link() && self.options().time.is_none() && self.options().sandbox.is_none()
    }

    /// Applies `speed`, `until` and `loop` without moving the playhead.
    fn apply_pace(&self) {
        let (lesson, options) = (self.lesson(), self.options());
        self.0.clip.replace(Clip::new(lesson.session(), &options));
        lesson.session().apply(|player| options.speed.into_iter().for_each(|speed| player.transport.set_speed(speed)));
    }

    /// Applies the time attributes to a newly opened lesson.
    fn start(&self) {
        let (lesson, options) = (self.lesson(), self.options());
        let is_resumed = options.is_resumed && self.loaded().is_link();
        // A loop without `until` ends where the lesson has opened, so this comes before the seek.
        self.apply_pace();
        lesson.session().apply(|player| {
            options.time.filter(|_| !is_resumed).into_iter().for_each(|time| player.seek(time));
        });
        match self.clip() {
            Some(clip) => clip.restart(),
            None if options.autoplay => {
                lesson.apply(|runner, player| playback::autoplay(runner, player, self.opens_at_step()))
            }
            None if options.time.is_none() => lesson.apply(LessonRunner::start_sandbox),
            None => lesson.apply(|_, _| ()),
        }
    }

    /// Reopens the same run with the view, focus, layers and controls of the current attributes.
    fn reframe(&self, before: &Options) -> Result<(), InputError> {
        let options = self.options();
        let mut opening =
            self.loaded().opening(&Options { view: options.view, focus: options.focus.clone(), ..before.clone() })?;
        let (speed, was_playing) = self.lesson().read(|runner, player| {
            let timeline = player.timeline(0);
            (opening.act, opening.step) = (Some(runner.act().id.clone()), runner.step().map(|step| step.id.clone()));
            (opening.progress, opening.verdicts) = (runner.progress().clone(), runner.verdicts().clone());
            opening.settings = runner.settings().clone();
            opening.saved = Some((timeline.commands().to_vec(), timeline.moment()));
            (player.transport.speed(), player.is_playing())
        });
        self.replace(self.open(opening)?);
        // The page already knows about the opening step, so it is not reported again.
        self.lesson().apply(|_, player| player.transport.set_speed(speed));
        let end = self.clip().map(|clip| clip.end());
        self.0.clip.replace(Clip::new(self.lesson().session(), &Options { until: end, ..Options::clone(&options) }));
        if was_playing {
            self.play();
        }
        self.follow();
        Ok(())
    }

    /// Opens a lesson with the current attributes, in the language of the one that it will replace.
    fn open(&self, opening: Opening) -> Result<LessonHandle, InputError> {
        let opening = checked(self.host(), opening, &self.options());
        self.lesson().session().language().within(|| LessonHandle::open(opening))
    }

    fn replace(&self, lesson: LessonHandle) {
        self.0.subscriptions.take();
        self.0.lesson.replace(lesson).close();
        self.0.writer.take();
        self.0.generation.set(self.0.generation.get() + 1);
        self.notify();
    }

    fn notify(&self) {
        let on_change = self.0.on_change.borrow().clone();
        on_change.emit(());
    }

    fn scorecard(&self) -> SharedScorecard {
        let (lesson, options, mut card) = (self.lesson(), self.options(), self.0.scorecard.borrow_mut());
        if card.is_none() && options.steps == Steps::Shown && lesson.page().count > 0 {
            *card = Some(Rc::new(RefCell::new(lesson.read(|runner, _| Scorecard::new(runner, options.is_resumed)))));
        }
        card.clone()
    }

    /// Reports to the page what happens, and keeps the link current in case of a crash.
    fn follow(&self) {
        let (lesson, model) = (self.lesson(), Rc::downgrade(&self.0));
        let keep_link = move |_| model.upgrade().map(Model).iter().for_each(|model| model.host().saved(&model.link()));
        self.0.subscriptions.replace(vec![
            reports::follow(self.host(), &lesson, self.scorecard()),
            lesson.session().listen(Rate::Speech, keep_link),
        ]);
        self.host().saved(&self.link());
    }
}

/// Reports an unknown focus, and adds the layers and the controls that the attributes ask for.
fn checked(host: &Host, mut opening: Opening, options: &Options) -> Opening {
    if let Some(Err(error)) = options.focus.as_ref().map(|name| opening.check_focus(name)) {
        host.problem(&error, false);
    }
    opening.layers.clone_from(&options.layers);
    opening.has_reset &= !options.locks("reset");
    opening.locked = settings::locked(&opening.lesson, options);
    opening.adjustable = settings::adjustable(&opening, options);
    opening
}

/// Re-renders the component when the model's lesson handle or options change. Returns a key for the handle.
#[hook]
pub fn use_model(model: &Model) -> u32 {
    let update = use_force_update();
    use_effect_with(model.clone(), move |model| {
        // The model may have changed between the render and this effect.
        update.force_update();
        model.0.on_change.replace(Callback::from(move |()| update.force_update()));
    });
    model.0.generation.get()
}
