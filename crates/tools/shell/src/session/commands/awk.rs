//! `awk` for one-liners: patterns, fields, variables, arrays, conditions and loops, but no functions of its own.

mod machine;
mod program;

use super::Call;
use crate::interrupt::Interrupt;
use crate::patterns::unescape;
use crate::session::interpreter::Status;
use machine::{Machine, Value};
use program::{Pattern, Rule, Statement};

pub(super) fn awk(call: &mut Call<'_, '_>) -> Status {
    let flags = call.flags("F: v:")?;
    let (text, paths) = flags.operands.split_first().ok_or(Interrupt::Failed(2, "no program given".into()))?;
    let rules = program::parse(text)?;
    let mut machine = Machine::new(call);
    machine.set("FS", Value::Text(unescape(flags.value("F").unwrap_or(" "))));
    for (name, value) in flags.values("v").into_iter().filter_map(|pair| pair.split_once('=')) {
        machine.set(name, Value::Input(unescape(value)));
    }
    // `exit` skips the rest of the input, but not the END rules.
    let status = exit_status(run_main(&mut machine, &rules, paths), 0)?;
    let mut ends = rules.iter().filter(|rule| matches!(rule.pattern, Pattern::End));
    exit_status(ends.try_for_each(|rule| execute(&mut machine, &rule.action)), status)
}

fn exit_status(ended: Result<(), Interrupt>, otherwise: i32) -> Status {
    match ended {
        Err(Interrupt::Exit(status)) => Ok(status),
        Ok(()) | Err(Interrupt::Continue(_)) => Ok(otherwise),
        Err(other) => Err(other),
    }
}

fn run_main(machine: &mut Machine<'_, '_, '_>, rules: &[Rule], paths: &[String]) -> Result<(), Interrupt> {
    let is_begin = |rule: &&Rule| matches!(rule.pattern, Pattern::Begin);
    rules.iter().filter(is_begin).try_for_each(|rule| execute(machine, &rule.action))?;
    if rules.iter().all(|rule| is_begin(&rule)) {
        return Ok(());
    }
    let mut in_range = vec![false; rules.len()];
    let mut total = 0.0;
    for path in super::or_standard_input(paths) {
        for (number, line) in (1..).zip(machine.call.read(path)?.split_terminator('\n')) {
            total += 1.0;
            machine.set("NR", Value::Number(total));
            machine.set("FNR", Value::Number(f64::from(number)));
            machine.set_record(line.to_string())?;
            match run_rules(machine, rules, &mut in_range) {
                Err(Interrupt::Continue(_)) => {}
                ended => ended?,
            }
        }
    }
    Ok(())
}

fn run_rules(machine: &mut Machine<'_, '_, '_>, rules: &[Rule], in_range: &mut [bool]) -> Result<(), Interrupt> {
    for (rule, is_in_range) in rules.iter().zip(in_range) {
        let Pattern::Lines(conditions) = &rule.pattern else { continue };
        if *is_in_range || conditions.first().map_or(Ok(true), |first| machine.holds(first))? {
            *is_in_range = !conditions.get(1).map_or(Ok(true), |last| machine.holds(last))?;
            execute(machine, &rule.action)?;
        }
    }
    Ok(())
}

fn execute(machine: &mut Machine<'_, '_, '_>, statement: &Statement) -> Result<(), Interrupt> {
    machine.call.shell.budget.awk_step()?;
    match statement {
        Statement::Block(statements) => statements.iter().try_for_each(|statement| execute(machine, statement))?,
        Statement::Evaluate(expression) => drop(machine.value(expression)?),
        Statement::Print { is_formatted, items } => {
            let text = if *is_formatted { machine.formatted(items)? } else { machine.line(items)? };
            machine.call.print(&text)?;
        }
        Statement::If { condition, branches } => {
            let branch = &branches[usize::from(!machine.holds(condition)?)];
            execute(machine, branch)?;
        }
        Statement::While { condition, body } => {
            while machine.holds(condition)? {
                execute(machine, body)?;
            }
        }
        Statement::ForIn { name, array, body } => {
            for key in machine.keys(array) {
                machine.set(name, Value::Input(key));
                execute(machine, body)?;
            }
        }
        Statement::Next => return Err(Interrupt::Continue(1)),
        Statement::Exit(None) => return Err(Interrupt::Exit(0)),
        Statement::Exit(Some(status)) => return Err(Interrupt::Exit(i32::from(machine.value(status)?.number() as u8))),
    }
    Ok(())
}
