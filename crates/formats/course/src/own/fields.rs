//! Reads a file's tree into types, and goes on after an unknown field to find the others.

use serde::de::DeserializeOwned;
use serde_json::Value;

use super::error::FileError;
use super::source::Source;
use crate::read::{self, Refused};
use crate::tree::{Path, Segment};

/// Each further error takes another pass over the file.
const OTHERS_MAX: usize = 19;

pub(super) fn typed<T: DeserializeOwned>(source: &Source, tree: &mut Value) -> Result<T, FileError> {
    read::typed(source.text(), tree).map_err(|mut refused| {
        let mut error = source.type_error(&refused);
        while error.others.len() < OTHERS_MAX && correct(tree, &refused).is_some() {
            let Err(next) = read::typed::<T>(source.text(), tree) else { break };
            // Any other error may come from a correction.
            error.others.extend(unknown_field(&next).map(|_| source.type_error(&next)));
            refused = next;
        }
        error
    })
}

fn unknown_field(refused: &Refused) -> Option<&str> {
    refused.message.strip_prefix("unknown field `")?.split('`').next()
}

/// Renames an unknown field to the one that was probably meant, or else removes it.
fn correct(tree: &mut Value, refused: &Refused) -> Option<()> {
    let name = unknown_field(refused)?;
    let mut segments = Path::parse(&refused.path).segments;
    segments.pop_if(|last| matches!(last, Segment::Key(key) if *key == name));
    let table = segments.into_iter().try_fold(tree, |value, segment| match segment {
        Segment::Key(key) => value.get_mut(key),
        Segment::Index(index) => value.get_mut(index),
    });
    let fields = table?.as_object_mut()?;
    let value = fields.remove(name)?;
    let allowed: Vec<&str> = refused.message.split('`').skip(3).step_by(2).collect();
    if let Some(meant) = crate::suggest::nearest(name, &allowed) {
        fields.entry(meant).or_insert(value);
    }
    Some(())
}
