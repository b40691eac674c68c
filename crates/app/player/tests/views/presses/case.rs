//! A series of presses that can be written down, played again and shortened.
//!
//! The first line of a case is `VIEW SCENARIO WIDTHxHEIGHT`, followed by `bare` if the optional layers are off. Each
//! further line is a press. It may end with the simulated time that passes afterwards, such as `+400ms`. A
//! press that starts with `not` must not be offered.

use std::fmt;

use picture::Size;
use views::View;

use super::offers;
use super::session::{Flaw, Session};

#[derive(Clone)]
pub struct Setup {
    pub view: View,
    pub scenario: String,
    pub size: Size,
    /// Whether the view's optional layers are off.
    pub is_bare: bool,
}

#[derive(Clone)]
pub struct Press {
    pub name: String,
    pub wait_ms: u64,
}

#[derive(Clone)]
pub struct Case {
    pub setup: Setup,
    pub presses: Vec<Press>,
}

impl Case {
    pub fn parse(text: &str) -> Case {
        let mut lines = text.lines().filter(|line| !line.starts_with('#'));
        let words: Vec<&str> = lines.next().expect("a case has a first line").split(' ').collect();
        let (width, height) = words[2].split_once('x').expect("the size is WIDTHxHEIGHT");
        let setup = Setup {
            view: View::from_id(words[0]).expect("there is such a view"),
            scenario: words[1].to_owned(),
            size: Size::new(width.parse().expect("a width"), height.parse().expect("a height")),
            is_bare: words.get(3) == Some(&"bare"),
        };
        let press = |line: &str| {
            let (name, wait) = line.strip_suffix("ms").and_then(|rest| rest.rsplit_once(" +")).unwrap_or((line, "0"));
            Press { name: name.to_owned(), wait_ms: wait.parse().expect("a number of milliseconds") }
        };
        Case { setup, presses: lines.map(press).collect() }
    }

    /// Returns the flaws of all presses, or the first press that is missing or wrongly offered.
    pub fn play(&self) -> Result<Vec<Flaw>, &str> {
        let mut session = Session::open(&self.setup);
        let mut flaws = Vec::new();
        for press in &self.presses {
            if let Some(name) = press.name.strip_prefix("not ") {
                match offers::find(session.picture(), name) {
                    Some(_) => return Err(&press.name),
                    None => continue,
                }
            }
            let offer = offers::find(session.picture(), &press.name).ok_or(press.name.as_str())?;
            flaws.extend(session.press(&offer.action, press.wait_ms));
        }
        Ok(flaws)
    }

    /// Removes the presses that are not needed to cause a flaw of this kind. Returns the rest, with their flaw.
    pub fn shortened(&self, mut flaw: Flaw) -> (Case, Flaw) {
        let mut shortest = self.clone();
        // Most presses are irrelevant, so long stretches are tried before single presses.
        for length in [32, 16, 8, 4, 2, 1, 1] {
            let mut start = 0;
            while start + length < shortest.presses.len() {
                let mut shorter = shortest.clone();
                shorter.presses.drain(start..start + length);
                let flaws = shorter.play().unwrap_or_default();
                match flaws.into_iter().find(|found| found.kind == flaw.kind) {
                    Some(found) => (shortest, flaw) = (shorter, found),
                    None => start += length,
                }
            }
        }
        (shortest, flaw)
    }
}

impl fmt::Display for Case {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Setup { view, scenario, size, is_bare } = &self.setup;
        let layers = if *is_bare { " bare" } else { "" };
        writeln!(out, "{} {scenario} {}x{}{layers}", view.id(), size.width, size.height)?;
        for Press { name, wait_ms } in &self.presses {
            match wait_ms {
                0 => writeln!(out, "{name}")?,
                _ => writeln!(out, "{name} +{wait_ms}ms")?,
            }
        }
        Ok(())
    }
}
