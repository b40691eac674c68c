//! Implements `selectFiles`, which finds the files that configure Kafka and concatenates them. The caller provides
//! callbacks that list folders and read files.

use import::repository::{BYTES_READ_MAX, Selection, comes_first};
use js_sys::{Array, Error, Function, Uint8Array};
use ui::js_error;
use wasm_bindgen::{JsCast, JsValue};

/// Selects and concatenates the files under `paths`. Folder paths end with a slash. Returns an error if one of the
/// given paths cannot be read.
pub fn select_files(paths: &Array, exclude: &Array, list: &Function, read: &Function) -> Result<String, JsValue> {
    let mut selection = Selection::new();
    for glob in exclude.iter().filter_map(|glob| glob.as_string()) {
        selection.exclude(&glob).map_err(|error| js_error::to_js(&error))?;
    }
    for path in paths.iter().filter_map(|path| path.as_string()) {
        if selection.is_full() {
            break;
        } else if path.ends_with('/') {
            selection.start_folder(&path);
            walk(entries(list, &path)?, list, read, &mut selection);
        } else {
            selection.add_named(&path, &bytes(read, &path)?);
        }
    }
    selection.finish().map(|files| files.joined()).map_err(|error| js_error::to_js(&error))
}

fn walk(mut open: Vec<String>, list: &Function, read: &Function, selection: &mut Selection) {
    while let Some(path) = open.pop() {
        let result = match (selection.wants(&path), path.ends_with('/')) {
            (false, _) => Ok(()),
            (true, true) => entries(list, &path).map(|entries| open.extend(entries)),
            (true, false) => bytes(read, &path).map(|bytes| selection.add(&path, &bytes)),
        };
        if let Err(error) = result {
            let cause = error.dyn_ref::<Error>().and_then(|error| error.message().as_string());
            selection.add_unreadable(&path, cause.as_deref().unwrap_or("unknown error"));
        }
    }
}

/// Lists a folder's entries for use as a stack. Entries that must be read first, such as `.gitignore`, come last.
fn entries(list: &Function, folder: &str) -> Result<Vec<String>, JsValue> {
    let names: Array = list.call1(&JsValue::NULL, &folder.into())?.dyn_into()?;
    let mut names: Vec<String> = names.iter().filter_map(|name| name.as_string()).collect();
    names.sort_by_cached_key(|name| (!comes_first(name), name.clone()));
    Ok(names.iter().rev().map(|name| format!("{folder}{name}")).collect())
}

fn bytes(read: &Function, path: &str) -> Result<Vec<u8>, JsValue> {
    let limit = BYTES_READ_MAX as u32;
    let bytes: Uint8Array = read.call2(&JsValue::NULL, &path.into(), &limit.into())?.unchecked_into();
    Ok(ui::text_decoder::in_utf8(&bytes.subarray(0, limit).to_vec()).into_owned())
}
