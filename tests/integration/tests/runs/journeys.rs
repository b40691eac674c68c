//! The journeys of records: in known situations, and against the counts and the audit of random runs.

use std::collections::{BTreeMap, BTreeSet};

use audit::Harm;
use engine::event::{RecordId, TopicPartition};
use engine::share::ShareEvent;
use engine::snapshot::Fate;
use engine::{EventKind, Time, Timeline};
use journey::{Journey, Kind, Place};
use player::RunStats;

type Run = Timeline<RunStats>;

fn run(script: &str, millis: u64) -> Run {
    let figure = figure::parse(script).expect(script);
    let scenario = figure.compile(&[]).expect(script).runs.remove(0).scenario;
    let mut timeline = Timeline::new(scenario, RunStats::default()).expect(script);
    timeline.advance_to(Time::from_millis(millis));
    timeline
}

fn place(partition: &str, offset: u64) -> Place {
    let (topic, partition) = TopicPartition::split(partition).expect("it names a partition");
    Place { partition: TopicPartition { topic: topic.into(), partition }, offset, record: None }
}

fn follow(run: &Run, place: &Place) -> Option<Journey> {
    slices::at_once(journey::journey(run, place))
}

/// Each step as "kind by: text".
fn lines(run: &Run, partition: &str, offset: u64) -> Vec<String> {
    let steps = follow(run, &place(partition, offset)).expect("the offset was written").steps;
    let by = |step: &journey::Step| step.by.as_ref().map_or("-".to_owned(), |by| by.name());
    steps.iter().map(|step| format!("{} {}: {}", step.kind.id(), by(step), step.text())).collect()
}

/// Checks the steps after the choice of a partition. Each line has the part before a "…" and the part after it.
#[track_caller]
fn check(run: &Run, offset: u64, expected: &[&str]) {
    let mut lines = lines(run, "t-0", offset);
    lines.drain(..lines.iter().position(|line| line.starts_with("partitioned")).map_or(0, |place| place + 1));
    let fits = |(line, pattern): (&String, &&str)| {
        let (start, rest) = pattern.split_once('…').unwrap_or((pattern, ""));
        line.starts_with(start) && line.contains(rest)
    };
    assert!(lines.len() == expected.len() && lines.iter().zip(expected).all(fits), "{lines:#?}");
}

/// A run with the one partition `t-0`.
fn small(options: &str, script: &str, seconds: u64) -> Run {
    run(&format!("overview\ntopic t partitions=1 {options}\n{script}"), seconds * 1_000)
}

const SHOP: &str = r#"overview until=40s
cluster delay=2ms
topic orders partitions=3 min-isr=2
topic payments partitions=2 min-isr=2
producer mobile-app
producer checkout transactional coordinator=2
group A name=shipping topics=orders coordinator=3
group C name=billing topics=orders,payments read_committed coordinator=1
group D name=audit topics=orders coordinator=1
0.2s mobile-app send orders alice "created"
2.2s mobile-app send orders mia "created"
4.2s mobile-app send orders kai "created"
5s checkout begin; send orders alice "paid"; send payments alice "$25"
5.5s checkout commit
6.2s mobile-app send orders dave "created"
7.2s mobile-app send orders erin "created"
8.2s mobile-app send orders ivan "created"
9s D stop-polling
10.2s mobile-app send orders alice "shipped"
11s checkout begin; send orders dave "paid"; send payments dave "$18"
12.2s mobile-app send orders mia "cancelled"
12.7s checkout commit
"#;

#[test]
fn a_record_goes_from_send_to_commit() {
    let run = run(SHOP, 13_200);
    let expected = [
        "sent checkout: Sent by checkout. It used the Java client, in a transaction.",
        "partitioned checkout: Its key chose partition 1. The bytes 64 61 76 65 give murmur2 1727131798 mod 3 = 1.",
        "stored broker-2: Stored at offset 2. Broker 2 leads. Brokers 1 and 3 follow.",
        "read A: Read by Consumer A. read_uncommitted does not wait.",
        "committed checkout: Committed by the marker at offset 4. It also committed a record in payments-0.",
        "read C: Read by Consumer C. read_committed waited for the marker.",
        "unread D: Not read by Consumer D. D stopped polling at 9.0 s.",
    ];
    assert_eq!(lines(&run, "orders-1", 2), expected);
    let steps = follow(&run, &place("orders-1", 2)).unwrap().steps;
    let times = Vec::from_iter(steps.iter().filter_map(|step| Some(step.moment?.time.millis())));
    assert_eq!(times, [11_100, 11_100, 11_111, 11_117, 12_706, 12_712]);
    assert_eq!(steps[4].offset, Some(4));
}

#[test]
fn a_marker_tells_its_transaction() {
    let lines = lines(&run(SHOP, 13_200), "orders-1", 4);
    let starts = [
        "sent checkout: The transaction began. Broker 2 coordinates it.",
        "stored broker-2: It wrote 1 record to orders-1. It starts there at offset 2.",
        "stored broker-2: It wrote 1 record to payments-0.",
        "stored broker-2: Stored at offset 4.",
        "committed checkout: This marker committed the transaction. Broker 2 had logged the decision at 12.70",
    ];
    assert!(
        lines.len() == starts.len() && lines.iter().zip(starts).all(|(it, start)| it.starts_with(start)),
        "{lines:#?}"
    );
}

#[test]
fn a_journey_ends_at_the_present_and_changes_nothing() {
    let mut run = run(SHOP, 30_000);
    run.seek(Time::from_millis(12_000));
    let state = |run: &Run| (run.moment(), run.end(), run.trace_hash(), run.revision(), run.memory_bytes());
    let before = state(&run);
    let lines = lines(&run, "orders-1", 2);
    assert!(lines[4].starts_with("open checkout"), "{lines:#?}");
    assert_eq!(lines[5], "unread C: Not read by Consumer C. read_committed waits until its transaction ends.");
    for (partition, offset) in [("orders-1", 3), ("orders-1", u64::MAX), ("orders-7", 0), ("other-0", 0)] {
        assert_eq!(follow(&run, &place(partition, offset)), None);
    }
    assert_eq!(state(&run), before);
}

#[test]
fn the_choice_of_a_partition_has_its_reason() {
    for (producer, send, reason) in [
        ("", "t-0 a", "The application chose partition 0"),
        ("", "t null", "It has no key. The sticky partitioner"),
        ("client=kafkajs", "t null", "Round robin"),
        ("client=librdkafka", "t a", "crc32"),
    ] {
        let lines = lines(&small("", &format!("producer p {producer}\n1s p send {send}"), 3), "t-0", 0);
        assert!(lines[1].contains(reason), "{lines:#?}");
    }
}

#[test]
fn a_retry_stores_a_duplicate_unless_it_is_idempotent() {
    let script = |idempotence| {
        let faults =
            "2s broker-2 pause-fetching\n3s p send t b\n4s do disconnect producer=p\n6s broker-2 resume-fetching";
        small("", &format!("producer p idempotence={idempotence}\nconsumer A assign=t-0\n1s p send t a\n{faults}"), 9)
    };
    for offset in [1, 2] {
        let copies = ["stored…offset 1", "retried p", "stored…duplicate of offset 1", "read A"];
        check(&script("off"), offset, &copies);
    }
    check(&script("on"), 1, &["stored", "retried p…ignored the duplicate", "read A"]);
}

#[test]
fn an_aborted_record_is_skipped_only_with_read_committed() {
    let readers = "consumer A assign=t-0\nconsumer C assign=t-0 read_committed";
    let run = small("", &format!("{readers}\nproducer p transactional\n3s p begin; send t a\n5s p abort"), 8);
    check(&run, 0, &["stored", "read A", "aborted p…offset 1", "skipped C…drops aborted"]);

    let run = small("", "producer p transactional transaction.timeout.ms=2000\n3s p begin; send t a", 30);
    check(&run, 0, &["stored", "aborted p…transaction.timeout.ms"]);
}

#[test]
fn each_delivery_is_a_step() {
    let run = small("", "group A name=g commit=manual reset=earliest\n8s p send t a\n9s A restart", 70);
    check(&run, 0, &["stored", "read A…for the group g", "read A: Read again…had received it"]);

    let run = small("", "share-group w name=g release-every=2\n8s p send t a,b", 20);
    check(&run, 0, &["stored", "read w"]);
    check(&run, 1, &["stored", "read w", "read w: Read again"]);
}

#[test]
fn a_position_can_jump_over_a_record() {
    let run = small("records=9", "consumer A offset=5\ngroup B,C committed=3\nconsumer D assign=t-0", 20);
    let lines = lines(&run, "t-0", 2).join("\n");
    for part in ["stored -: Stored at offset 2. It was in the log when", "skipped A", "committed offset 3", "read D"] {
        assert!(lines.contains(part), "{lines}");
    }
    check(&small("", "group A reset=latest\n0.1s p send t a", 20), 0, &["stored", "skipped A…started at offset 1"]);
}

#[test]
fn an_unread_record_has_the_reason() {
    for (script, reason) in [
        ("8s A crash", "A crashed"),
        ("8s A freeze", "A is frozen"),
        ("8s A leave", "A has left"),
        ("8s do pause consumer=A partitions='[\"t-0\"]'", "A has paused t-0"),
        ("8s A isolate", "cannot reach the leader"),
        ("8s broker-2 pause-fetching", "high watermark"),
        ("producer q transactional\n8s q begin; send t z", "the transaction that starts at offset 0"),
    ] {
        let run = small("", &format!("group A read_committed\nproducer p acks=1\n{script}\n10s p send t a"), 12);
        let end = run.snapshot(0).topics.iter().find(|topic| &*topic.name == "t").unwrap().partitions[0].log_end_offset;
        check(&run, end - 1, &["stored", &format!("unread A…{reason}")]);
    }
    check(&small("", "group A,B\n0.1s p send t a", 1), 0, &["stored", "unread…is rebalancing"]);
    let run = small("", "group A processing=10s max.poll.records=1\n8s p send t a,b", 12);
    check(&run, 1, &["stored", "unread A…has not polled it yet"]);
}

#[test]
fn a_deleted_record_has_the_cause() {
    let sends = "1s p send t a,a";
    check(&small("retention=5s", sends, 400), 0, &["stored", "deleted broker-1: Deleted by retention…retention.ms"]);
    check(&small("compact", &format!("{sends}\n3s t roll; compact"), 9), 0, &["stored", "deleted…the same key"]);
    let request = "3s do delete_records topic=t partition=0 before_offset=1";
    check(&small("", &format!("{sends}\n{request}"), 9), 0, &["stored", "deleted…DeleteRecords"]);
    check(&small("", &format!("{sends}\n3s do delete_topic topic=t"), 9), 0, &["stored", "deleted…with its topic"]);
}

#[test]
fn a_new_leader_can_lose_a_record() {
    let faults = "2s broker-2,broker-3 pause-fetching\n3s p send t b\n4s broker-1 crash";
    let run = small("", &format!("producer p acks=1\n1s p send t a\n{faults}"), 20);
    check(&run, 1, &["stored broker-1", "lost…became the leader without it"]);

    let heal = "5s broker-2,broker-3 resume-fetching";
    let run = small("", &format!("producer p\n1s p send t a\n{faults}\n{heal}"), 60);
    check(&run, 1, &["stored broker-1", "retried p", "lost", "stored…replaces the copy that was lost"]);

    let faults = "2s broker-2 stop\n10s p send t a\n12s broker-1 crash\n13s broker-2 start";
    let run = small("replicas=1,2 unclean.leader.election.enable=true", faults, 400);
    check(&run, 0, &["stored broker-1", "lost broker-2…unclean election"]);
}

/// Counts the pauses, of which there is one for every few replayed entries.
fn work(run: &Run, place: &Place) -> (u64, Option<Journey>) {
    let mut slices = slices::Slices::new(journey::journey(run, place));
    (1..).find_map(|count| Some((count, slices.work(&|| false)?))).expect("the work ends")
}

#[test]
fn a_long_run_is_replayed_only_where_something_happens_to_the_record() {
    let run =
        small("", "group A name=g\n1s p send t a rate=200/s\n90s do seek consumer=A topic=t partition=0 offset=0", 120);
    let whole = run.moment().sequence / 32;
    check(&run, 5_000, &["stored", "read A", "read A: Read again"]);
    for offset in [5_000, 1_000_000] {
        let (pauses, _) = work(&run, &place("t-0", offset));
        assert!(pauses < whole / 8, "{pauses} of {whole}");
    }
}

/// A number of deliveries for each consumer.
type Reads = BTreeMap<String, u64>;

/// Where each record was written and who has received it, according to the events.
fn traces(run: &mut Run) -> BTreeMap<RecordId, (BTreeSet<(TopicPartition, u64)>, Reads)> {
    let mut traces = BTreeMap::<_, (BTreeSet<_>, Reads)>::new();
    let is_wanted = |event: &engine::Event| {
        matches!(event.kind, EventKind::BatchAppended { .. } | EventKind::RecordsRead { .. } | EventKind::Share(_))
    };
    for event in run.events(Time::ZERO, run.now(), usize::MAX, &is_wanted) {
        let (consumer, records) = match event.kind {
            EventKind::BatchAppended { batch, base_offset, .. } if !batch.partition.topic.starts_with("__") => {
                for (offset, record) in (base_offset..).zip(&*batch.records) {
                    traces.entry(record.id).or_default().0.insert((batch.partition.clone(), offset));
                }
                continue;
            }
            EventKind::RecordsRead { consumer, records, .. } => (consumer, records),
            EventKind::Share(ShareEvent::RecordsPolled { consumer, records }) => {
                (consumer, records.into_iter().filter_map(|delivered| delivered.record).collect())
            }
            _ => continue,
        };
        for record in records {
            *traces.entry(record.id).or_default().1.entry(consumer.to_string()).or_default() += 1;
        }
    }
    traces
}

/// Checks the journey against the audit and the leader's log.
fn check_fate(run: &Run, place: &Place, journey: &Journey) {
    let has = |kind| journey.steps.iter().any(|step| step.kind == kind);
    let record = journey.record.as_ref().expect("it was sent");
    assert!(journey.steps[0].kind == Kind::Sent && has(Kind::Partitioned) && has(Kind::Stored), "{journey:#?}");
    assert!(!run.observer().audit().is_lost(record) || has(Kind::Lost), "{journey:#?}");

    let snapshot = run.snapshot(usize::MAX);
    let topic = snapshot.topics.iter().find(|topic| topic.name == place.partition.topic);
    let state = topic.and_then(|topic| topic.partitions.get(place.partition.partition as usize));
    let mut records = state.iter().flat_map(|state| &state.records);
    let stored = records.find(|stored| stored.offset == place.offset && stored.record.id == record.id);
    if let Some(stored) = stored.filter(|_| run.evidence().leader(&place.partition).is_some()) {
        let fates = [(Kind::Open, Fate::Open), (Kind::Committed, Fate::Committed), (Kind::Aborted, Fate::Aborted)];
        let fate = fates.into_iter().find(|(kind, _)| has(*kind)).map(|(_, fate)| fate);
        assert_eq!(fate, stored.origin.and_then(|origin| origin.fate), "{journey:#?}");
        let is_of_log = |step: &&journey::Step| matches!(step.kind, Kind::Stored | Kind::Lost | Kind::Deleted);
        let last = journey.steps.iter().filter(is_of_log).rfind(|step| step.offset == Some(place.offset));
        assert_eq!(last.map(|step| step.kind), Some(Kind::Stored), "{journey:#?}");
    }
}

/// Each record takes a replay, so a run with more of them is sampled.
const RECORDS_MAX: usize = 40;

#[test]
fn the_journeys_of_random_runs_agree_with_the_counts_and_the_audit() {
    let fuzzers: [fn(u64) -> fuzz::Recording; 3] = [fuzz::record, fuzz::groups::record, fuzz::transactions::record];
    for (seed, number) in seeds::up_to(40).flat_map(|seed| [(seed, 0), (seed, 1), (seed, 2)]) {
        println!("fuzzer {number}, seed {seed}");
        let fuzz::Recording { scenario, commands, end } = fuzzers[number](seed);
        let mut run = Timeline::with_commands(scenario, commands, RunStats::default()).unwrap();
        run.advance_to(end);
        let mut traces = traces(&mut run);
        // Records that no producer has sent have no event that gives their place.
        let count = traces.len();
        traces.retain(|_, (places, _)| !places.is_empty());
        let is_complete = traces.len() == count && count <= RECORDS_MAX;
        let stride = traces.len().div_ceil(RECORDS_MAX);
        let harmed = Harm::ALL.map(|harm| run.observer().audit().findings(harm));
        let harmed = harmed.iter().flat_map(|findings| findings.iter().take(4));
        let harmed = Vec::from_iter(harmed.filter_map(|finding| Some(finding.record.as_ref()?.id)));

        let mut totals = Reads::new();
        let sample = traces.iter().enumerate().filter(|(index, (id, _))| index % stride == 0 || harmed.contains(id));
        for (_, (id, (places, expected))) in sample {
            let mut reads = Reads::new();
            for (partition, offset) in places.iter().cloned() {
                let place = Place { partition, offset, record: Some(*id) };
                let journey = follow(&run, &place).expect("it was written");
                check_fate(&run, &place, &journey);
                for consumer in journey.steps.into_iter().filter(|step| step.kind == Kind::Read).flat_map(|it| it.by) {
                    *reads.entry(consumer.name()).or_default() += 1;
                    *totals.entry(consumer.name()).or_default() += 1;
                }
            }
            assert_eq!(reads, *expected, "{places:?}");
        }

        // The consumers' own counts start again with each instance.
        let instances = Vec::from_iter(run.evidence().cursors(&place("any-0", 0).partition));
        for cursor in instances.iter().filter(|_| is_complete) {
            let count: u64 = instances.iter().filter(|it| it.consumer == cursor.consumer).map(|it| it.read_count).sum();
            assert_eq!(totals.get(&**cursor.consumer).copied().unwrap_or(0), count, "{}", cursor.consumer);
        }
    }
}
