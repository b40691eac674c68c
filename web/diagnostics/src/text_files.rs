//! Reads the files that a user has chosen or dropped as text for the importer.

use engine::InputError;
use import::file;
use ui::text_decoder;
use wasm_bindgen_futures::JsFuture;

/// The files as one text, with a heading before each.
pub async fn read_all(files: &[web_sys::File]) -> Result<String, InputError> {
    let mut texts = Vec::new();
    for file in files {
        texts.push((file.name(), read(file).await?));
    }
    Ok(import::Files::named(texts).joined())
}

/// Reads one file as text. An error names the file.
pub async fn read(file: &web_sys::File) -> Result<String, InputError> {
    let named = |error: InputError| InputError { message: format!("{}: {}", file.name(), error.message), ..error };
    file::check_size(file.size() as usize).map_err(named)?;
    let unreadable = |_| InputError::new("file.unreadable", format!("The browser cannot read {}.", file.name()));
    let buffer = JsFuture::from(file.array_buffer()).await.map_err(unreadable)?;
    let bytes = js_sys::Uint8Array::new(&buffer).to_vec();
    file::decode(&text_decoder::in_utf8(&bytes)).map_err(named)
}
