//! Links survive a round trip, and invalid ones get a clear error.

use assignlab::{Assignor, SAMPLES, Settings};

fn text(settings: &Settings) -> String {
    settings.fields().iter().map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join("&")
}

#[track_caller]
fn check(link: &str, expected: &str) {
    let result = Settings::from_link(link).map(|settings| text(&settings));
    assert_eq!(result.unwrap_or_else(|error| error.to_string()), expected);
}

#[test]
fn every_field_survives_the_link() {
    let link = "v=1&topics=orders:6:a~b.c,payments:3&members=A,B:i1:a,C:::orders,D::b:-\
                &do=join:E:i2,subscribe:C:orders~payments,subscribe:D:*,create:new:2:a.b,grow:orders:7,delete:payments,leave:B\
                &at=3&show=client-range,server-range&links=yes";
    check(link, link);
    check("show=share-simple,client-range", "v=1&topics=&members=&show=client-range,share-simple");
    check("members=A&at=9", "v=1&topics=&members=A");
}

#[test]
fn the_samples_are_valid_histories() {
    for (title, link) in SAMPLES {
        let settings = Settings::from_link(link).unwrap_or_else(|error| panic!("{title}: {error}"));
        assert_eq!(text(&settings), format!("v=1&{link}"), "{title}");
        let results = settings.history.steps().iter().flat_map(|step| &step.outcomes);
        assert!(results.into_iter().all(|outcome| outcome.error.is_none()), "{title}");
    }
    assert_eq!(Settings::default().shown, Assignor::current());
}

#[test]
fn a_link_that_cannot_be_read_says_why() {
    let page = "Reload the page, or open the link on the site that created it.";
    check("v=2", &format!("This link has format version 2, but this page supports only version 1. {page}"));
    check("topic=a:1", "The link has an unknown parameter \"topic\".");
    check(
        "topics=a",
        "The link has an invalid parameter topics=a. Expected topic names and partition counts, such as orders:6,payments:3.",
    );
    check(
        "members=A:b:c:d:e",
        "The link has an invalid parameter members=A:b:c:d:e. Expected consumer names, such as A,B.",
    );
    check(
        "do=jump:C",
        "The link has an invalid parameter do=jump:C. Expected changes, such as join:C,leave:B,grow:orders:8.",
    );
    check(
        "do=grow:orders",
        "The link has an invalid parameter do=grow:orders. Expected changes, such as join:C,leave:B,grow:orders:8.",
    );
    check("at=x", "The link has an invalid parameter at=x. Expected the number of a step, 0 for the start.");
    check("show=rack", "The link has an invalid parameter show=rack. Expected assignor names, such as client-range.");
    check("links=no", "The link has an invalid parameter links=no. Expected yes.");
}

#[test]
fn a_thousand_mutations_give_settings_or_an_error() {
    let seed = "v=1&topics=orders:6:a~b.c,payments:3&members=A,B:i1:a,C:::orders&do=join:E:i2,grow:orders:7,leave:B&at=2&links=yes";
    let mut state = 7_u64;
    let mut next = |end: usize| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) as usize % end
    };
    let mut read = 0;
    for _ in 0..1_000 {
        let mut bytes = seed.as_bytes().to_vec();
        for _ in 0..1 + next(3) {
            let index = next(bytes.len());
            match next(3) {
                0 => bytes[index] = b"abA:,~.&=-*019\xc3"[next(15)],
                1 => drop(bytes.remove(index)),
                _ => bytes.insert(index, b":,~.&="[next(6)]),
            }
        }
        let link = String::from_utf8_lossy(&bytes);
        if let Ok(settings) = Settings::from_link(&link) {
            read += 1;
            assert_eq!(Settings::from_link(&text(&settings)), Ok(settings), "{link}");
        }
    }
    assert!(read > 20, "{read} of the mutations can be read");
}
