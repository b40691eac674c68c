//! The examples and the cheat sheet of the figure editor.

/// Pairs of a syntax example and its explanation.
pub const CHEAT_SHEET: [(&str, &str); 13] = [
    ("group", "The first line selects the view"),
    ("a | b", "Adds a switch between a and b"),
    ("a vs b", "Compares a with b"),
    ("8s c3 join", "Runs an action at 8 s"),
    ("p send t a,b", "Sends the keys a and b to the topic t"),
    ("linger.ms=5", "A name with dots is a Kafka config"),
    ("expect moved=2", "Checks a number in the figure"),
    ("step \"Text\"", "Starts a step (see also ask, goal)"),
    ("view cluster", "Draws another view from here on"),
    ("hide A,brokers", "Removes things or layers (see also show)"),
    ("spotlight A", "Dims everything else in this step"),
    ("chart lost", "Plots a number over time"),
    ("1|..|8", "Adds a slider from 1 to 8"),
];

/// The advanced examples: failures that need several actions, a sketch, and exercises.
const HARDER: [Example; 8] = [
    Example {
        title: "A lost record",
        text: "replication\nproducer p acks=1 vs all\n1s p send orders a,b\n2s broker-2,broker-3 pause-fetching\n\
            3s p send orders c\n4s broker-1 crash\n5s broker-2,broker-3 resume-fetching\n\
            caption With acks=all, the producer sends c again to the new leader.\nexpect lost=1 vs 0",
        icon: ["--- --- rrr", "bbb bbb    ", "bbb bbb    "],
    },
    Example {
        title: "A lagging group",
        text: "topic until=10s\ntopic orders partitions=1\ngroup A name=billing\n\
            group B name=reports processing=3s max.poll.records=1\n\
            shop send orders rate=1/s\nexpect group/reports/lag>4",
        icon: ["- - - - - -", "bbbbbbbbbbb", "ooo        "],
    },
    Example {
        title: "Your own sketch",
        text: "sketch\nheading \"Kafka carries only a reference\"\nstore files \"Object storage\"\n\
            log uploads \"uploads-0\" ref-1..3\nrow files\nrow Producer, uploads, Consumer\n\
            Producer -> files \"upload\"\nProducer -> uploads -> Consumer\nfiles -> Consumer \"download\"",
        icon: ["    ppp    ", "  -     -  ", "bb - - - bb"],
    },
    Example {
        title: "Step by step",
        text: "transaction\nconsumer C isolation=read_committed\nstep \"The fare is stored, but hidden.\"\n\
            p begin; send fares trip-1\nstep \"The marker makes it visible.\"\np commit\nexpect consumer/C/read_count=1",
        icon: ["        ggg", "    ppp ---", "bbb --- ---"],
    },
    Example {
        title: "A question",
        text: "group\ntopic orders partitions=3\ngroup A,B,C\nask \"D joins. How many are idle?\" idle=0 | 1 | 2\n10s D join",
        icon: ["-----------", "           ", "--- ggg ---"],
    },
    Example {
        title: "A question in words",
        text: "group\ntopic orders partitions=3\ngroup A,B,C\nask \"D joins. What does D do?\"\n\
            wrong \"It shares a partition\" \"In a group, each partition has only one owner.\"\n\
            right \"It waits without a partition\" \"There are more consumers than partitions.\"\n10s D join",
        icon: ["-----------", "ggggggg    ", "-------    "],
    },
    Example {
        title: "A goal with actions",
        text: "replication\nproducer p acks=1\np send orders a\ngoal \"Lose an acknowledged record.\"\n\
            hint \"Followers copy quickly.\"\nbroker-2,broker-3 pause-fetching\np send orders b\nbroker-1 crash\nexpect lost>=1",
        icon: ["g ---------", "bbb --- ---", "--- --- rrr"],
    },
    Example {
        title: "A goal with a switch",
        text: "sequence\nproducer p idempotence=off | on\np drop-response; send payments alice\ngoal \"Charge only once.\"\n\
            expect duplicated=0",
        icon: ["g ---------", "           ", "-----bbbbbb"],
    },
];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Example {
    pub title: &'static str,
    pub text: &'static str,
    /// The three rows of the example's icon. Repeated letters draw a bar in blue, orange, green, purple or red. `-`
    /// draws a gray bar.
    pub icon: [&'static str; 3],
}

/// Returns the examples in the order in which the page lists them.
pub fn examples() -> Vec<Example> {
    let basic = [
        numbered(7, "Assignors", ["b b b  b b ", "           ", "o      o o "]),
        // Most of its keys go to another partition with the other library.
        Example {
            title: "Keys to partitions",
            text: "topic\ntopic orders partitions=3\nproducer shop client=java | librdkafka\n\
        shop send orders alice,bob,carol,dave,erin,frank",
            icon: ["    pppp---", "--  oo-----", "    ggg----"],
        },
        numbered(3, "A transaction", ["-- -- pp g ", "           ", "-- pp g    "]),
        numbered(4, "Zombie fencing", [" bbb   ooo ", "  b     r  ", "-bbb-------"]),
        numbered(5, "A rebalance", ["bbbbbbbbbbb", "bbbbbrggggg", "ooooooooooo"]),
        numbered(9, "A full buffer", ["   o o o   ", "rr o o o - ", "   o o o   "]),
        numbered(10, "Leader failover", ["r - - -    ", "g b b b b b", "- b b b b b"]),
        numbered(11, "Log segments", ["--- --- ---", "--- ggg ---", "--- ---    "]),
        numbered(2, "Partition count", ["ppo--  p---", "g----  og--", "-----  p---"]),
        numbered(6, "Static members", ["bbbbb bbbbb", "oobbo oo--o", "oobbo oo--o"]),
        numbered(8, "Growing a topic", ["ppoo   oo--", "gg--   ----", "       ppgg"]),
        numbered(12, "Idle members", ["bb oo gg --", "bb oo gg   ", "bb oo      "]),
    ];
    [&basic[..], &HARDER].concat()
}

/// Returns the example with this number in [`figure::EXAMPLES`].
fn numbered(number: usize, title: &'static str, icon: [&'static str; 3]) -> Example {
    let with_number = figure::EXAMPLES.split("\n\n").nth(number - 1).and_then(|text| text.split_once('\n'));
    Example { title, text: with_number.map_or("", |(_, text)| text.trim_end()), icon }
}
