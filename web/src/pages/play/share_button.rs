//! The playground's Share button, and the content that it passes to the Share dialog.

use course::Severity;
use embedding::draft;
use messages::Language;
use player::Player;
use playground::embed::{figure_on_screen, scenario_for_file, switches, whole_scenario};
use playground::{Workbench, can_reopen};
use ui::controls::save_file;
use ui::figure::export::picture_of;
use ui::figure::{Offered, ViewTabs};
use ui::icons::Icon;
use ui::router::{AddressBar, Location, Route};
use ui::saving::Source;
use ui::session::{Rate, use_selector};
use yew::{
    AttrValue, Callback, Html, Properties, UseStateHandle, component, html, use_effect_with, use_memo, use_mut_ref,
    use_state_eq,
};

use super::handle::{Playground, PlaygroundProps};
use crate::pages::share::{Embedded, Link, ShareDialog, Switches};

/// The maximum number of simulator events that a widget can replay without noticeably blocking the page.
const QUICK_ENTRIES_MAX: u64 = 300_000;
const EDIT_LINK: &str = "Link to edit";

/// The Share button. It pauses the simulation, so that everything in the dialog refers to the same moment.
#[component]
pub fn ShareButton(PlaygroundProps { playground }: &PlaygroundProps) -> Html {
    let is_open = use_state_eq(|| false);
    let typed_title = use_state_eq(AttrValue::default);
    // The title of one figure must not name the next example.
    let title_setter = typed_title.setter();
    let content = use_selector(playground, Rate::Table, Playground::opened_count);
    use_effect_with(content, move |_| title_setter.set(AttrValue::default()));
    let (session, opener, closer) = (playground.session(), is_open.setter(), is_open.setter());
    let onclick = move |_| {
        session.apply(Player::pause);
        opener.set(true);
    };
    html! {
        <div class="play-share">
            <button type="button" class="button primary" aria-haspopup="dialog" {onclick}>{ Icon::Share.html() }{ "Share" }</button>
            if *is_open { <RunDialog playground={playground.clone()} {typed_title} onclose={move |()| closer.set(false)} /> }
        </div>
    }
}

/// What the Share dialog offers for the playground's current content: a link, and content to embed.
#[derive(Clone)]
struct Published {
    link: Option<Link>,
    embedded: Embedded,
    notice: Option<String>,
    /// Whether to share the script as it is written. Otherwise, the run is shared with its current view and time.
    is_as_written: bool,
}

impl Published {
    fn of(playground: &Playground) -> Published {
        let script = playground.read(|bench, _| bench.script().clone());
        let parsed = figure::parse_with_configs(&draft::without_secrets(&script.text));
        let is_as_written = match &parsed {
            _ if script.base.is_some() => false,
            Ok(figure) if figure.sketch().is_some() || figure.is_exercise() => true,
            // If the script works in the playground but exceeds the limits for a figure, share the run instead of the
            // script.
            _ => Location::current().route == Route::Embed && (parsed.is_ok() || playground.read(has_error)),
        };
        let mut published = if is_as_written {
            Published::of_text(&script.text, parsed.is_ok())
        } else {
            Published::of_run(playground)
        };
        if draft::without_secrets(&script.text) != script.text {
            published.notice.get_or_insert_default().push_str(" Values that may be secret were left out.");
        }
        published
    }

    fn of_text(text: &str, is_valid: bool) -> Published {
        let opens = "It opens the editor, with the script and the answers.";
        Published {
            link: Some(Link { fragment: draft::link(text).to_string(), title: EDIT_LINK, opens }),
            embedded: if is_valid { Embedded::Figure(draft::without_secrets(text)) } else { Embedded::Nothing },
            notice: (!is_valid).then(|| "Fix the error in the script before you share the figure.".to_owned()),
            is_as_written: true,
        }
    }

    fn of_run(playground: &Playground) -> Published {
        let link = Some(playground.link()).filter(|link| can_reopen(link));
        let too_large = || "This run is too large for a link. Save it as a file.".to_owned();
        let (embedded, notice) = match (playground.read(figure_on_screen), &link) {
            (Ok(text), _) => (Embedded::Figure(draft::without_secrets(&text)), link.is_none().then(too_large)),
            (Err(reason), Some(link)) => (
                Embedded::widget(vec![("link", link.clone()), ("steps", "none".to_owned())]),
                Some(format!("{reason} The widget replays a link instead.")),
            ),
            (Err(_), None) => (Embedded::Nothing, Some(too_large())),
        };
        let opens = "It opens the playground at this moment of the run.";
        let link =
            link.map(|link| Link { fragment: Location::new(Route::Shared(link)).to_string(), title: EDIT_LINK, opens });
        Published { link, embedded, notice, is_as_written: false }
    }
}

fn has_error(bench: &Workbench, _: &Player) -> bool {
    bench.problems().iter().any(|problem| problem.severity == Severity::Error)
}

#[derive(PartialEq, Properties)]
struct RunDialogProps {
    playground: Playground,
    typed_title: UseStateHandle<AttrValue>,
    onclose: Callback<()>,
}

#[component]
fn RunDialog(RunDialogProps { playground, typed_title, onclose }: &RunDialogProps) -> Html {
    let state = use_selector(playground, Rate::Frame, |playground| {
        playground.read(|bench, player| {
            (bench.is_busy(), player.timeline(0).moment(), player.view(), bench.script().text.clone())
        })
    });
    let (is_busy, moment, ..) = state;
    // While the figure is being recompiled after an edit, keep showing the dialog's previous content.
    let latest = use_mut_ref(|| None::<Published>);
    let published = use_memo(state, |_| {
        let kept = latest.take().filter(|kept| is_busy && !kept.is_as_written);
        latest.borrow_mut().insert(kept.unwrap_or_else(|| Published::of(playground))).clone()
    });
    let Published { link, embedded, notice, is_as_written } = Published::clone(&published);
    let figure = if let Embedded::Figure(text) = &embedded { Some(text.clone()) } else { None };
    let is_slow = matches!(embedded, Embedded::Widget(_)) && moment.sequence > QUICK_ENTRIES_MAX;
    let (name, image) = match is_as_written {
        true => (
            "figure".to_owned(),
            figure.clone().map(|text| {
                Callback::from(move |_| Source::Figure {
                    text: text.clone(),
                    choices: Vec::new(),
                    at: None,
                    text_size: None,
                    language: Language::ENGLISH,
                })
            }),
        ),
        false => (super::files::stem(playground), Some(picture_of(playground.session()))),
    };
    let switches = html! { if figure.is_some() { { switch_list(playground) } } };
    let view = html! {
        if !is_as_written {
            <div class="share-view"><span aria-hidden="true">{ "View" }</span><ViewTabs session={playground.session()} offered={Offered::All} compact=true /></div>
        }
    };
    let files = files(playground, &name);
    let is_busy = is_busy && !is_as_written;
    html! { <ShareDialog {embedded} typed_title={typed_title.clone()} {name} {link} {image} {notice} {switches} {view} {files} {is_busy} {is_slow} onclose={onclose.clone()} /> }
}

fn switch_list(playground: &Playground) -> Html {
    let (source, edited) = (playground.clone(), playground.clone());
    let read = Callback::from(move |()| {
        let (text, run) = source.read(|bench, player| (bench.script().text.clone(), whole_scenario(player)));
        let offers = switches::offers(&text, &run);
        (text, offers)
    });
    html! { <Switches {read} onedit={move |text: String| edited.update(|bench, player| bench.edit(player, text))} /> }
}

fn files(playground: &Playground, name: &str) -> Html {
    type Write = fn(&Workbench, &Player) -> (&'static str, String);
    let button = |label: &'static str, words: &'static str, write: Write| {
        let (playground, name) = (playground.clone(), name.to_owned());
        let onclick = move |_| {
            let (extension, text) = playground.read(write);
            save_file(&format!("{name}.{extension}"), "application/octet-stream", &text);
        };
        html! { <button type="button" class="text-link" aria-label={label} {onclick}>{ words }</button> }
    };
    let script = button("Save the script", "script", |bench, _| bench.script().to_file());
    let toml =
        button("Save as TOML", "TOML", |_, player| ("toml", course::scenario_to_toml(&scenario_for_file(player))));
    let json =
        button("Save as JSON", "JSON", |_, player| ("json", course::scenario_to_json(&scenario_for_file(player))));
    let is_sketch = playground.read(|bench, _| bench.script().is_sketch());
    html! {
        <p class="share-files">
            { "To keep your work, save the " }{ script }
            if !is_sketch { { ", or the scenario as " }{ toml }{ " or " }{ json } }
            { "." }
        </p>
    }
}
