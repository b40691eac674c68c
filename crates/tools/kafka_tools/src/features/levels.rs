//! The features and metadata versions of Kafka 4.3.1, and the controller's checks of a change of level.

pub(super) const METADATA: &str = "metadata.version";
const KRAFT: &str = "kraft.version";
pub(super) const ELR: &str = "eligible.leader.replicas.version";

/// The metadata versions from [`OLDEST`] on. The last one is not released yet.
const VERSIONS: &str = "3.3-IV3, 3.4-IV0, 3.5-IV0, 3.5-IV1, 3.5-IV2, 3.6-IV0, 3.6-IV1, 3.6-IV2, 3.7-IV0, 3.7-IV1, \
                        3.7-IV2, 3.7-IV3, 3.7-IV4, 3.8-IV0, 3.9-IV0, 4.0-IV0, 4.0-IV1, 4.0-IV2, 4.0-IV3, 4.1-IV0, \
                        4.1-IV1, 4.2-IV0, 4.2-IV1, 4.3-IV0, 4.4-IV0";
pub(super) const OLDEST: i16 = 7;
pub(super) const LATEST: i16 = 30;
/// The metadata version that eligible leader replicas need.
pub(super) const ELR_NEEDS: i16 = 23;

/// The other features in Kafka's order: name, highest level, and the metadata version from which that is the default.
pub(super) const FEATURES: [(&str, i16, i16); 6] = [
    (KRAFT, 1, 21),
    ("transaction.version", 2, 24),
    ("group.version", 1, 22),
    (ELR, 1, 26),
    ("share.version", 1, 28),
    ("streams.version", 1, 29),
];

/// The lowest and the highest level that the cluster supports.
pub(super) fn supported(name: &str) -> (i16, i16) {
    let highest = FEATURES.iter().find(|feature| feature.0 == name).map_or(0, |feature| feature.1);
    if name == METADATA { (OLDEST, LATEST) } else { (0, highest) }
}

/// The level of a new cluster. Its controller quorum is static, which is `kraft.version` 0.
pub(super) fn initial(name: &str) -> i16 {
    if name == KRAFT { 0 } else { supported(name).1 }
}

/// The default levels that go with a metadata version.
pub(super) fn defaults<'a>(version: i16) -> impl Iterator<Item = (&'a str, i16)> {
    FEATURES.into_iter().map(move |(name, highest, since)| (name, if version >= since { highest } else { 0 }))
}

pub(super) fn version_name(level: i16) -> Option<&'static str> {
    VERSIONS.split(", ").nth(usize::try_from(level.checked_sub(OLDEST)?).ok()?)
}

/// `MetadataVersion.fromVersionString`. A release such as `4.0` or `4.0.1` means its last metadata version.
pub(super) fn version_level(text: &str) -> Result<i16, String> {
    let key = text.match_indices('.').nth(1).map_or(text, |(at, _)| &text[..at]);
    let fits = |(level, name): &(i16, &str)| *name == key || (*level <= LATEST && name.split('-').next() == Some(key));
    let found = (OLDEST..).zip(VERSIONS.split(", ")).filter(fits).last().map(|(level, _)| level);
    found.ok_or_else(|| format!("Unknown metadata.version '{text}'. Supported metadata.version are: {VERSIONS}"))
}

/// What a change is allowed to do.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Direction {
    Upgrade,
    SafeDowngrade,
    UnsafeDowngrade,
}

/// `FeatureControlManager.updateFeature`; the error is its message.
pub(super) fn check_update(name: &str, current: i16, level: i16, direction: Direction) -> Result<(), String> {
    let (lowest, highest) = supported(name);
    let is_upgrade = direction == Direction::Upgrade;
    let reason = match name {
        _ if highest == 0 && level != 0 => "Local controller 1 does not support this feature.".to_string(),
        _ if level < lowest || level > highest => {
            format!("Local controller 1 only supports versions {lowest}-{highest}")
        }
        _ if level < current && is_upgrade => {
            "Can't downgrade the version of this feature without setting the upgrade \
                                               type to either safe or unsafe downgrade."
                .to_string()
        }
        _ if level > current && !is_upgrade => "Can't downgrade to a newer version.".to_string(),
        _ if highest == 0 => format!("Feature {name} not found."),
        KRAFT if level < current => "Can't downgrade the version of this feature.".to_string(),
        // The latest version changed the format of the metadata, so there is no way back from it.
        METADATA if level < current => {
            let reason = match direction {
                Direction::UnsafeDowngrade => "Unsafe metadata downgrade is not supported in this version.",
                _ => "Refusing to perform the requested downgrade because it might delete metadata information.",
            };
            return Err(format!("Unsupported metadata.version downgrade from {current} to {level}. {reason}"));
        }
        _ => return Ok(()),
    };
    Err(format!("Invalid update version {level} for feature {name}. {reason}"))
}
