//! Reads the files that a user has chosen or dropped as text for the importer.

use engine::InputError;
use import::file::{self, FileText};
use wasm_bindgen_futures::JsFuture;

/// The files as one text, with a heading before each.
pub async fn read_all(files: &[web_sys::File]) -> Result<FileText, InputError> {
    let mut texts = Vec::new();
    for file in files {
        let named = |mut error: InputError| {
            error.message = format!("{}: {}", file.name(), error.message);
            error
        };
        texts.push((file.name(), read(file).await.map_err(named)?));
    }
    Ok(import::Files::named(texts).joined())
}

/// Reads one file as text.
pub async fn read(file: &web_sys::File) -> Result<FileText, InputError> {
    file::check_size(file.size() as usize)?;
    let unreadable = |_| InputError::new("file.unreadable", format!("The browser cannot read {}.", file.name()));
    let buffer = JsFuture::from(file.array_buffer()).await.map_err(unreadable)?;
    file::decode(&js_sys::Uint8Array::new(&buffer).to_vec())
}
