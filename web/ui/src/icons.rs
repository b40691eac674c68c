//! The icons of the site's header, the lesson page and the playground.

use yew::{Html, html};

/// A decorative icon from a path that is stroked in a 16 by 16 box.
pub fn icon(path: &'static str) -> Html {
    html! { <svg class="line-icon" viewBox="0 0 16 16" width="16" height="16" aria-hidden="true"><path d={path} /></svg> }
}

/// A stroked icon, 16 pixels square.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Icon {
    /// A chevron that points left.
    Back,
    /// An arrow that points right.
    Forward,
    /// A chevron that points up.
    Up,
    /// A chevron that points down.
    Down,
    /// A cross.
    Close,
    /// A tick.
    Done,
    /// Two sliders.
    Settings,
    /// An arrow that turns back.
    Undo,
    /// An arrow that turns forward.
    Redo,
    /// Two panels side by side.
    Compare,
    /// A bolt.
    Command,
    /// A chain link.
    Link,
    /// A plus sign.
    Add,
    /// An arrow that leaves a tray.
    Share,
    /// Three lines.
    Menu,
    /// A dot.
    Record,
    /// A window with a drawer.
    Drawer,
    /// A bulleted list.
    Events,
    /// A prompt.
    Terminal,
    /// Angle brackets.
    Code,
    /// A line chart.
    Metrics,
    /// A magnifying glass.
    Inspector,
    /// The light theme.
    Sun,
    /// The dark theme.
    Moon,
    /// The system's theme.
    HalfMoon,
}

impl Icon {
    /// The icon in the color of the surrounding text, hidden from screen readers.
    pub fn html(self) -> Html {
        let path = match self {
            Icon::Back => "M10 3L5 8l5 5",
            Icon::Forward => "M3 8h10M9 4l4 4-4 4",
            Icon::Up => "M4.5 10L8 6.5l3.5 3.5",
            Icon::Down => "M4.5 6.5L8 10l3.5-3.5",
            Icon::Close => "M4 4l8 8M12 4l-8 8",
            Icon::Done => "M3 8.5l3.5 3.5L13 4.5",
            Icon::Settings => "M2 5h12M2 11h12M6 3v4M10 9v4",
            Icon::Undo => "M5.5 3L2.5 6l3 3M2.5 6H10a3.5 3.5 0 010 7H7",
            Icon::Redo => "M10.5 3l3 3-3 3M13.5 6H6a3.5 3.5 0 000 7h3",
            Icon::Compare => "M2 3h5v10H2zM9 3h5v10H9z",
            Icon::Command => "M9 1.5L3.5 9H8l-1 5.5L12.5 7H8z",
            Icon::Link => "M6.5 9.5l3-3M7 4.5l1-1a3.2 3.2 0 014.5 4.5l-1 1M9 11.5l-1 1A3.2 3.2 0 013.5 8l1-1",
            Icon::Add => "M3 8h10M8 3v10",
            Icon::Share => "M8 10V2M5 4.5l3-3 3 3M3 8.5V14h10V8.5",
            Icon::Menu => "M2.5 4h11M2.5 8h11M2.5 12h11",
            Icon::Record => "M12.5 8a4.5 4.5 0 10-9 0 4.5 4.5 0 009 0",
            Icon::Drawer => "M2.5 2.5h11v11h-11zM2.5 9.5h11",
            Icon::Events => "M6 4h8M6 8h8M6 12h8M2.5 4h.1M2.5 8h.1M2.5 12h.1",
            Icon::Terminal => "M3 4l4 4-4 4M9 12h4",
            Icon::Code => "M5 4L1.5 8 5 12M11 4l3.5 4-3.5 4",
            Icon::Metrics => "M2 12l4-5 3 3 5-6",
            Icon::Inspector => "M11 11l3 3M12 7A5 5 0 102 7a5 5 0 0010 0",
            Icon::Sun => {
                "M11 8a3 3 0 10-6 0 3 3 0 006 0M8 1v1.5M8 13.5V15M1 8h1.5M13.5 8H15M3 3l1 1M12 12l1 1M3 13l1-1M12 4l1-1"
            }
            Icon::Moon => "M13.5 9.5A6 6 0 116.5 2.5a5 5 0 007 7",
            Icon::HalfMoon => "M14 8A6 6 0 102 8a6 6 0 0012 0M8 2v12M8 5.5h5M8 8h6M8 10.5h5",
        };
        icon(path)
    }
}
