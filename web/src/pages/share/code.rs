//! The code for a web page or a Markdown site, in several formats.

use std::rc::Rc;

use embedding::draft;
use playground::embed::{self, switches};
use ui::controls::{Choice, Segments};
use yew::{AttrValue, Html, component, html, use_state_eq};

use super::copying::CopyOffer;
use super::frame;
use super::offer::SubjectProps;
use super::ruler::use_frame_height;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Form {
    Markdown,
    Html,
    Iframe,
    React,
    Jupyter,
}

/// Each format with its label and a hint. Markdown is available only for figures.
const FORMS: [(Form, &str, &str); 5] = [
    (Form::Markdown, "Markdown", "Paste it into your Markdown file."),
    (Form::Html, "HTML", "A page needs the script tag only once."),
    (Form::Iframe, "Iframe", "Use this for sites that block scripts."),
    (Form::React, "React", "Your app needs the logarium package, but no published site."),
    (Form::Jupyter, "Jupyter", "Run this in a notebook cell."),
];

/// Shows the code in the format that the author selects.
#[component]
pub fn Code(SubjectProps { subject }: &SubjectProps) -> Html {
    let chosen = use_state_eq(|| 0_usize);
    let embed = &subject.embed;
    let first = usize::from(embed.get("figure").is_none());
    let index = first.max(*chosen);
    let (form, _, hint) = FORMS[index];
    let is_frame = matches!(form, Form::Iframe | Form::Jupyter);
    let (measured, ruler) = use_frame_height(embed, is_frame);
    let height = measured.unwrap_or(embed.reserved_height());

    let site = subject.hosting.folder();
    let text = match form {
        _ if embed.0.is_empty() => String::new(),
        Form::Markdown => draft::markdown(embed.get("figure").unwrap_or_default()),
        Form::Html => embed.element(&site),
        Form::Iframe => frame::iframe(subject, height),
        Form::React => embed.react(),
        Form::Jupyter => embedding::frame::jupyter(&frame::address(subject), height),
    };
    let hint = frame::length_warning(subject).filter(|_| is_frame).unwrap_or(hint);
    let shown =
        if form == Form::Markdown { text.lines().enumerate().map(colored).collect() } else { Html::from(text.clone()) };

    let choices: Rc<[Choice]> =
        (first..FORMS.len()).map(|index| Choice::new(index.to_string(), FORMS[index].1)).collect();
    let onselect = move |index: AttrValue| chosen.set(index.parse().unwrap_or_default());
    let script = embed::script(&site);
    let advice = subject.hosting.advice(&text);
    let script_advice = subject.hosting.advice(&script);
    let disabled = !subject.is_ready || is_frame && measured.is_none();
    let offers = html! {
        <>
            <Segments legend="Format" quiet=true {choices} selected={index.to_string()} {onselect} />
            <CopyOffer title="Code" description={hint} {text} {shown} caveat={advice} is_primary=true {disabled} />
            if form == Form::Markdown {
                <CopyOffer title="Script tag" description={html! { <>{ "Add it once to " }<a href="#/docs/hosts">{ "your site's template" }</a>{ "." }</> }}
                    text={script} caveat={script_advice} />
            }
            { ruler }
        </>
    };
    subject.hosting.needed_by("This code needs a published site.", offers)
}

/// Highlights one line of figure text, and marks its switches.
fn colored((index, line): (usize, &str)) -> Html {
    let (switches, mut end) = (switches::spans(line), 0);
    let piece = |(kind, text): (&'static str, &str)| {
        let class = switches.iter().any(|span| span.contains(&end)).then_some("share-mark");
        end += text.len();
        html! { <span data-kind={kind} {class}>{ text }</span> }
    };
    html! { <span class="share-line">{ for figure::highlight(line, index == 1).into_iter().map(piece) }{ "\n" }</span> }
}
