//! The cards of the examples.

use embedding::draft::{Example, examples};
use yew::{Callback, Html, html};

pub fn gallery(text: &str, onpick: &Callback<&'static str>) -> Html {
    let card = |example: Example| {
        html! {
            <button type="button" aria-pressed={(example.text == text).to_string()} onclick={onpick.reform(move |_| example.text)}>
                <svg viewBox="0 0 110 42" aria-hidden="true">{ for example.icon.into_iter().enumerate().map(bars) }</svg>
                { example.title }
            </button>
        }
    };
    html! { <div class="maker-examples" role="group" aria-label="Examples">{ for examples().map(card) }</div> }
}

fn bars((row, cells): (usize, &str)) -> Html {
    let mut end = 0;
    let bars = cells.as_bytes().chunk_by(u8::eq).filter_map(|run| {
        let (x, width) = (end, run.len() * 10);
        end += width;
        (run[0] != b' ').then(|| html! {
            <rect data-color={char::from(run[0]).to_string()} x={x.to_string()} y={(row * 15).to_string()} width={(width - 1).to_string()} height="12" rx="3" />
        })
    });
    bars.collect()
}
