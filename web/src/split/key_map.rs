//! Keeps the key map in the main module. The shell and the widget both need it, and in one piece it is 30 KB smaller.

use keymap::{KeyMap, SettingError};
use picture::{Action, Picture, Size};
use ui::figure::{PictureFigure, PictureFigureProps};
use yew::{Html, html};

type Figure = fn(PictureFigureProps) -> Html;
type Draw = fn(&KeyMap, Size) -> Picture;
type Perform = fn(&mut KeyMap, &Action) -> Result<(), SettingError>;

/// Nothing calls these. It is enough that an export refers to them.
pub static CODE: (Figure, Draw, Perform) = (|props| html! { <PictureFigure ..props /> }, KeyMap::draw, KeyMap::perform);
