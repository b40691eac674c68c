//! The config editor: whose configs, a search, the rows, and one button that applies all edits.

use std::rc::Rc;

use playground::Entity;
use playground::configs::{self, Edit, Owner, Row, Sheet, When};
use ui::controls::{Choice, Segments, Select, unique_name};
use ui::session::{Rate, Session, use_selector};
use ui::unsaved::use_unload_warning;
use yew::{
    AttrValue, Html, MouseEvent, Properties, SubmitEvent, classes, component, html, use_effect_with, use_node_ref,
};

use super::OnChange;
use super::input::{FAILED_INPUT, Input, error_text, focus, keep_keys, search_field};
use super::store::{Store, use_store};

#[derive(Clone, Debug, PartialEq, Properties)]
pub struct ConfigEditorProps {
    /// Its first side is read.
    pub session: Session,
    /// Whose configs are shown first.
    pub entity: Option<Entity>,
    /// Applies the edits.
    pub on_change: OnChange,
}

/// It reads the run when it opens and after each choice, so playback never disturbs typing.
struct Editor {
    id: String,
    session: Session,
    owners: Vec<Owner>,
    /// An index into `owners`.
    chosen: usize,
    /// For each owner, the edits that have not been applied.
    edits: Vec<Vec<Edit>>,
    when: When,
    sheet: Result<Sheet, String>,
    /// Rows for names that the user has added.
    added: Vec<Row>,
    search: String,
    shows_all: bool,
    /// A config's name and why its edit was refused.
    error: Option<(String, String)>,
    is_applied: bool,
    /// A counter of focus requests, and the selector of the element to focus.
    focus: (u32, String),
}

impl Editor {
    fn new(session: &Session, entity: Option<&Entity>) -> Editor {
        let owners = Owner::all(&session.snapshot(0));
        let mut editor = Editor {
            id: unique_name(),
            session: session.clone(),
            chosen: entity.and_then(|entity| owners.iter().position(|owner| owner.is(entity))).unwrap_or(0),
            edits: vec![Vec::new(); owners.len()],
            owners,
            when: When::Now,
            sheet: Err(String::new()),
            added: Vec::new(),
            search: String::new(),
            shows_all: false,
            error: None,
            is_applied: false,
            focus: (0, String::new()),
        };
        editor.load();
        editor
    }

    fn read_sheet(&mut self) {
        let sheet = self.session.read(|player| Sheet::new(player.timeline(0), &self.owners[self.chosen], self.when));
        self.sheet = sheet.map_err(|error| error_text(&error));
        self.added.clear();
        for edit in self.edits[self.chosen].clone() {
            self.add(&edit.name);
        }
    }

    fn load(&mut self) {
        (self.error, self.is_applied) = (None, false);
        self.read_sheet();
    }

    fn rows(&self) -> impl Iterator<Item = &Row> {
        self.added.iter().chain(self.sheet.iter().flat_map(|sheet| &sheet.rows))
    }

    fn add(&mut self, name: &str) {
        let is_listed = self.rows().any(|row| row.name == name);
        if let (Ok(sheet), false) = (&self.sheet, is_listed) {
            self.added.insert(0, sheet.unlisted(name));
        }
    }

    fn edit_of(&self, name: &str) -> Option<&Edit> {
        self.edits[self.chosen].iter().find(|edit| edit.name == name)
    }

    fn edit(&mut self, name: &str, value: String) {
        let own = self.rows().find(|row| row.name == name).and_then(|row| row.own.clone());
        let edits = &mut self.edits[self.chosen];
        edits.retain(|edit| edit.name != name);
        if value != own.unwrap_or_default() {
            edits.push(Edit { name: name.to_string(), value });
        }
        (self.error, self.is_applied) = (None, false);
    }

    fn apply(&mut self, on_change: &OnChange) {
        let (owner, edits) = (&self.owners[self.chosen], &self.edits[self.chosen]);
        if edits.is_empty() {
            return;
        }
        let change = self.session.read(|player| configs::change(player.timeline(0), owner, self.when, edits));
        match change.and_then(|change| on_change.emit(change)) {
            Ok(()) => {
                self.edits[self.chosen].clear();
                self.load();
                self.is_applied = true;
            }
            Err(error) => {
                self.error = configs::blamed(&error, edits).map(|edit| (edit.name.clone(), error_text(&error)));
                self.move_focus(FAILED_INPUT);
            }
        }
    }

    fn move_focus(&mut self, selector: &str) {
        self.focus = (self.focus.0 + 1, selector.to_string());
    }

    /// An edited row stays in view, so that nothing is applied unseen.
    fn is_shown(&self, row: &Row) -> bool {
        let is_offered = self.shows_all || !self.search.trim().is_empty() || !row.is_inert || row.own.is_some();
        is_offered && row.matches(&self.search) || self.edit_of(&row.name).is_some()
    }
}

/// The content of the "Settings" dialog.
#[component]
pub fn ConfigEditor(props: &ConfigEditorProps) -> Html {
    let store = use_store(|| Editor::new(&props.session, props.entity.as_ref()));
    let root = use_node_ref();
    use_effect_with((root.clone(), store.get().focus.clone()), |(root, (_, selector))| focus(root, &[selector]));
    // A new initial state takes effect only once the run has been replayed.
    let scenario = use_selector(&props.session, Rate::Table, |session| session.scenario(0));
    let refresh = store.handler(|editor, ()| editor.read_sheet());
    use_effect_with(scenario, move |_| refresh.emit(()));
    let on_change = props.on_change.clone();
    let onsubmit = store.handler(move |editor, event: SubmitEvent| {
        event.prevent_default();
        editor.apply(&on_change);
    });
    let discard = store.handler(|editor, _: MouseEvent| {
        editor.edits[editor.chosen].clear();
        editor.load();
        editor.move_focus("[type=search]");
    });
    let editor = store.get();
    use_unload_warning(editor.edits.iter().any(|edits| !edits.is_empty()));
    let count = editor.edits[editor.chosen].len();
    let status = match count {
        0 if editor.is_applied => "Applied.".to_string(),
        0 => String::new(),
        1 => "1 change to apply".to_string(),
        _ => format!("{count} changes to apply"),
    };
    html! {
        <div class="editor config-editor" ref={root} onkeydown={keep_keys}>
            { header(&store) }
            <form {onsubmit}>
                { list(&store) }
                <div class="editor-actions">
                    <button type="submit" class={classes!("button", (count > 0).then_some("primary"))}
                        aria-disabled={(count == 0).then_some("true")}>{ "Apply" }</button>
                    if count > 0 { <button type="button" class="button quiet" onclick={discard}>{ "Discard" }</button> }
                    <span role="status">{ status }</span>
                </div>
            </form>
        </div>
    }
}

fn header(store: &Store<Editor>) -> Html {
    let editor = store.get();
    let owners = editor.owners.iter().enumerate();
    let owners: Rc<[Choice]> = owners.map(|(index, owner)| Choice::new(index.to_string(), owner.to_string())).collect();
    let choose = store.handler(|editor, index: AttrValue| {
        editor.chosen = index.parse().unwrap_or(editor.chosen);
        editor.load();
    });
    let times: Rc<[Choice]> = Rc::new([Choice::new("now", "Now"), Choice::new("start", "From the start")]);
    let set_when = store.handler(|editor, when: AttrValue| {
        editor.when = if when == "now" { When::Now } else { When::FromStart };
        editor.load();
    });
    html! {
        <div class="editor-head">
            <Select legend="Configs of" choices={owners} selected={editor.chosen.to_string()} onselect={choose} />
            <Segments legend="Takes effect" choices={times} onselect={set_when}
                selected={if editor.when == When::Now { "now" } else { "start" }} />
            <p class="editor-note">{ editor.owners[editor.chosen].effect(editor.when) }</p>
            { search_field("Search configs", &editor.search, &store.handler(|editor, text| editor.search = text)) }
        </div>
    }
}

fn list(store: &Store<Editor>) -> Html {
    let editor = store.get();
    if let Err(reason) = &editor.sheet {
        return html! { <p class="field-error" role="alert">{ reason }</p> };
    }
    let shown: Vec<(usize, &Row)> = editor.rows().enumerate().filter(|(_, row)| editor.is_shown(row)).collect();
    let hidden = editor.rows().count() - shown.len();
    let name = editor.search.trim();
    let is_new = !name.is_empty() && !name.contains(char::is_whitespace) && editor.rows().all(|row| row.name != name);
    let add = store.handler(|editor, _: MouseEvent| {
        let name = editor.search.trim().to_string();
        editor.add(&name);
        editor.move_focus("li input");
    });
    let show_all = store.handler(|editor, _: MouseEvent| editor.shows_all = !editor.shows_all);
    let more = match editor.shows_all {
        true => "Hide the configs that are not simulated".to_string(),
        false => format!("Show {hidden} configs that are not simulated"),
    };
    html! {
        <div class="editor-list">
            if shown.is_empty() { <p class="editor-note" role="status">{ "No config matches this search." }</p> }
            <ul>{ for shown.iter().map(|(index, row)| row_html(store, *index, row)) }</ul>
            if is_new {
                <button type="button" class="button" onclick={add}>{ format!("Add a config named \"{name}\"") }</button>
            } else if name.is_empty() && (hidden > 0 || editor.shows_all) {
                <button type="button" class="button" onclick={show_all}>{ more }</button>
            }
        </div>
    }
}

fn row_html(store: &Store<Editor>, index: usize, row: &Row) -> Html {
    let editor = store.get();
    let edit = editor.edit_of(&row.name);
    let value = edit.map(|edit| edit.value.as_str()).or(row.own.as_deref()).unwrap_or_default();
    let mut choices: Vec<Choice> = row.choices.iter().map(|word| Choice::new(word.clone(), word.clone())).collect();
    if !choices.is_empty() {
        choices.insert(0, Choice::new("", format!("{} (not set)", row.fallback)));
        if choices.iter().all(|choice| choice.value != value) {
            choices.push(Choice::new(value.to_string(), value.to_string()));
        }
    }
    let name = row.name.clone();
    let oninput = store.handler(move |editor, text| editor.edit(&name, text));
    let name = row.name.clone();
    let reset = store.handler(move |editor, _: MouseEvent| {
        editor.edit(&name, String::new());
        editor.move_focus(&format!("[data-row='{index}'] :is(input, select)"));
    });
    let input = Input {
        id: format!("{}-{index}", editor.id),
        label: &row.name,
        value,
        placeholder: &row.fallback,
        choices,
        suggestions: row.suggestions,
        hint: row.summary,
        error: editor.error.as_ref().filter(|(name, _)| *name == row.name).map(|(_, text)| text.as_str()),
        oninput,
        ..Input::default()
    };
    let class = classes!(row.own.is_some().then_some("is-set"), edit.is_some().then_some("is-edited"));
    html! {
        <li key={row.name.clone()} {class} data-row={index.to_string()}>
            { input.html() }
            if let Some(warning) = &row.warning { <p class="editor-warning">{ warning }</p> }
            <p class="editor-note editor-origin">
                <span>{ &row.origin }</span>
                if row.is_read_only { <span class="editor-tag">{ "Read-only: needs \"From the start\"" }</span> }
                if row.is_inert { <span class="editor-tag">{ "Not simulated" }</span> }
                if !value.is_empty() {
                    <button type="button" aria-label={format!("Reset {}", row.name)} onclick={reset}>{ "Reset" }</button>
                }
            </p>
        </li>
    }
}
