//! Every goal of the course can be met with actions, switches and the terminal alone.
//!
//! A case starts with `SCENARIO: title`, and its other lines are [steps](crate::steps). Those after `+` are the
//! solution. The checks after `?` must hold with the solution, and fail in the same run without it.

use crate::Page;

fn solve(case: &str) -> Result<(), String> {
    let name = case.split(':').next().unwrap_or_default();
    for is_solved in [true, false] {
        let (mut page, mut verdict) = (Page::of(name), Ok(()));
        for line in case.lines().skip(1) {
            match line.split_at(2) {
                ("+ ", _) if !is_solved => {}
                ("? ", checks) => verdict = verdict.and(page.check(checks)),
                (_, steps) => page.take(steps)?,
            }
        }
        match verdict {
            Ok(()) if !is_solved => return Err("it holds without the solution".to_owned()),
            Err(error) if is_solved => return Err(error),
            _ => {}
        }
    }
    Ok(())
}

fn solve_all(file: &str) {
    let failure = |case: &str| Some(format!("{}\n    {}", case.lines().next()?, solve(case).err()?));
    let failures: Vec<String> = crate::steps::cases(file).split("\n\n").filter_map(failure).collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn the_goals_about_keys_and_groups_can_be_met() {
    solve_all("keys-and-groups.txt");
}

#[test]
fn the_goals_about_delivery_and_brokers_can_be_met() {
    solve_all("delivery-and-brokers.txt");
}

#[test]
fn commands_survive_a_switch() {
    solve_all("switches.txt");
}
