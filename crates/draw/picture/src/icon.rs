//! Small pictograms, as SVG paths in a 16 by 16 box.

/// A pictogram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Icon {
    /// The sign of a key, so that color is not its only cue: one of seven, modulo.
    Key(u8),
    /// A coordinator.
    Crown,
    /// Done.
    Check,
    /// Failed.
    Cross,
    /// Points right.
    Arrow,
    /// A small angle that points right.
    Chevron,
    /// A broker.
    Server,
    /// Paused or frozen.
    Pause,
    /// Crashed.
    Bolt,
    /// Waiting.
    Clock,
    /// A heartbeat.
    Pulse,
    /// Held.
    Lock,
    /// Harm.
    Alert,
    /// A heartbeat on its way.
    Heart,
    /// Restart or reset.
    Restart,
    /// Three dots: a menu.
    More,
    /// A plain description.
    Info,
    /// Two opposite arrows: another run.
    Swap,
    /// The partitioner.
    Hash,
    /// A dash: fenced.
    Ban,
    /// A filled crown: the leader of a partition.
    Leader,
    /// A client's face, as a path in a 24 by 24 box.
    Face(&'static str),
}

const KEY_SIGNS: [&str; 7] = [
    "M2 8a6 6 0 1 0 12 0a6 6 0 1 0-12 0",
    "M2.5 2.5h11v11h-11z",
    "M8 1.5l7 12.5h-14z",
    "M8 .5l2.2 4.9 5.3.6-4 3.6 1.1 5.3-4.6-2.7-4.6 2.7 1.1-5.3-4-3.6 5.3-.6z",
    "M1 8a7 7 0 1 0 14 0a7 7 0 1 0-14 0M4.5 8a3.5 3.5 0 1 1 7 0a3.5 3.5 0 1 1-7 0",
    "M5.5 1.5h5v4h4v5h-4v4h-5v-4h-4v-5h4z",
    "M1 2h14l-7 12.5z",
];

impl Icon {
    /// Its outline.
    pub fn path(self) -> &'static str {
        match self {
            Icon::Key(sign) => KEY_SIGNS[usize::from(sign) % KEY_SIGNS.len()],
            Icon::Face(path) => path,
            Icon::Hash => "M6.7 2.7l-1.4 10.6M10.7 2.7l-1.4 10.6M3.3 6h10M2.7 10h10",
            Icon::Ban => "M4 8h8",
            Icon::Crown | Icon::Leader => "M2 4.5l3.5 3 2.5-4.5 2.5 4.5 3.5-3-1 8.5h-10z",
            Icon::Check => "M2.5 8.5l3.5 3.5 7.5-8",
            Icon::Cross => "M3 3l10 10M13 3l-10 10",
            Icon::Arrow => "M2 8h12M9.5 3.5l4.5 4.5-4.5 4.5",
            Icon::Chevron => "M6 3.5l4.5 4.5-4.5 4.5",
            Icon::Server => "M2.5 2.5h11v4.5h-11zM2.5 9h11v4.5h-11z",
            Icon::Pause => "M5.5 3v10M10.5 3v10",
            Icon::Bolt => "M9 1.5l-6 7.5h4.5l-.5 5.5 6-7.5h-4.5z",
            Icon::Clock => "M2 8a6 6 0 1 0 12 0a6 6 0 1 0-12 0M8 4.5v3.5l2.5 1.5",
            Icon::Pulse => "M1 8.5h3.5l2-5.5 3 10 2-4.5h3.5",
            Icon::Alert => "M8 2.5v7M8 13v.5",
            Icon::Info => "M8 3.5v.1M8 7.5v5",
            Icon::Swap => "M2.5 5h11M11 2.5l2.5 2.5-2.5 2.5M13.5 11h-11M5 8.5l-2.5 2.5 2.5 2.5",
            Icon::Heart => "M8 14.5l-5.8-6a3.7 3.7 0 0 1 5.8-4.6a3.7 3.7 0 0 1 5.8 4.6z",
            Icon::Restart => "M2.5 3v3.5h3.5M2.9 6.5a5.5 5.5 0 1 1-.2 3",
            Icon::More => "M2.5 7.5h1v1h-1zM7.5 7.5h1v1h-1zM12.5 7.5h1v1h-1z",
            Icon::Lock => "M3.5 7.5h9v6.5h-9zM5.5 7.5v-2.5a2.5 2.5 0 0 1 5 0v2.5",
        }
    }

    /// Whether the path is filled rather than stroked.
    pub fn is_filled(self) -> bool {
        matches!(self, Icon::Key(_) | Icon::Heart | Icon::Leader)
    }

    /// The width of the box that its path is drawn in.
    pub fn grid(self) -> f32 {
        if matches!(self, Icon::Face(_)) { 24.0 } else { 16.0 }
    }
}
