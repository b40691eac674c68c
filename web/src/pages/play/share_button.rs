//! The playground's Share button, and the content that it passes to the Share dialog.

use std::rc::Rc;

use course::{Diagnostic, Severity};
use embedding::draft;
use player::Player;
use playground::embed::{figure_on_screen, scenario_for_file, switches, whole_scenario};
use playground::{Workbench, can_reopen};
use ui::controls::save_file;
use ui::figure::export::picture_of;
use ui::figure::{Offered, ViewTabs};
use ui::icons::Icon;
use ui::router::{AddressBar, Location, Route};
use ui::session::{Rate, use_selector};
use yew::{
    AttrValue, Callback, Html, Properties, UseStateHandle, component, html, use_effect_with, use_memo, use_mut_ref,
    use_state_eq,
};

use super::handle::Playground;
use super::preview::WIDGET_ID;
use crate::element::content::Content;
use crate::element::handle::content_of;
use crate::pages::share::{Embedded, Link, ShareDialog, Switches};

/// The maximum number of simulator events that a widget can replay without noticeably blocking the page.
const QUICK_ENTRIES_MAX: u64 = 300_000;
const EDIT_LINK: &str = "Link to edit";

#[derive(PartialEq, Properties)]
pub struct ShareButtonProps {
    pub playground: Playground,
    /// While the page shows the preview instead of the run, whether the preview has the current text.
    pub preview: Option<bool>,
}

/// The Share button. It pauses the simulation, so that everything in the dialog refers to the same moment.
#[component]
pub fn ShareButton(ShareButtonProps { playground, preview }: &ShareButtonProps) -> Html {
    let is_open = use_state_eq(|| false);
    let typed_title = use_state_eq(AttrValue::default);
    // The title of one figure must not name the next example.
    let title_setter = typed_title.setter();
    let content = use_selector(playground, Rate::Table, Playground::opened_count);
    use_effect_with(content, move |_| title_setter.set(AttrValue::default()));
    let (session, opener, closer) = (playground.session(), is_open.setter(), is_open.setter());
    let onclick = move |_| {
        session.apply(Player::pause);
        previewed().and_then(|content| content.simulation()).iter().for_each(|simulation| simulation.pause());
        opener.set(true);
    };
    html! {
        <div class="play-share">
            <button type="button" class="button primary" aria-haspopup="dialog" {onclick}>{ Icon::Share.html() }{ "Share" }</button>
            if *is_open { <RunDialog playground={playground.clone()} preview={*preview} {typed_title} onclose={move |()| closer.set(false)} /> }
        </div>
    }
}

/// Returns what the page's preview shows, if it has one.
fn previewed() -> Option<Rc<dyn Content>> {
    content_of(&web_sys::window()?.document()?.get_element_by_id(WIDGET_ID)?)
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
        let error = playground.read(first_error);
        let is_as_written = match &parsed {
            _ if script.base.is_some() => false,
            Ok(figure) if figure.sketch().is_some() || figure.is_exercise() => true,
            // If the script works in the playground but exceeds the limits for a figure, share the run instead of the
            // script.
            _ => Location::current().route == Route::Embed && (parsed.is_ok() || error.is_some()),
        };
        let mut published =
            if is_as_written { Published::of_text(&script.text) } else { Published::of_run(playground) };

        // The run on screen may be that of an earlier text, which the author does not mean to share.
        let error = if is_as_written { parsed.err().and_then(|errors| errors.into_iter().next()) } else { error };
        if let Some(error) = error {
            published = Published { embedded: Embedded::Invalid(error), notice: None, ..published };
        }
        if draft::without_secrets(&script.text) != script.text {
            published.notice.get_or_insert_default().push_str(" Values that may be secret were left out.");
        }
        published
    }

    fn of_text(text: &str) -> Published {
        let opens = "It opens the script, with its comments and answers.";
        Published {
            link: Some(Link { fragment: draft::link(text).to_string(), title: EDIT_LINK, opens }),
            embedded: Embedded::Figure(draft::without_secrets(text)),
            notice: None,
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

fn first_error(bench: &Workbench, _: &Player) -> Option<Diagnostic> {
    bench.problems().iter().find(|problem| problem.severity == Severity::Error).cloned()
}

#[derive(PartialEq, Properties)]
struct RunDialogProps {
    playground: Playground,
    preview: Option<bool>,
    typed_title: UseStateHandle<AttrValue>,
    onclose: Callback<()>,
}

#[component]
fn RunDialog(RunDialogProps { playground, preview, typed_title, onclose }: &RunDialogProps) -> Html {
    let state = use_selector(playground, Rate::Frame, |playground| {
        playground.read(|bench, player| {
            (bench.is_busy(), player.timeline(0).moment(), player.view(), bench.script().text.clone())
        })
    });
    let (is_busy, moment, view, _) = state;
    let first_view = *use_memo((), |()| view);
    // While the figure is being recompiled after an edit, keep showing the dialog's previous content.
    let latest = use_mut_ref(|| None::<Published>);
    let published = use_memo(state, |_| {
        let kept = latest.take().filter(|kept| is_busy && !kept.is_as_written);
        latest.borrow_mut().insert(kept.unwrap_or_else(|| Published::of(playground))).clone()
    });
    let Published { link, embedded, notice, is_as_written } = Published::clone(&published);
    let is_figure = matches!(embedded, Embedded::Figure(_));
    let is_slow = matches!(embedded, Embedded::Widget(_)) && moment.sequence > QUICK_ENTRIES_MAX;
    let name = if is_as_written { "figure".to_owned() } else { super::files::stem(playground) };

    // The picture is the one on the page, as long as that shows what is shared.
    let (session, preview) = (playground.session(), *preview);
    let is_sketch = playground.read(|bench, _| bench.script().is_sketch());
    let image = Callback::from(move |()| match preview {
        Some(is_current) if view == first_view => previewed().filter(|_| is_current)?.picture(),
        _ => (!is_sketch).then(|| picture_of(&session)),
    });
    let image = (is_figure || !is_as_written).then_some(image);
    let switches = html! { if is_figure { { switch_list(playground) } } };
    let view = html! {
        if !is_as_written {
            <div class="share-view"><span aria-hidden="true">{ "View" }</span><ViewTabs session={playground.session()} offered={Offered::All} /></div>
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
