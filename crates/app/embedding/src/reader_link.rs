//! The link for readers, which opens only a widget, and the payload that it shares with a frame's address.
//! `web/reader_link.js` reads the payload.

use serde_json::json;

use crate::packing;

const VERSION: u32 = 2;

/// Returns the fragment of the link, with its `#`. No server sees or limits a fragment.
pub fn fragment(title: &str, attributes: &[(&str, String)]) -> String {
    format!("#/read/{}", payload(title, attributes))
}

/// Returns the format's version, a dot, and the packed widget.
pub(crate) fn payload(title: &str, attributes: &[(&str, String)]) -> String {
    let content = json!({ "title": title, "attributes": attributes }).to_string();
    format!("{VERSION}.{}", packing::pack(&content))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_link_holds_the_widget_without_showing_its_answers() {
        let text = "topic\nask \"Wohin?\"\n  right \"It waits\"";
        let link = fragment("Größe", &[("figure", text.to_owned())]);
        assert!(!link.contains("waits"));

        let content = packing::unpack(link.strip_prefix(&format!("#/read/{VERSION}.")).unwrap()).unwrap();
        let content: serde_json::Value = serde_json::from_str(&content).unwrap();
        assert_eq!(content, json!({ "title": "Größe", "attributes": [["figure", text]] }));
    }
}
