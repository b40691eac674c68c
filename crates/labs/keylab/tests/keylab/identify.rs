//! "Which client wrote this?" from text to verdict. `tests/wasm/suites/identify.mjs` tests the statistics.

use keylab::{Diagnosis, Example, Parser, Samples, Verdict};

/// Text above the records, and a record in the notation of `kcat -f`.
const FORMATS: &[(&str, &str)] = &[
    ("", "Partition:%p\t%k\t%s"),
    ("", "Partition:%p\t%k"),
    ("$ kafka-console-consumer.sh --topic orders\n", "CreateTime:%T\tPartition:%p\tOffset:%o\tNO_HEADERS\t%k\t%s"),
    ("", "LogAppendTime:%T\tPartition:%p\tOffset:%o\tDelivery:NOT_PRESENT\tEpoch:0\ttrace:%o,b:c\t%k\t%s"),
    ("", "Partition:%p | %k | %s"),
    ("", "Partition:%p,Offset:%o,%k,%s"),
    ("", "Partition:%p:%k:%s"),
    ("", "Partition:%p-%k-%s"),
    ("", "Partition:%p %k %s"),
    ("", "Partition:%p    %k    %s"),
    ("", "CreateTime:%T        Partition:%p     Offset:%o NO_HEADERS      %k  %s"),
    ("", "Partition:%p     trace:%o,b:c      %k  %s"),
    ("", "%k\t%s\t%p"),
    ("", r#"{"topic":"orders","partition":%p,"offset":%o,"ts":%T,"key":"%k","payload":"x"}"#),
    ("", "{\n  \"key\": \"%k\",\n  \"value\": %s,\n  \"partition\": %p\n}"),
    ("", r#"{"key":"%k","metadata":{"partition":%p}}"#),
    ("% Auto-selecting Consumer mode\n", "%p %k"),
    ("", "%k %p"),
    ("", "%p:%k"),
    ("", "%k:%p"),
    ("", "%k: %p"),
    ("", "%p: %k"),
    ("", "%k=%p"),
    ("", "%k,%p"),
    ("", "%p, %k"),
    ("", "%p|%k"),
    ("", "%k -> %p"),
    ("", "%k => partition %p"),
    ("", "%k (partition %p)"),
    ("", "Partition %p: %k"),
    ("", "[%p] %k"),
    ("", "%p %k %s"),
    ("", "%p %k paid-%o"),
    ("", "%p %k:%s"),
    ("", "%p,%k,%s"),
    ("", "%p:%o:%k:%s"),
    ("", "%p\t%o\t%k\t%s"),
    ("", "%p:%o %k"),
    ("", "%T orders %p %o %k %s"),
    ("", "orders-%p@%o %k"),
    ("", "orders [%p] @ %o: %k"),
    ("", "      1 %p %k"),
    ("", "key=%k partition=%p"),
    ("", "partition=%p,key=%k"),
    ("", "p=%p o=%o k=%k"),
    ("", "Partition:%p\tKey:%k"),
    ("", "Partition: %p\tOffset: %o\tKey: %k\tValue: %s"),
    ("", "Key: %k, Value: %s, Partition: %p"),
    ("", "key %k partition %p"),
    ("", "Topic orders [%p] at offset %o: key %k: %s"),
    ("", "Topic orders[%p], offset: %o, key: %k, payload: 9 bytes: %s"),
    ("", "\nKey (6 bytes): %k\t\nValue (9 bytes): %s\nTimestamp: %T\tPartition: %p\tOffset: %o\n--"),
    ("", "Partition: %p\nKey: %k\nValue: %s"),
    ("", "rowtime: 2026/01/05 10:00:00.000 Z, key: %k, value: %s, partition: %p"),
    ("", "10:00:01 INFO ConsumerRecord(topic = orders, partition = %p, offset = %o, key = %k, value = %s)"),
    ("key,partition\n", "%k,%p"),
    ("key partition\n", "%k %p"),
    ("Export of orders\r\n\r\nOffset;Partition ID;Partition Key\r\n", "%o;%p;\"%k\"\r"),
    ("customer_id,kafka_partition,count\n", "%k,%p.0,1"),
    ("| Partition | Key |\n|---|---|\n", "| %p | `%k` |"),
    (" key | _partition\n-----+-----\n", " %k |   %p"),
    ("PARTITION  OFFSET  KEY\n", "%p          %o      %k"),
];

fn read(text: &str) -> Result<Samples, String> {
    let mut parser = Parser::with_partitions();
    parser.feed(text.as_bytes()).and_then(|()| parser.finish()).map(|it| it.samples).map_err(|it| it.sentence())
}

#[test]
fn a_damaged_first_line_does_not_decide_the_format() {
    let records = String::from_iter((0..12).map(|it| format!("Partition:{}\tOffset:{it}\tuser-{it}\tpaid\n", it % 3)));
    for first in ["Offset:7\tada\tpaid", "Partition:1 \t Offset:7 \t ada \t paid"] {
        assert_eq!(read(&format!("{first}\n{records}")).unwrap(), read(&records).unwrap(), "{first}");
    }
}

#[test]
fn every_format_gives_the_same_samples() {
    let keys: [fn(u32) -> String; 4] = [
        |index| format!("user-{index}"),
        |index| format!("user:{index}"),
        |index| (index * 37 % 101).to_string(),
        |index| format!("{:08x}-e89b-12d3-a456-426614174000", index.wrapping_mul(0x9e37_79b1)),
    ];
    let mut misread = Vec::new();
    for (above, format) in FORMATS {
        for (key, count) in keys.into_iter().zip([12, 3, 5, 1]) {
            let (mut text, mut expected) = (above.to_string(), Samples::default());
            for index in 0..24 {
                let (key, partition, offset) = (key(index), 1 + index * 7 % count, 40 + index / count);
                let line = format.replace("%p", &partition.to_string()).replace("%o", &offset.to_string());
                let line = line.replace("%T", &format!("17670000000{index:02}")).replace("%k", &key);
                text += &(line.replace("%s", &format!(r#"{{"id": {index}, "partition": 77}}"#)) + "\n");
                expected.add(key.as_bytes(), partition).unwrap();
            }
            if read(&text) != Ok(expected) {
                let first = |it: Samples| it.iter().next().map(|it| (String::from_utf8(it.0.into()), it.1));
                misread.push(format!("{format:?} with {}: {:?}", key(1), read(&text).map(first)));
            }
        }
    }
    assert!(misread.is_empty(), "{}", misread.join("\n"));
}

#[test]
fn null_keys_and_messages_are_left_out() {
    for text in [
        "Partition:1\tNew York\tx\nPartition:0\tnull\tx\nPartition:2\tOslo\tx\nProcessed a total of 3 messages",
        "Partition:1     New York        x\nPartition:0     null    x\nPartition:2     Oslo    x",
        "1 New York\n0 \n% Reached end of topic orders [0] at offset 1\n2 Oslo",
        "New York 1\n 0\nOslo 2",
        "New York,1\n,0\nOslo,2",
        "key,partition\nNew York,1\n,0\nLima,-1\nOslo,2\nTotal,3",
        "Key: New York, Partition: 1\nKey: , Partition: 0\nKey: Oslo, Partition: 2",
        r#"[{"partition":1,"key":"New York"},{"partition":0,"key":null},{"partition":2,"key":"Oslo"}]"#,
    ] {
        let expected: [(&[u8], u32, u64); 2] = [(b"Oslo", 2, 1), (b"New York", 1, 1)];
        assert_eq!(read(text).unwrap().iter().collect::<Vec<_>>(), expected, "{text}");
    }
}

fn diagnose(text: &str, partitions: &str) -> Result<Diagnosis, String> {
    let records =
        slices::at_once(Diagnosis::read(text.as_bytes(), Box::new(|_| None))).map_err(|error| error.sentence())?;
    slices::at_once(Diagnosis::of(&records, partitions))
}

#[test]
fn errors_say_what_is_missing() {
    for (text, partitions, expected) in [
        ("user-1\nuser-2", "", "print.partition=true"),
        ("alice\tpaid\nbob\tpaid", "", "print.partition=true"),
        ("Offset:1\talice\t4\nOffset:2\tbob\t5", "", "print.partition=true"),
        ("key,count\nalice,3\nbob,1", "", "print.partition=true"),
        ("Partition:0\tnull\tx", "", "null key"),
        ("alice,7", "6", "at least 8 partitions"),
        ("alice,7", "many", "from 1 to 10,000"),
    ] {
        let result = diagnose(text, partitions).map(|it| it.summary);
        assert!(result.as_ref().is_err_and(|error| error.contains(expected)), "{text}: {result:?}");
    }
}

fn written(id: &str, encoding: &str, count: u32) -> String {
    let (client, encoding) = (
        partitioner::client(id).expect("it is known"),
        partitioner::encoding::Encoding::from_id(encoding).expect("it is known"),
    );
    let line = |key: String| {
        format!(
            "{key},{}\n",
            client.partition(Some(&encoding.encode(&key).expect("the key is valid")), count).expect("the key is valid")
        )
    };
    (0..24).map(|index| line((70_000 + index * index).to_string())).collect()
}

#[test]
fn verdicts_and_their_config_lines() {
    let java = written("java", "text", 6);
    let rotating = |count: u32| (0..48).map(|index| format!("k{index},{}\n", index % count)).collect::<String>();
    for (text, partitions, verdict, line) in [
        (java.clone(), "6", Verdict::OneWriter, ""),
        (java.clone(), "8", Verdict::EarlierCount, ""),
        (java.clone() + &rotating(6)[..40], "6", Verdict::Partial, ""),
        (Example::Grown.text(), "", Verdict::Grown, ""),
        (Example::TwoWriters.text(), "", Verdict::TwoWriters, "partitioner=murmur2_random"),
        (written("sarama", "text", 6) + &java, "6", Verdict::TwoWriters, "sarama.NewMurmur2Partitioner"),
        (written("kafkajs-1", "text", 6) + &java, "6", Verdict::TwoWriters, "Partitioners.DefaultPartitioner"),
        (written("java", "int64", 6) + &java, "6", Verdict::TwoWriters, "StringSerializer"),
        ("alice,1\nalice,4\n".repeat(100), "", Verdict::TooSmall, ""),
        (rotating(3), "3", Verdict::NothingFits, ""),
        (rotating(1), "3", Verdict::OnePartition, ""),
    ] {
        let diagnosis = diagnose(&text, partitions).unwrap();
        assert_eq!(diagnosis.verdict, verdict, "{text}");
        let first = diagnosis.remedies.first().map_or("", |remedy| &remedy.lines[0].text);
        assert!(first.ends_with(line) && first.is_empty() == line.is_empty(), "{first}");
        assert!(diagnosis.draw(picture::Size::new(355.0, 380.0), None).summary.starts_with(&diagnosis.title));
    }
}

#[test]
fn a_lane_counts_the_keys_of_both_writers() {
    let picture = diagnose(&Example::TwoWriters.text(), "").unwrap().draw(picture::Size::new(990.0, 560.0), None);
    // Java puts one key there, and librdkafka three others.
    assert!(picture.items.iter().any(|item| item.label.as_deref() == Some("Partition 3: 4 keys")));
}
