//! Loads the files and folders that the user drops or chooses. [`Selection`] decides which files are relevant.
//!
//! The folder API is called through `Reflect`, because typed bindings would enlarge the script that every page
//! downloads.

use engine::InputError;
use import::Files;
use import::repository::{BYTES_READ_MAX, Selection, comes_first};
use js_sys::{Array, Function, Promise, Reflect, Uint8Array};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, DataTransfer, File};

const REFUSED: &str = "the browser cannot read it";

/// A file or a folder.
pub struct Chosen {
    /// The path, starting at the folder that the user chose. A folder's path ends with a slash.
    path: String,
    /// A `File` or a `FileSystemEntry`.
    handle: JsValue,
}

impl Chosen {
    /// Converts the result of a file picker. For a folder, the picker returns a flat list of all files in it.
    pub fn of_files(files: Vec<File>) -> Vec<Chosen> {
        files.into_iter().map(Chosen::of_file).collect()
    }

    /// Collects the dropped files and folders. The browser allows this only during the event.
    pub fn of_transfer(data: &DataTransfer) -> Vec<Chosen> {
        let chosen = |item: JsValue| match call(&item, "webkitGetAsEntry", &[]) {
            Ok(entry) if is_folder(&entry) => Some(Chosen::of_entry("", entry)),
            _ => call(&item, "getAsFile", &[]).ok()?.dyn_into().ok().map(Chosen::of_file),
        };
        Array::from(&property(data, "items")).iter().filter_map(chosen).collect()
    }

    /// Returns the file, or `None` if this is a folder.
    pub fn file(&self) -> Option<File> {
        self.handle.dyn_ref().cloned()
    }

    fn of_file(file: File) -> Chosen {
        let path = property(&file, "webkitRelativePath").as_string().filter(|path| !path.is_empty());
        Chosen { path: path.unwrap_or_else(|| file.name()), handle: file.into() }
    }

    fn of_entry(folder: &str, entry: JsValue) -> Chosen {
        let name = property(&entry, "name").as_string().unwrap_or_default();
        Chosen { path: format!("{folder}{name}{}", if is_folder(&entry) { "/" } else { "" }), handle: entry }
    }

    async fn children(&self) -> Result<Vec<Chosen>, JsValue> {
        let (reader, mut children) = (call(&self.handle, "createReader", &[])?, Vec::new());
        loop {
            let batch = Array::from(&call_with_callbacks(&reader, "readEntries").await?);
            if batch.length() == 0 {
                return Ok(children);
            }
            children.extend(batch.iter().map(|entry| Chosen::of_entry(&self.path, entry)));
        }
    }

    async fn bytes(&self) -> Result<Vec<u8>, JsValue> {
        let file = match self.handle.is_instance_of::<File>() {
            true => self.handle.clone(),
            false => call_with_callbacks(&self.handle, "file").await?,
        };
        let start: Blob = call(&file, "slice", &[0.into(), (BYTES_READ_MAX as f64).into()])?.unchecked_into();
        let bytes = Uint8Array::new(&JsFuture::from(start.array_buffer()).await?).to_vec();
        Ok(ui::text_decoder::in_utf8(&bytes).into_owned())
    }
}

/// Reads the files that are relevant to Kafka.
pub async fn read(chosen: Vec<Chosen>) -> Result<Files, InputError> {
    let (mut selection, mut stack) = (Selection::new(), stacked(chosen));
    while let Some(next) = stack.pop().filter(|_| !selection.is_full()) {
        let path = &next.path;
        let Some((root, below)) = path.split_once('/') else {
            let unreadable = |_| InputError::new("file.unreadable", format!("The browser cannot read {path}."));
            selection.add_named(path, &next.bytes().await.map_err(unreadable)?);
            continue;
        };
        selection.start_folder(root);
        if !below.is_empty() && !selection.wants(path) {
            continue;
        }
        let result = match path.ends_with('/') {
            true => next.children().await.map(|children| stack.extend(stacked(children))),
            false => next.bytes().await.map(|bytes| selection.add(path, &bytes)),
        };
        if result.is_err() {
            selection.add_unreadable(path, REFUSED);
        }
    }
    selection.finish()
}

/// Sorts the files so that `pop` returns `logarium.toml` and `.gitignore` files first, shortest path first.
fn stacked(mut chosen: Vec<Chosen>) -> Vec<Chosen> {
    chosen.sort_by_key(|it| (comes_first(&it.path), std::cmp::Reverse(it.path.len())));
    chosen
}

fn is_folder(entry: &JsValue) -> bool {
    property(entry, "isDirectory").as_bool() == Some(true)
}

fn property(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}

fn call(object: &JsValue, method: &str, arguments: &[JsValue]) -> Result<JsValue, JsValue> {
    property(object, method).dyn_into::<Function>()?.apply(object, &Array::from_iter(arguments))
}

async fn call_with_callbacks(object: &JsValue, method: &str) -> Result<JsValue, JsValue> {
    let mut started = Ok(JsValue::UNDEFINED);
    let promise = Promise::new(&mut |resolve, reject| started = call(object, method, &[resolve.into(), reject.into()]));
    started?;
    JsFuture::from(promise).await
}
