//! Data flow analysis for one file. Every branch and loop is visited once, and the file's own functions are inlined.

mod builtins;
mod calls;
mod expressions;
mod recorder;
mod scopes;
mod statements;

use std::collections::BTreeMap;

use crate::effects::Effects;
use crate::graph::{Graph, Id};
use crate::language::Language;
use crate::limits::TooComplex;
use crate::parser::Program;
use crate::tree::Function;
use recorder::Recorder;
use scopes::{Level, Scopes, Unstable};

/// The name under which a class keeps its constructors.
const CONSTRUCTOR: &str = "constructor";

struct Flow<'a> {
    language: Language,
    /// The effects of other files on this file.
    effects: &'a Effects,
    recorder: Recorder,
    scopes: Scopes<'a>,
    frame: Frame,
    closures: Vec<Closure<'a>>,
    /// The names that the file does not declare.
    names: BTreeMap<&'a str, Id>,
    /// The scopes that contain Go methods, keyed by receiver type.
    receivers: BTreeMap<&'a str, usize>,
    /// The fields that were read, each as the object, the field name and the value.
    fields_read: Vec<(Id, String, Id)>,
    depth: usize,
}

/// The state of the function that is being analyzed.
#[derive(Default)]
struct Frame {
    scope: usize,
    /// The receiver of Kotlin's `apply`.
    subject: Option<Id>,
    /// Whether the current call's result is used. Such a call is assumed not to change `subject`.
    is_in_value: bool,
    results: Vec<Id>,
    /// The condition under which the current constructor runs. If an instance exists, this condition was true.
    constructed_under: Option<usize>,
}

struct Closure<'a> {
    function: &'a Function<'a>,
    scope: usize,
    is_constructor: bool,
    runs: usize,
    is_running: bool,
}

pub(crate) fn follow<'a>(
    program: &'a Program<'a>,
    language: Language,
    effects: &'a Effects,
) -> Result<Graph, TooComplex> {
    let mut flow = Flow::run(program, language, effects, effects.changed().map(|name| (0, name)).collect());
    // Run again, because a variable may have been read before the analysis found that its value is unpredictable.
    if !flow.scopes.unstable.is_empty() && !flow.recorder.is_exhausted() {
        flow = Flow::run(program, language, effects, flow.scopes.unstable);
    }
    flow.forget_shared_fields();
    if flow.recorder.is_exhausted() { Err(TooComplex) } else { Ok(flow.recorder.graph) }
}

impl<'a> Flow<'a> {
    fn run(program: &'a Program<'a>, language: Language, effects: &'a Effects, unstable: Unstable<'a>) -> Self {
        let sees_fields = matches!(language, Language::Java | Language::Kotlin | Language::CSharp);
        let mut scopes = Scopes { all: Vec::new(), unstable, sees_fields };
        scopes.add(None, Level::Function, 0);
        let (recorder, frame, closures, names, receivers, fields_read) = Default::default();
        let mut flow =
            Flow { language, effects, recorder, scopes, frame, closures, names, receivers, fields_read, depth: 0 };
        flow.statements(&program.statements);
        let mut done = 0;
        while done < flow.closures.len() {
            let mut pending = Vec::from_iter(done..flow.closures.len());
            done = flow.closures.len();
            pending.sort_by_key(|closure| flow.rank(*closure, program));
            for closure in pending {
                if flow.closures[closure].runs == 0 {
                    flow.enter_from_outside(closure);
                }
            }
        }
        flow
    }

    /// Whether the function is an initializer that always runs first, such as a class's only constructor or Go's
    /// `init`.
    fn always_runs(&self, closure: usize) -> bool {
        let Closure { function, scope, .. } = self.closures[closure];
        let is_sole_constructor =
            self.scopes.all[scope].functions.get(CONSTRUCTOR).is_some_and(|all| *all == [closure]);
        (is_sole_constructor && self.scopes.sees_fields)
            || (self.language == Language::Go && function.name == "init" && function.receiver.is_none())
            || function.annotations.iter().any(|annotation| annotation.name == "PostConstruct")
    }

    /// Returns the sort key for analyzing functions: constructors before methods, and callers before callees.
    fn rank(&self, closure: usize, program: &Program) -> usize {
        let Closure { function, scope, is_constructor, .. } = self.closures[closure];
        match function.name {
            "init" if self.language == Language::Go => 0,
            _ if is_constructor || self.always_runs(closure) => 2,
            "main" | "Main" => 1,
            "" => 4,
            name if program.called.contains(name) => 5,
            _ if self.scopes.is_class(scope) => 3,
            _ => 1,
        }
    }
}
