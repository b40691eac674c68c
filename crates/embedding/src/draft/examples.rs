//! What the editor offers to start from.

/// Pieces of figure text, and what each does.
pub const CHEAT_SHEET: [(&str, &str); 6] = [
    ("group", "The first line names the view"),
    ("a | b", "Gives the reader a switch"),
    ("a vs b", "Draws both, side by side"),
    ("8s c3 join", "An action, which adds a time bar"),
    ("linger.ms=5", "A name with dots is a Kafka config"),
    ("expect moved=2", "Checks a number in the figure"),
];

/// The number of each in [`figure::EXAMPLES`], its title and its sketch.
const OFFERED: [(usize, &str, [&str; 3]); 12] = [
    (7, "Assignors", ["b b b  b b ", "           ", "o      o o "]),
    (1, "Keys to partitions", ["    pppp---", "--  oo-----", "    ggg----"]),
    (3, "A transaction", ["-- -- pp g ", "           ", "-- pp g    "]),
    (4, "Zombie fencing", [" bbb   ooo ", "  b     r  ", "-bbb-------"]),
    (5, "A rebalance", ["bbbbbbbbbbb", "bbbbbrggggg", "ooooooooooo"]),
    (9, "A full buffer", ["   o o o   ", "rr o o o - ", "   o o o   "]),
    (10, "Leader failover", ["r - - -    ", "g b b b b b", "- b b b b b"]),
    (11, "Log segments", ["--- --- ---", "--- ggg ---", "--- ---    "]),
    (2, "Partition count", ["ppo--  p---", "g----  og--", "-----  p---"]),
    (6, "Static members", ["bbbbb bbbbb", "oobbo oo--o", "oobbo oo--o"]),
    (8, "Growing a topic", ["ppoo   oo--", "gg--   ----", "       ppgg"]),
    (12, "Idle members", ["bb oo gg --", "bb oo gg   ", "bb oo      "]),
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Example {
    pub title: &'static str,
    pub text: &'static str,
    /// The rows of its icon. A run of one letter is a bar: blue, orange, green, purple, red, or gray for `-`.
    pub sketch: [&'static str; 3],
}

/// The examples, in the order of the page.
pub fn examples() -> [Example; 12] {
    OFFERED.map(|(number, title, sketch)| {
        let numbered = figure::EXAMPLES.split("\n\n").nth(number - 1).and_then(|text| text.split_once('\n'));
        Example { title, text: numbered.map_or("", |(_, text)| text.trim_end()), sketch }
    })
}
