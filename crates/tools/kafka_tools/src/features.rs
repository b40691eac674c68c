//! kafka-features.sh: describes feature levels, explains them, and checks changes. Follows `FeatureCommand` of 4.3.1.
//!
//! Simplified: feature levels are fixed when a scenario starts, so kafka-features.sh checks an upgrade or downgrade but
//! does not apply it.

mod arguments;
mod levels;

use engine::{Observer, Timeline};

use crate::Printed;
use crate::client::{API_TIMEOUT, live_brokers, read};
use crate::exception::Exception;
use crate::java_order::{hash_order, string_hash};
use arguments::Arguments;
pub(crate) use arguments::COMMANDS;
use levels::{Direction, ELR, ELR_NEEDS, FEATURES, LATEST, METADATA, version_level, version_name};

/// Runs the tool.
pub(crate) fn run<O: Observer>(timeline: &mut Timeline<O>, words: &[String]) -> Printed {
    // The tool ends these messages without a line feed.
    let wrong = |text: &str| Printed {
        exit: 1,
        stderr: format!("Command line error: {text}. Type --help for help."),
        ..Printed::default()
    };
    let arguments = match Arguments::read(words) {
        Ok(arguments) => arguments,
        Err(text) => return wrong(&text),
    };
    let mut printed = Printed::default();
    let result = match arguments.command {
        _ if arguments.has("--help") => {
            printed.out(&format!("usage: kafka-features --bootstrap-server <host:port> {{{}}}\n", COMMANDS.join(",")));
            Ok(())
        }
        "version-mapping" => version_mapping(arguments.last("--release-version"), &mut printed),
        "feature-dependencies" => {
            arguments.all("--feature").into_iter().try_for_each(|feature| dependencies(feature, &mut printed))
        }
        _ if !arguments.has("--bootstrap-server") && !arguments.has("--bootstrap-controller") => {
            return wrong("You must specify either --bootstrap-controller or --bootstrap-server.");
        }
        "describe" => describe(timeline, arguments.last("--node-id").and_then(|id| id.parse().ok()), &mut printed),
        _ => update(timeline, &arguments, &mut printed),
    };
    if let Err(text) = result {
        printed.exit = 1;
        printed.err(&format!("{text}\n"));
    }
    printed
}

fn finalized<O: Observer>(timeline: &Timeline<O>, name: &str) -> i16 {
    timeline.scenario().cluster.features.get(name).map_or_else(|| levels::initial(name), |level| level.cast_signed())
}

fn describe<O: Observer>(timeline: &mut Timeline<O>, node: Option<i32>, printed: &mut Printed) -> Result<(), String> {
    if let Some(id @ ..0) = node {
        return Err(format!("Invalid node id {id}: must be non-negative."));
    }
    let snapshot = read(timeline, "describeFeatures", API_TIMEOUT).map_err(|error| error.line())?;
    if node.is_some_and(|id| !live_brokers(&snapshot).contains(&id.cast_unsigned())) {
        let deadline = timeline.now() + API_TIMEOUT;
        timeline.advance_to(deadline);
        return Err(Exception::timeout("describeFeatures").line());
    }
    let mut names: Vec<&str> = FEATURES.iter().map(|feature| feature.0).chain([METADATA]).collect();
    names.sort_unstable();
    for name in names {
        let (lowest, highest) = levels::supported(name);
        let [lowest, highest, level] = [lowest, highest, finalized(timeline, name)]
            .map(|level| version_name(level).filter(|_| name == METADATA).map_or(level.to_string(), str::to_string));
        printed.out(&format!(
            // Simplified: the epoch that kafka-features.sh prints is a counter of the simulation. Kafka prints an
            // offset in the metadata log.
            "Feature: {name:<40}  SupportedMinVersion: {lowest:<15}  SupportedMaxVersion: {highest:<15}  \
             FinalizedVersionLevel: {level:<15}  Epoch: {}\n",
            snapshot.moment.sequence
        ));
    }
    Ok(())
}

fn version_mapping(release: Option<&str>, printed: &mut Printed) -> Result<(), String> {
    let release = release.or(version_name(LATEST)).unwrap_or_default();
    let version = version_level(release)?;
    printed.out(&format!("{METADATA}={version} ({release})\n"));
    levels::defaults(version).for_each(|(name, level)| printed.out(&format!("{name}={level}\n")));
    Ok(())
}

fn dependencies(feature: &str, printed: &mut Printed) -> Result<(), String> {
    let (name, level) = name_and_level(feature)?;
    let highest = levels::supported(name).1;
    printed.out(&match name {
        METADATA => {
            let version = version_name(level).ok_or_else(|| format!("Unknown metadata.version {level}"))?;
            format!("{name}={level} ({version}) has no dependencies.\n")
        }
        _ if highest == 0 => return Err(format!("Unknown feature: {name}")),
        _ if level < 0 || level > highest => return Err(format!("No feature:{name} with feature level {level}")),
        ELR if level > 0 => {
            let version = version_name(ELR_NEEDS).unwrap_or_default();
            format!("{name}={level} requires:\n    {METADATA}={ELR_NEEDS} ({version})\n")
        }
        _ => format!("{name}={level} has no dependencies.\n"),
    });
    Ok(())
}

fn name_and_level(text: &str) -> Result<(&str, i16), String> {
    let wrong = |reason: &str| format!("Can't parse feature=level string {text}: {reason}.");
    let (name, level) = text.split_once('=').ok_or_else(|| wrong("equals sign not found"))?;
    let level = level.trim();
    Ok((name.trim(), level.parse().map_err(|_| wrong(&format!("unable to parse {level} as a short")))?))
}

/// The levels that `upgrade`, `downgrade` or `disable` asks for.
fn requested<'a>(arguments: &Arguments<'a>, printed: &mut Printed) -> Result<Vec<(&'a str, i16)>, String> {
    let is_upgrade = arguments.command == "upgrade";
    let mut updates: Vec<(&str, i16)> = Vec::new();
    if let Some(release) = arguments.last("--release-version") {
        if arguments.has("--metadata") || arguments.has("--feature") {
            return Err("Can not specify `release-version` with other feature flags.".to_string());
        }
        let version = version_level(release)?;
        updates.push((METADATA, version));
        updates.extend(levels::defaults(version).filter(|(_, level)| !is_upgrade || *level > 0));
    }
    if let Some(version) = arguments.last("--metadata") {
        printed.out(" `metadata` flag is deprecated and may be removed in a future release.\n");
        updates.push((METADATA, version_level(version)?));
    }
    for feature in arguments.all("--feature") {
        let (name, level) = if arguments.command == "disable" { (feature, 0) } else { name_and_level(feature)? };
        return Err(match level {
            0 if is_upgrade => "The upgradeType flag should be set to SAFE_DOWNGRADE or UNSAFE_DOWNGRADE when the \
                                provided maxVersionLevel:0 is < 1."
                .to_string(),
            ..0 => "Cannot specify a negative version level.".to_string(),
            _ if updates.iter().any(|(other, _)| *other == name) => {
                format!("Feature {name} was specified more than once.")
            }
            _ => {
                updates.push((name, level));
                continue;
            }
        });
    }
    if updates.is_empty() {
        return Err(format!("You must specify at least one feature to {}", arguments.command));
    }
    Ok(updates)
}

fn update<O: Observer>(timeline: &mut Timeline<O>, arguments: &Arguments, printed: &mut Printed) -> Result<(), String> {
    let (verb, is_dry_run) = (arguments.command, arguments.has("--dry-run"));
    let direction = match verb {
        "upgrade" => Direction::Upgrade,
        _ if arguments.has("--unsafe") => Direction::UnsafeDowngrade,
        _ => Direction::SafeDowngrade,
    };
    let mut updates = hash_order(requested(arguments, printed)?, |(name, _)| string_hash(name));
    read(timeline, "updateFeatures", API_TIMEOUT).map_err(|error| error.line())?;
    let checked = updates
        .iter()
        .try_for_each(|(name, level)| levels::check_update(name, finalized(timeline, name), *level, direction));
    if checked.is_ok() && !is_dry_run && updates.iter().any(|(name, level)| finalized(timeline, name) != *level) {
        return Err(format!("{verb} is not simulated. Set feature levels in the scenario instead."));
    }
    updates.sort_unstable();
    for (name, level) in &updates {
        let target = if verb == "disable" { String::new() } else { format!(" to {level}") };
        printed.out(&match &checked {
            Ok(()) => format!("{name} {} {verb}d{target}.\n", if is_dry_run { "can be" } else { "was" }),
            Err(reason) => format!(
                "{} not {verb} {name}{target}. The update failed for all features since the following feature had an \
                 error: {reason}\n",
                if is_dry_run { "Can" } else { "Could" }
            ),
        });
    }
    checked.map_err(|_| format!("{0} out of {0} operation(s) failed.", updates.len()))
}

#[cfg(test)]
mod tests {
    use engine::{Scenario, Timeline};

    fn run(line: &str) -> (i32, String) {
        let mut scenario = Scenario::empty(1);
        scenario.cluster.features.insert("transaction.version".to_string(), 1);
        let mut timeline = Timeline::new(scenario, ()).expect("a valid scenario");
        let printed = crate::harness::run(&mut timeline, &format!("kafka-features.sh {line}"));
        (printed.exit, printed.text().split_whitespace().collect::<Vec<_>>().join(" "))
    }

    #[test]
    fn levels_are_those_of_the_scenario() {
        let line =
            "Feature: transaction.version SupportedMinVersion: 0 SupportedMaxVersion: 2 FinalizedVersionLevel: 1";
        assert!(run("--bootstrap-server b describe").1.contains(line));
    }

    #[test]
    fn a_change_is_checked_but_not_applied() {
        let upgrade = "--bootstrap-server b upgrade --feature transaction.version=2";
        assert_eq!(run(&format!("{upgrade} --dry-run")), (0, "transaction.version can be upgraded to 2.".to_string()));
        let refusal = "upgrade is not simulated. Set feature levels in the scenario instead.";
        assert_eq!(run(upgrade), (1, refusal.to_string()));
    }

    #[test]
    fn only_commands_that_ask_the_cluster_need_a_server() {
        assert_eq!((run("describe").0, run("version-mapping").0), (1, 0));
    }
}
