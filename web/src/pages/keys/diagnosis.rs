//! The answer to "Which client wrote this?": the key map, the fix and the libraries.

use keylab::{ConfigLine, Diagnosis, Writer};
use picture::{Action, ItemId, Size, ViewChange};
use ui::controls::copy;
use ui::figure::SavableFigure;
use units::{count, grouped};
use yew::{Html, Properties, component, html, use_callback, use_state};

use super::lab::Shared;

/// Notes and skipped lines that are listed.
const NOTES_MAX: usize = 20;

#[derive(Clone, PartialEq, Properties)]
pub struct DiagnosisProps {
    pub diagnosis: Shared<Diagnosis>,
}

#[component]
pub fn DiagnosisFigure(props: &DiagnosisProps) -> Html {
    let key = use_state(|| None::<String>);
    let on_action = use_callback(key.setter(), |action: Action, key| {
        if let Action::View(ViewChange::Select(id)) = action {
            key.set(ItemId::key_in(&id).map(str::to_owned));
        }
        Ok(())
    });
    let selected = key.as_ref().map(|key| ItemId::key(key).to_string());
    let draw = use_callback((props.diagnosis.clone(), (*key).clone()), |size: Size, (diagnosis, key)| {
        diagnosis.draw(size, key.clone())
    });
    html! {
        <>
            <div class="lab-bar"><h2>{ "Your records on the key map" }</h2></div>
            <SavableFigure {draw} {on_action} {selected} label="Your records in their partitions" name="writers" />
        </>
    }
}

/// What to do next, with the likeliest config line.
#[component]
pub fn Fix(props: &DiagnosisProps) -> Html {
    let copied = use_state(|| None::<(String, bool)>);
    let Diagnosis { remedies, verdict, .. } = &*props.diagnosis;
    if remedies.is_empty() {
        return html! { <p class="keys-summary">{ verdict.explanation() }</p> };
    }
    let line = |line: &ConfigLine| {
        let said = copied.as_ref().filter(|(text, _)| *text == line.text);
        let said = said.map_or("", |(_, is_copied)| if *is_copied { "Copied." } else { "Select the line to copy it." });
        let (text, setter) = (line.text.clone(), copied.setter());
        let onclick = move |_| {
            let (line, setter) = (text.clone(), setter.clone());
            copy(&text, move |is_copied| setter.set(Some((line, is_copied))));
        };
        html! {
            <div class="lab-row">
                <code>{ &line.text }</code><button class="button" {onclick}>{ "Copy" }</button><span role="status">{ said }</span>
            </div>
        }
    };
    html! {
        <>
            <h2>{ "Make the producers agree" }</h2>
            for remedy in remedies {
                <p class="keys-summary">{ &remedy.advice }{ for remedy.lines.first().map(|line| format!(" In {}:", line.library)) }</p>
                { for remedy.lines.first().map(line) }
            }
        </>
    }
}

pub fn details(diagnosis: &Diagnosis) -> Html {
    let Diagnosis { writers, remedies, notes, records, unexplained, verdict, .. } = diagnosis;
    html! {
        <div class="lab-columns">
            { for writers.iter().map(|(role, found)| writer(role, found, *records)) }
            if !remedies.is_empty() {
                <section class="lab-card">
                    <h2>{ "The fix in each library" }</h2>
                    <p>{ verdict.explanation() }{ " After the fix, that producer sends some keys to different partitions than before. Existing \
                         records are not moved." }</p>
                    for line in remedies.iter().flat_map(|remedy| &remedy.lines) {
                        <div class="lab-row"><span>{ &line.library }</span><code>{ &line.text }</code></div>
                    }
                </section>
            }
            if !notes.is_empty() || *unexplained > 0 {
                <section class="lab-card">
                    <h2>{ "Notes on your input" }</h2>
                    <ul class="keys-notes">
                        if *unexplained > 0 { <li>{ format!("This result does not explain the partition of {}.", count(*unexplained, "record")) }</li> }
                        for note in notes.iter().take(NOTES_MAX) { <li>{ note }</li> }
                        if notes.len() > NOTES_MAX { <li>{ "More lines were skipped." }</li> }
                    </ul>
                </section>
            }
        </div>
    }
}

fn writer(role: &'static str, writer: &Writer, records: u64) -> Html {
    let libraries = |title: &'static str, is_default: bool| {
        let names: Vec<&str> =
            writer.clients.iter().filter(|it| it.is_default == is_default).map(|it| it.name).collect();
        html! { if !names.is_empty() { <h3>{ title }</h3><p>{ names.join(", ") }</p> } }
    };
    let (matched, partitions) = (grouped(writer.matched), count(writer.mapping.partitions, "partition"));
    html! {
        <section class="lab-card" aria-label={role}>
            <h2>{ format!("{role}: hashes like {}", writer.name()) }</h2>
            <p>{ format!("This partitioner matches {matched} of {}, assuming {partitions} and keys serialized as {}.", count(records, "record"), writer.encoding()) }</p>
            { libraries("Libraries that do this by default", true) }
            { libraries("With an optional partitioner", false) }
        </section>
    }
}
