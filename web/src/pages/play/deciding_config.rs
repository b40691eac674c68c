//! The menu in the "Why?" panel that changes the deciding config and replays the run.

use std::rc::Rc;

use playground::configs::{Edit, Owner, deciding};
use presentation::why::DecidingConfig;
use ui::controls::{Choice, Select, TextField};
use ui::figure::why::ConfigEditor;
use yew::{AttrValue, Callback, Html, Properties, component, html, use_state, use_state_eq};

use super::editor::error_text;
use super::handle::Playground;

/// The value of the menu's entry that opens a text field. No config has such a value.
const OTHER: &str = "\u{2026}";

/// What a config's menu was made for, and its owner and values. The panel renders ten times a second while playing.
type Menu = (DecidingConfig, Option<(Owner, Rc<[Choice]>)>);

pub fn editor(playground: &Playground) -> ConfigEditor {
    let playground = playground.clone();
    let latest = std::cell::RefCell::new(None::<Menu>);
    Callback::from(move |config: DecidingConfig| {
        let mut latest = latest.borrow_mut();
        latest.take_if(|(known, menu)| *known != config || menu.is_none());
        let (_, menu) = latest.get_or_insert_with(|| (config.clone(), menu_for(&playground, &config)));
        let (owner, choices) = menu.clone()?;
        Some(
            html! { <ConfigMenu key={config.name} playground={playground.clone()} config={config.clone()} {owner} {choices} /> },
        )
    })
}

fn menu_for(playground: &Playground, config: &DecidingConfig) -> Option<(Owner, Rc<[Choice]>)> {
    playground.read(|_, player| {
        let run = player.timeline(0);
        let owner = deciding::owner_of(run, config.owner.as_ref())?;
        let values = deciding::values(run, &owner, config.name, config.value.as_deref().unwrap_or_default())?;
        let choice = |value: String| {
            let label = if value.is_empty() { "Not set".to_owned() } else { config.label(&value) };
            Choice::new(value, label)
        };
        Some((owner, values.into_iter().map(choice).chain([Choice::new(OTHER, "Other")]).collect()))
    })
}

#[derive(Clone, PartialEq, Properties)]
struct ConfigMenuProps {
    playground: Playground,
    config: DecidingConfig,
    owner: Owner,
    choices: Rc<[Choice]>,
}

#[component]
fn ConfigMenu(props: &ConfigMenuProps) -> Html {
    let is_typing = use_state_eq(|| false);
    // A refused choice is reset by a render, even if the reason is the same as before.
    let problem = use_state(|| None::<String>);
    let accept = {
        let (ConfigMenuProps { playground, config, owner, .. }, is_typing) = (props.clone(), is_typing.setter());
        Callback::from(move |value: AttrValue| {
            let edit = Edit { name: config.name.to_owned(), value: value.to_string() };
            playground
                .update(|bench, player| bench.reconfigure(player, &owner, &edit))
                .map_err(|it| error_text(&it))?;
            is_typing.set(false);
            Ok(())
        })
    };
    let onselect = {
        let (accept, is_typing, problem) = (accept.clone(), is_typing.setter(), problem.setter());
        Callback::from(move |value: AttrValue| {
            is_typing.set(value == OTHER);
            problem.set(if value == OTHER { None } else { accept.emit(value).err() });
        })
    };
    let value = props.config.value.clone().unwrap_or_default();
    let selected = if *is_typing { OTHER.to_owned() } else { value.clone() };
    html! {
        <>
            <Select legend={props.config.name} quiet=true choices={Rc::clone(&props.choices)} {selected} {onselect} />
            if *is_typing { <TextField label="New value" {value} {accept} /> }
            if let Some(problem) = &*problem { <p class="field-error" role="alert">{ problem }</p> }
        </>
    }
}
