//! Local storage for the theme, progress and the playground. A picture never depends on it.
//!
//! All tabs share the storage without a lock, so read a value just before you replace it. Storage can be full, and in
//! a sandboxed frame it throws. Pass the result of each save to [`super::unsaved::report`].

pub use presentation::storage::Refused;

const PREFIX: &str = "logarium.";

/// Reads a stored value.
pub fn get(name: &str) -> Option<String> {
    storage()?.get_item(&format!("{PREFIX}{name}")).ok().flatten()
}

/// Stores or removes a value.
///
/// # Errors
/// The browser refused, and has kept the old value.
pub fn set(name: &str, value: Option<&str>) -> Result<(), Refused> {
    if get(name).as_deref() == value {
        return Ok(());
    }
    write(storage(), name, value)
}

/// Reads a value from session storage, which belongs to this tab and survives a reload.
pub fn get_in_tab(name: &str) -> Option<String> {
    tab_storage()?.get_item(&format!("{PREFIX}{name}")).ok().flatten()
}

/// Stores or removes a value in session storage.
///
/// # Errors
/// As for [`set`].
pub fn set_in_tab(name: &str, value: Option<&str>) -> Result<(), Refused> {
    write(tab_storage(), name, value)
}

fn write(storage: Option<web_sys::Storage>, name: &str, value: Option<&str>) -> Result<(), Refused> {
    let storage = storage.ok_or(Refused::Blocked)?;
    let name = format!("{PREFIX}{name}");
    let result = match value {
        Some(value) => storage.set_item(&name, value),
        None => storage.remove_item(&name),
    };
    result.map_err(|error| match js_sys::Reflect::get(&error, &"name".into()) {
        Ok(name) if name == "QuotaExceededError" => Refused::Full,
        _ => Refused::Blocked,
    })
}

fn storage() -> Option<web_sys::Storage> {
    web_sys::window()?.local_storage().ok().flatten()
}

fn tab_storage() -> Option<web_sys::Storage> {
    web_sys::window()?.session_storage().ok().flatten()
}
