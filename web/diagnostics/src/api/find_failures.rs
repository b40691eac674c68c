//! `FailureSearch`, on which `findFailures` is built: the failure search, for scripts and for workers.

use std::cell::RefCell;

use engine::{InputError, Scenario};
use failures::{Options, Phase, Progress, Runner};
use import::file;
use serde_json::json;
use setup_check::messages::{finish, from_text, next_task, run};
use setup_check::{Answers, Check, Setup};
use ui::js_error;
use wasm_bindgen::JsValue;

/// Returns the shipped scenario that has this name.
pub type FindScenario = fn(&str) -> Result<Scenario, InputError>;

thread_local! {
    /// Scripts hold the indexes.
    static SESSIONS: RefCell<Vec<Option<Session>>> = const { RefCell::new(Vec::new()) };
    static RUNNER: RefCell<Runner> = RefCell::default();
}

/// What a script wants to search. It has checked the types.
#[derive(serde::Deserialize)]
#[serde(rename_all = "camelCase")]
struct Request {
    is_text: bool,
    runs: Option<u32>,
    seed: Option<u64>,
    remedies: bool,
    profiles: Vec<String>,
    set: Vec<(String, String)>,
    answers: Option<String>,
    init: bool,
}

struct Session {
    check: Check,
    /// The answers to which the report adds its questions, if the script asked for that.
    draft: Option<Answers>,
    /// The progress of which the script has last heard.
    told: Progress,
}

/// Calls a method of the search with this index. They share one export, because every export is in the first download.
pub fn call(method: &str, index: usize, text: &str, find_scenario: FindScenario) -> Result<String, JsValue> {
    let result = SESSIONS.with_borrow_mut(|sessions| match (method, sessions.get_mut(index)) {
        ("start", _) => start(text, find_scenario).map(|session| insert(sessions, session).to_string()),
        ("run", _) => RUNNER.with_borrow_mut(|runner| run(runner, text)),
        ("step", Some(Some(session))) => Ok(session.step()),
        ("nextTask", Some(Some(session))) => Ok(next_task(&mut session.check).unwrap_or_default()),
        ("finish", Some(Some(session))) => finish(&mut session.check, text).map(|()| session.news()),
        ("report", Some(Some(session))) => session.report(),
        ("free", Some(place)) => {
            *place = None;
            Ok(String::new())
        }
        _ => Err(InputError::new(
            "search.freed",
            "This search can no longer be used, because its memory has been freed.",
        )),
    });
    result.map_err(|error| js_error::to_js(&error))
}

/// The first line is the request, and the rest is the scenario.
fn start(text: &str, find_scenario: FindScenario) -> Result<Session, InputError> {
    let (request, scenario) = text.split_once('\n').unwrap_or_default();
    let request: Request = from_text(request, "options")?;
    let (mut setup, answers) = read(scenario, &request, find_scenario)?;
    let Request { runs, seed, remedies, set, init, .. } = request;
    setup.set_all(&set)?;
    let default = Options::default();
    let options = Options { runs: runs.unwrap_or(default.runs), seed: seed.unwrap_or(default.seed), ..default };
    let mut check = Check::new(setup, options)?;
    if remedies {
        check.search_remedies();
    }
    Ok(Session { told: check.progress(), check, draft: init.then_some(answers) })
}

/// A single word names a shipped scenario. Anything else goes to the importer.
fn read(text: &str, request: &Request, find_scenario: FindScenario) -> Result<(Setup, Answers), InputError> {
    let given = request.answers.as_deref().map(Answers::parse).transpose()?;
    if request.is_text && text.contains([' ', '\n', '=', ':']) {
        return read_files(text, given, request);
    }
    let scenario = if request.is_text { find_scenario(text)? } else { course::read_scenario(text)?.0 };
    let setup = Setup::of_scenario(scenario)?;
    match given {
        Some(answers) => Ok((setup.with_answers(&answers)?, answers)),
        None => Ok((setup, Answers::default())),
    }
}

/// Answers that are `given` replace those among the files.
fn read_files(text: &str, given: Option<Answers>, request: &Request) -> Result<(Setup, Answers), InputError> {
    let mut files = import::Files::split(&file::decode(text.as_bytes())?);
    let found = Answers::take(&mut files)?;
    let answers = given.map(|it| it.in_folder(found.as_ref().map_or("", Answers::folder))).or(found);
    let (has_answers, answers) = (answers.is_some(), answers.unwrap_or_default());
    let profiles = if request.profiles.is_empty() { answers.profiles() } else { request.profiles.clone() };
    let pasted = file::read_with(&answers.leave_out(files), &import::Options { profiles });
    let setup = match (request.init, has_answers) {
        (true, _) => Setup::drafted(pasted, &answers),
        (false, true) => Setup::answered(pasted, &answers),
        (false, false) => Setup::of_pasted(pasted),
    };
    Ok((setup?, answers))
}

fn insert(sessions: &mut Vec<Option<Session>>, session: Session) -> usize {
    let index = sessions.iter().position(Option::is_none).unwrap_or_else(|| {
        sessions.push(None);
        sessions.len() - 1
    });
    sessions[index] = Some(session);
    index
}

impl Session {
    fn report(&self) -> Result<String, InputError> {
        let mut report = setup_check::json::report(&self.check);
        if let Some(draft) = &self.draft {
            let setup_check::Report { questions, outdated, .. } = self.check.report();
            let answers = draft.with_limit_ids(&outdated)?.with_questions(self.check.setup(), &questions)?;
            report["answers"] = answers.to_text().into();
        }
        Ok(report.to_string())
    }

    /// Works until a run has ended.
    fn step(&mut self) -> String {
        while self.check.step() && !self.has_new_run() {}
        self.news()
    }

    fn has_new_run(&self) -> bool {
        let now = self.check.progress();
        (now.runs, now.remedy_runs) != (self.told.runs, self.told.remedy_runs)
    }

    /// As JSON. It has `runs` if a run has ended, and then `findings` if they may have changed.
    fn news(&mut self) -> String {
        let now = self.check.progress();
        let mut news = json!({ "isDone": now.phase == Phase::Done });
        if self.has_new_run() {
            news["runs"] = now.runs.into();
            if now.revision != self.told.revision {
                news["findings"] = setup_check::json::findings(&self.check).to_string().into();
            }
            self.told = now;
        }
        news.to_string()
    }
}
