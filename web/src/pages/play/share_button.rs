//! The Share button, which copies the link of this moment and confirms that below itself.

use gloo_timers::callback::Timeout;
use ui::controls::copy;
use ui::icons::Icon;
use ui::share;
use yew::{Callback, Html, Properties, component, html, use_effect_with, use_state_eq};

use super::handle::Playground;
use super::sheets::Sheet;

const CONFIRMATION_MS: u32 = 5_000;

#[derive(Clone, PartialEq, Properties)]
pub struct ShareButtonProps {
    pub playground: Playground,
    /// Shows the link if the browser does not allow copying.
    pub onsheet: Callback<Sheet>,
}

#[component]
pub fn ShareButton(props: &ShareButtonProps) -> Html {
    let is_confirming = use_state_eq(|| false);
    use_effect_with((*is_confirming, is_confirming.setter()), |(is_confirming, setter)| {
        let setter = setter.clone();
        let timeout = is_confirming.then(|| Timeout::new(CONFIRMATION_MS, move || setter.set(false)));
        move || drop(timeout)
    });
    let (ShareButtonProps { playground, onsheet }, setter) = (props.clone(), is_confirming.setter());
    let onclick = move |_| {
        setter.set(false);
        let link = playground.link();
        if !::playground::can_reopen(&link) {
            return playground.say(Err("This run is too large for a link. Save its scenario as a file.".to_owned()));
        }
        let (address, onsheet, setter) = (share::absolute(&link), onsheet.clone(), setter.clone());
        copy(&address.clone(), move |is_copied| match is_copied {
            true => setter.set(true),
            false => onsheet.emit(Sheet::Link(address)),
        });
    };
    html! {
        <div class="play-share">
            <button type="button" class="button primary" {onclick}>{ Icon::Share.html() }{ "Share" }</button>
            <div role="status">
                if *is_confirming { <p>{ Icon::Done.html() }{ "Link copied. It opens this run at this moment." }</p> }
            </div>
        </div>
    }
}
