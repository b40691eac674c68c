//! The error messages for invalid plans and changes.

use assignlab::{Change, Member, Plan, Settings, Subscription, Topic};

use crate::history;

/// Checks the error message for a link.
#[track_caller]
fn check(link: &str, expected: &str) {
    let text = Settings::from_link(link).expect_err(link).to_string();
    assert_eq!(text.strip_prefix("The link cannot be opened. ").unwrap_or(&text), expected, "{link}");
}

#[test]
fn kafka_refuses_in_its_own_words() {
    check(
        "topics=orders:6&do=grow:orders:6",
        "The topic orders currently has 6 partition(s); 6 would not be an increase.",
    );
    check(
        "topics=orders:6&do=grow:orders:3",
        "The topic orders currently has 6 partition(s); 3 would not be an increase.",
    );
    check("topics=orders:6&do=create:orders:3", "Topic 'orders' already exists.");
    check("topics=orders:6,orders:3", "Topic 'orders' already exists.");
}

#[test]
fn an_invalid_name_gets_the_naming_rule() {
    let letters = "letters, digits, dots, dashes or underscores";
    check("members=A B", &format!("A consumer name must be 1 to 24 {letters}, not \"A B\"."));
    check("members=A:i/1", &format!("A group.instance.id must be 1 to 24 {letters}, not \"i/1\"."));
    check("members=A::r.1", "A rack name must be 1 to 24 letters, digits, dashes or underscores, not \"r.1\".");
    check("topics=..:1", &format!("A topic name must be 1 to 40 {letters}, not \"..\"."));
    check("topics=:1", &format!("A topic name must be 1 to 40 {letters}, not \"\"."));
    check("members=A,A", "The group already has a consumer A. Choose another name.");
    check("members=A&do=leave:B", "The group has no consumer \"B\".");
    check("members=A:::payments", "There is no topic \"payments\".");
    check("topics=a:1&members=A:::a~a", "The subscription of A lists a twice.");
    check(
        "members=A:i1,B:i1",
        "A already uses the group.instance.id i1. In Kafka, the new consumer would replace it and A would be fenced.",
    );
}

#[test]
fn limits_say_what_to_do() {
    check("topics=a:0", "The lab supports 1 to 100 partitions per topic, not 0.");
    check("topics=a:101", "The lab supports 1 to 100 partitions per topic, not 101.");
    check("topics=a:100,b:100,c:41", "The topics would have 241 partitions in total. The lab supports at most 240.");
    check("topics=a:1,b:1,c:1,d:1,e:1,f:1,g:1,h:1,i:1", "The lab supports at most 8 topics. Delete one first.");
    let members: Vec<String> = (0..25).map(|number| format!("m{number}")).collect();
    check(&format!("members={}", members.join(",")), "The lab supports at most 24 consumers. Remove one first.");
    let changes = vec!["join:B,leave:B"; 21].join(",");
    check(
        &format!("members=A&do={changes}"),
        "The lab keeps at most 40 changes. Choose \"Start from here\" to continue.",
    );
}

#[test]
fn a_refused_change_leaves_the_history_as_it_is() {
    let mut history = history("topics=orders:6&members=A&do=join:B&at=0");
    let before = history.clone();
    assert!(history.act(Change::Join(Member::new("A"))).is_err());
    assert!(history.act(Change::Leave { member: "B".into() }).is_err());
    assert!(history.amend(|plan| plan.topics[0].partitions = 0).is_err());
    let nothing = Plan { topics: vec![Topic::new("a", 0)], ..Plan::default() };
    assert!(assignlab::History::new(nothing).is_err());
    assert_eq!(history, before);
}

#[test]
fn a_different_change_discards_the_later_steps() {
    let mut history = history("topics=orders:6&members=A&do=join:B,join:C&at=0");
    history.act(Change::Join(Member::new("B"))).unwrap();
    assert_eq!((history.at(), history.steps().len()), (1, 3));
    history.act(Change::Subscribe { member: "A".into(), subscription: Subscription::Named(vec![]) }).unwrap();
    assert_eq!((history.at(), history.steps().len(), history.next()), (2, 3, None));
    assert_eq!(history.ids(), ["A", "B"]);
    assert_eq!(history.restarted().step().plan, history.step().plan);
}

#[test]
fn racks_are_amended_from_the_start_on() {
    let mut history = history("topics=orders:2:a.b&members=A&do=join:B,leave:B,join:B&at=1");
    let rack = |plan: &mut Plan| {
        let index = plan.member("B");
        index.into_iter().for_each(|index| plan.members[index].rack = Some("a".into()));
    };
    history.amend(rack).unwrap();
    assert_eq!(history.at(), 1);
    let racks: Vec<_> =
        history.steps().iter().map(|step| step.plan.members.last().and_then(|member| member.rack.clone())).collect();
    assert_eq!(racks, [None, Some("a".to_owned()), None, Some("a".to_owned())]);
}
