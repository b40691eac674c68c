//! Tests the different ways in which authors write values in a lesson file.

use course::OwnLesson;

const LESSON: &str = "title = 'T'
settings = { delay = 'TIME' }
[scenario]
[[step]]
caption = 'C'
ask = 'used'
action = { label = 'Go', run_to = 'TIME' }
done = { when = 'time', at = 'TIME' }
[[step]]
caption = 'C'
[step.goal]
task = 'Wait.'
hint = 'Press Wait.'
solution = ['Wait']
within = 'TIME'
done = { when = 'time', at = 'TIME' }
[[prediction]]
id = 'used'
question = 'How many?'
compute = { what = 'value', path = 'topic/t/partitions', at = 'TIME', most = 9 }
";

#[test]
fn every_time_takes_the_same_spellings() {
    let read = |time| OwnLesson::read("lesson.toml", LESSON.replace("TIME", time).as_bytes()).expect(time).lesson;
    for time in ["1.5 seconds", "1,5s", "1,500 ms"] {
        assert_eq!(read(time), read("1500 ms"), "{time}");
    }
}

#[test]
fn a_list_does_not_stand_for_a_table() {
    let refused = course::read::toml::<course::Step>("caption = 'C'\naction = ['Kill']").expect_err("it is a list");
    assert_eq!((refused.path.as_str(), refused.line), ("action", Some(2)));
}
