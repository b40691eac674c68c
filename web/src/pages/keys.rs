//! The key lab page, which compares the user's keys across clients and partition counts without a simulation.

mod agreement;
mod charsets;
mod diagnosis;
mod figure;
mod filters;
mod findings;
mod format;
mod identify;
mod input;
mod job;
mod lab;
mod load;
mod moves;
mod plan;
mod preview;
mod progress;
mod share;
mod stored;
mod table;

use presentation::key_lab::sentence;
use ui::controls::{Choice, Segments};
use ui::router::{AddressBar, Location, Route, Watch};
use units::grouped;
use yew::{Callback, Html, Properties, component, html, use_force_update, use_memo, use_node_ref, use_state_eq};

use self::agreement::Agreement;
use self::charsets::{EncodingChooser, chosen_encoding};
use self::figure::KeyFigure;
use self::filters::filters;
use self::findings::findings;
use self::format::format_options;
use self::identify::Identify;
use self::input::InputPanel;
use self::lab::{Lab, Outcome, Phase, Shared, Source, View, sample};
use self::load::LoadChart;
use self::moves::moves;
use self::plan::PlanPanel;
use self::preview::{InputReport, input_summary};
use self::progress::progress;
use self::share::SharePanel;
use self::stored::{OnReload, use_stored_lab};
use self::table::KeyTable;

/// The lab of an open page. It follows the address, and its jobs end when it is dropped.
struct OpenLab {
    lab: Lab,
    _watch: Watch,
}

impl OpenLab {
    fn new(changed: Callback<()>) -> Self {
        let lab = Lab::new();
        let is_restored = stored::restore(&lab);
        if !open_address(&lab) && !is_restored {
            lab.put_text(&sample());
        }
        lab.listen(changed.clone());
        let watch = Watch::new({
            let lab = lab.clone();
            move |location: Location| {
                if location.route == Route::Keys {
                    open_address(&lab);
                    changed.emit(());
                }
            }
        });
        Self { lab, _watch: watch }
    }
}

impl Drop for OpenLab {
    fn drop(&mut self) {
        self.lab.close();
    }
}

#[component]
pub fn KeysPage() -> Html {
    let redraw = use_force_update();
    // Not in an effect, where the sample could replace what was typed after the first render.
    let lab = use_memo((), |()| OpenLab::new(Callback::from(move |()| redraw.force_update()))).lab.clone();
    let on_reload = use_stored_lab(lab.clone());
    let report = use_node_ref();
    let is_identifying = is_identifying();
    // The link between the two screens disappears with its screen, and must not take the focus with it.
    let was_identifying = yew::use_mut_ref(|| is_identifying);
    yew::use_effect_with(is_identifying, move |is_identifying| {
        if was_identifying.replace(*is_identifying) != *is_identifying {
            super::shell::focus_content();
            if let Some(window) = web_sys::window() {
                window.scroll_to_with_x_and_y(0.0, 0.0);
            }
        }
    });
    html! {
        <>
            if !is_identifying { { comparison(lab.clone(), report, on_reload) } }
            <Identify {lab} is_shown={is_identifying} />
        </>
    }
}

fn is_identifying() -> bool {
    Location::current().option("mode") == Some("identify")
}

fn comparison(lab: Lab, report: yew::NodeRef, on_reload: OnReload) -> Html {
    let view = lab.view();
    let parsed = view.outcome.as_ref().map(|outcome| outcome.parsed.clone());
    let source = lab.own_input();
    let put = Callback::from({
        let lab = lab.clone();
        move |source| lab.reopen(source)
    });
    let picture = match (&view.phase, &source) {
        (Phase::NeedsEncoding(line), Some(Source::File(file, None))) => {
            html! { <EncodingChooser file={file.clone()} line={line.clone()} put={&put} /> }
        }
        _ => figure(&view),
    };
    html! {
        <div class="lab keys">
            <div class="lab-first">
                <header class="lab-head">
                    <a class="keys-switch" href="#/keys?mode=identify">{ "Which client wrote this?" }</a>
                    <h1>{ "Key lab" }</h1>
                    <p>{ "See which partitions your keys go to. Your keys never leave this page." }</p>
                </header>
                <section class="lab-figure figure-card" aria-label="Where your keys go">{ picture }</section>
                <div class="lab-inputs">
                    <InputPanel lab={lab.clone()} text={view.text.clone()} input_name={view.input_name.clone()} />
                    { chosen_encoding(source.as_ref(), &put) }
                    { on_reload.notice() }
                    if let Some(parsed) = parsed.clone().filter(|_| !matches!(view.phase, Phase::Failed(_))) {
                        { input_summary(&parsed, &report) }
                    }
                    { progress(&lab, &view.phase, &counted(&view)) }
                    <PlanPanel lab={lab.clone()} settings={view.settings.clone()} />
                </div>
            </div>
            <section class="lab-card keys-format" aria-labelledby="keys-format-title" tabindex="-1" ref={report}>
                <h2 id="keys-format-title">{ "Input format" }</h2>
                { format_options(&lab, &view.settings.parse, parsed.as_deref()) }
                if let Some(parsed) = parsed { <InputReport lab={lab.clone()} {parsed} /> }
            </section>
            { results(&lab, &view) }
        </div>
    }
}

/// Opens the settings in the address. Returns whether it has any; without them the lab stays as it is.
fn open_address(lab: &Lab) -> bool {
    let hash = web_sys::window().and_then(|window| window.location().hash().ok()).unwrap_or_default();
    !is_identifying() && hash.split_once('?').inspect(|(_, text)| lab.open_link(text)).is_some()
}

/// The picture, or what is missing for one.
fn figure(view: &View) -> Html {
    let is_waiting = !view.text.is_empty() && view.phase == Phase::Empty || matches!(view.phase, Phase::Working(..));
    match &view.outcome {
        Some(outcome) if !outcome.parsed.keys.is_empty() => html! { <KeyFigure outcome={outcome.clone()} /> },
        Some(outcome) => html! {
            <div class="keys-empty">
                <h2>{ "No keys were found" }</h2>
                <p>{ outcome.parsed.why_empty().unwrap_or_else(|| "Every record has a null key.".to_owned()) }</p>
            </div>
        },
        None if is_waiting => Html::default(),
        None => html! {
            <div class="keys-empty">
                <h2>{ "Add your keys" }</h2>
                <p>{ "Enter one key per line, or paste CSV, JSON, a SQL result or console consumer output. You can \
                     also open an .xlsx file. An optional count column specifies how many records have each key:" }</p>
                <pre>{ "key,count\nuser-1,1200\nuser-2,35" }</pre>
            </div>
        },
    }
}

/// What a screen reader hears when a job has ended.
fn counted(view: &View) -> String {
    match (&view.outcome, &view.rows) {
        (Some(outcome), Some(rows)) => {
            let (keys, skipped) = (outcome.parsed.keys.len(), outcome.parsed.skipped.count());
            format!(
                "Read {} and skipped {}. The table shows {}.",
                units::count(keys as u64, "key"),
                units::count(skipped, "line"),
                grouped(rows.len())
            )
        }
        _ => String::new(),
    }
}

fn results(lab: &Lab, view: &View) -> Html {
    let outcome = view.outcome.as_ref().filter(|outcome| !outcome.parsed.keys.is_empty());
    let (Some(outcome), Some(rows)) = (outcome, &view.rows) else { return Html::default() };
    html! {
        <>
            <Charts outcome={outcome.clone()} lab={lab.clone()} />
            <section class="lab-card keys-list" aria-labelledby="keys-list-title">
                <h2 id="keys-list-title">{ "All keys" }</h2>
                { filters(lab, outcome, &view.filter, rows.len()) }
                <KeyTable lab={lab.clone()} outcome={outcome.clone()} rows={rows.clone()} order={view.order} />
            </section>
            <SharePanel lab={lab.clone()} rows={rows.len()} busy={matches!(view.phase, Phase::Working(..))} />
        </>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct ChartsProps {
    lab: Lab,
    outcome: Shared<Outcome>,
}

/// Whether percentages count keys or records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Measure {
    Keys,
    Records,
}

/// All charts, which share the choice between keys and records.
#[component]
fn Charts(props: &ChartsProps) -> Html {
    let by_records = use_state_eq(|| false);
    let keys = &props.outcome.parsed.keys;
    let weighted = keys.weight_total() != keys.len() as u64;
    let measure = if weighted && *by_records { Measure::Records } else { Measure::Keys };
    let choose = {
        let by_records = by_records.clone();
        Callback::from(move |value: yew::AttrValue| by_records.set(value == "records"))
    };
    let choices = [Choice::new("keys", "Keys"), Choice::new("records", "Records")];
    let selected = if measure == Measure::Records { "records" } else { "keys" };
    html! {
        <>
            <section class="lab-card keys-findings" aria-labelledby="keys-findings-title">
                <h2 id="keys-findings-title">{ "Findings" }</h2>
                { findings(&props.outcome, measure) }
                if weighted {
                    <Segments legend="Count" choices={std::rc::Rc::from(choices)} {selected} onselect={choose} />
                }
            </section>
            <div class="lab-columns">
                <Agreement outcome={props.outcome.clone()} {measure} />
                { moves(&props.outcome.report, measure) }
                <LoadChart lab={props.lab.clone()} outcome={props.outcome.clone()} {measure} />
            </div>
        </>
    }
}
