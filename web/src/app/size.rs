//! The sizing lab: measured rates in, a partition count and its price out.
//!
//! The arithmetic is `course::sizing`; the page asks, shows, and keeps the numbers in the address. A lesson shows the
//! same calculator without an address.

mod figures;

use course::sizing::{Binds, FIELDS, FRIENDLY_COUNTS, Milli, Plan, Sizing};
use engine::InputError;
use yew::{
    AttrValue, Callback, Html, InputEvent, Properties, TargetCast, UseStateHandle, component, html, use_effect_with,
    use_memo, use_state,
};

use super::controls::{TextField, unique_name};
use super::notices::Notices;
use super::part::part;
use super::router::{Location, Route, Watch};
pub use figures::grouped;

/// The end of the slider: far more than one topic needs, so that the price shows.
const SLIDER_MAX: u32 = 1_000;

/// A field of the page: its name in the address, its label, an example.
const RATES: [(&str, &str, &str); 5] = [
    ("peak", "Peak of the topic, MB/s", "60"),
    ("produce", "One producer writes, MB/s", "25"),
    ("consume", "One consumer processes, MB/s", "4"),
    ("growth", "Growth to plan for, times", "2"),
    ("second", "A second group's consumer, MB/s", "none"),
];

/// The page: the calculator with the numbers of the address.
#[component]
pub fn SizePage() -> Html {
    // Following another link to this page starts the calculator again.
    let visit = use_state(unique_name);
    let setter = visit.setter();
    use_effect_with((), move |()| {
        let watch = Watch::new(move |_| setter.set(unique_name()));
        move || drop(watch)
    });
    html! {
        <article class="size">
            <header class="size-head">
                <h1>{ "Sizing lab" }</h1>
                <p>{ "How many partitions does a topic need? Measure three rates, plan for growth, take a count that many group sizes divide, and look at what each partition costs before you take more." }</p>
            </header>
            { part!(Calculator { keeps_address: true }, key = (*visit).clone()) }
        </article>
    }
}

/// The calculator in a lesson, beginning with the lesson's example.
#[component]
pub fn SizePanel() -> Html {
    html! { <section class="size size-panel" aria-label="Sizing calculator">{ part!(Calculator { keeps_address: false }) }</section> }
}

/// Where the numbers come from and go to.
#[derive(Clone, Debug, PartialEq, Properties)]
struct CalculatorProps {
    /// Whether they are those of the page's address.
    keeps_address: bool,
}

/// The numbers that the calculator works with, and where they are kept.
#[derive(Clone)]
struct Numbers {
    state: UseStateHandle<Sizing>,
    /// What could not be read in the address.
    problems: UseStateHandle<Vec<String>>,
    keeps_address: bool,
}

/// Fields, the answer and the price.
#[component]
fn Calculator(props: &CalculatorProps) -> Html {
    let keeps_address = props.keeps_address;
    let opened = use_memo((), |()| if keeps_address { from_address() } else { Default::default() });
    let state = use_state(|| opened.0);
    let problems = use_state(|| opened.1.clone());
    let slider = use_state(unique_name);
    let sizing = *state;
    let numbers = Numbers { state, problems, keeps_address };
    let plan = sizing.plan();
    html! {
        <>
            if keeps_address { <Notices notices={(*numbers.problems).clone()} /> }
            <div class="size-columns">
                <section class="panel" aria-label="What you measured">
                    <h2>{ "What you measured" }</h2>
                    <div class="size-fields">
                        { for RATES.into_iter().map(|(name, label, example)| number(&numbers, name, label, example)) }
                        { number(&numbers, "replication_factor", "Replication factor", "3") }
                        { number(&numbers, "brokers", "Brokers", "3") }
                    </div>
                    { chosen(&numbers, plan.as_ref().ok(), &slider) }
                </section>
                { answer(&sizing, &plan) }
            </div>
            if let Ok(plan) = &plan { { figures::price(&sizing, plan) } }
        </>
    }
}

fn answer(sizing: &Sizing, plan: &Result<Plan, InputError>) -> Html {
    let plan = match plan {
        Ok(plan) => plan,
        Err(error) => {
            return html! { <section class="panel size-answer" aria-label="The answer"><p class="field-error" role="alert">{ error.to_string() }</p></section> };
        }
    };
    let beyond = plan.need_whole > FRIENDLY_COUNTS[FRIENDLY_COUNTS.len() - 1];
    let list = if beyond {
        "That is beyond the list of friendly counts, so the need itself is the answer.".to_owned()
    } else {
        format!("The next count of the list is {}.", plan.recommended)
    };
    html! {
        <section class="panel size-answer" aria-label="The answer" aria-live="polite">
            <h2>{ "Take" }</h2>
            <p class="size-number"><strong>{ plan.recommended }</strong>{ " partitions" }</p>
            <ol class="size-steps">
                { for sides(sizing, plan) }
                <li>{ format!("Growth: {} × {} = ", plan.base, sizing.growth) }<strong>{ plan.need.to_string() }</strong>{ format!(", rounded up {}.", plan.need_whole) }</li>
                <li>{ list }</li>
            </ol>
            { figures::ladder(plan) }
        </section>
    }
}

/// How many partitions each side asks for; the one that binds is marked.
fn sides(sizing: &Sizing, plan: &Plan) -> Vec<Html> {
    let side = |who: &str, rate: Milli, count: Milli, binds: bool| {
        let text = format!("{who}: {} / {rate} = {count}", sizing.peak);
        html! { <li key={who.to_owned()}>{ text }if binds { <strong>{ " binds" }</strong> }</li> }
    };
    let mut list = vec![
        side("Producers", sizing.produce, plan.by_producers, plan.binds == Binds::Producers),
        side("Consumers", sizing.consume, plan.by_consumers, plan.binds == Binds::Consumers),
    ];
    if let Some((rate, count)) = sizing.second_consume.zip(plan.by_second_group) {
        list.push(side("Second group", rate, count, plan.binds == Binds::SecondGroup));
    }
    list
}

/// A field for one number.
fn number(numbers: &Numbers, name: &'static str, label: &'static str, example: &'static str) -> Html {
    let value = numbers.state.get(name).unwrap_or_default();
    let accept = {
        let numbers = numbers.clone();
        Callback::from(move |text: AttrValue| {
            let mut next = *numbers.state;
            next.set(name, &text).map_err(|error| error.to_string())?;
            // Numbers from an address may not fit together, and it can take several changes to correct them.
            if numbers.state.plan().is_ok() {
                next.plan().map_err(|error| error.to_string())?;
            }
            numbers.take(next);
            Ok(())
        })
    };
    part!(TextField { label, value, accept, placeholder: example, size: 8 }, key = name)
}

/// The slider for another count than the recommended one. `id` is one of its own: a page may show two calculators.
fn chosen(numbers: &Numbers, plan: Option<&Plan>, id: &str) -> Html {
    let Some(plan) = plan else { return Html::default() };
    let oninput = {
        let numbers = numbers.clone();
        Callback::from(move |event: InputEvent| {
            let input: web_sys::HtmlInputElement = event.target_unchecked_into();
            if let Ok(count) = input.value().parse() {
                numbers.take(Sizing { chosen: Some(count), ..*numbers.state });
            }
        })
    };
    let reset = {
        let numbers = numbers.clone();
        Callback::from(move |_| numbers.take(Sizing { chosen: None, ..*numbers.state }))
    };
    let id = id.to_owned();
    html! {
        <div class="size-slider">
            <label for={id.clone()}>{ "Look at another count" }</label>
            <output for={id.clone()}>{ plan.count }</output>
            <input {id} type="range" min="1" max={SLIDER_MAX.to_string()} value={plan.count.min(SLIDER_MAX).to_string()} {oninput} />
            if numbers.state.chosen.is_some_and(|count| count != plan.recommended) {
                <button class="quiet" onclick={reset}>{ format!("Back to {}", plan.recommended) }</button>
            }
        </div>
    }
}

impl Numbers {
    /// Shows the numbers; the page keeps them in its address, without an entry in the history for each.
    fn take(&self, next: Sizing) {
        self.state.set(next);
        self.problems.set(Vec::new());
        if self.keeps_address {
            address(&next).replace();
        }
    }
}

/// The address of the page with these numbers.
fn address(sizing: &Sizing) -> Location {
    let present = FIELDS.into_iter().filter_map(|name| Some((name, sizing.get(name)?)));
    present.fold(Location::new(Route::Size), |location, (name, value)| location.with(name, value))
}

/// The numbers in the current address, and a sentence for each that cannot be read.
fn from_address() -> (Sizing, Vec<String>) {
    let location = Location::current();
    // `debug` belongs to the app's shell.
    let fields = location.query.iter().filter(|(name, _)| name != "debug");
    Sizing::from_fields(fields.map(|(name, value)| (name.as_str(), value.as_str())))
}
