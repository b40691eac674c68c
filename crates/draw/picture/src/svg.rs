//! A picture as a standalone SVG document.

use std::fmt::Write;

use messages::Language;

use crate::color::{Color, Theme, Tone};
use crate::item::Item;
use crate::markup::{self, Element, number};
use crate::picture::Picture;

/// The file carries no fonts, so the fallbacks are ones that are no wider than ours.
const SANS: &str = "'Logarium Inter', Inter, Helvetica, Arial, 'Liberation Sans'";
const MONO: &str = "'Logarium Mono', 'JetBrains Mono', Menlo, Consolas, 'Liberation Mono'";
/// The system fonts for Simplified Chinese on macOS, Windows and Linux. Image editors do not pick one by `lang`.
const SIMPLIFIED_CHINESE: &str = ", 'PingFang SC', 'Microsoft YaHei', 'Noto Sans CJK SC', 'Noto Sans SC'";
const TRADITIONAL_CHINESE: &str = ", 'PingFang TC', 'Microsoft JhengHei', 'Noto Sans CJK TC', 'Noto Sans TC'";

/// The document, exactly as large as the picture. It has no script, style sheet or reference to another file.
pub fn svg(picture: &Picture, theme: Theme) -> String {
    // The controls are drawn here, and some of them have text of their own.
    let _language = picture.language.enter();
    let language = language_attributes(picture.language);
    let fallbacks = fallback_fonts(picture.language.tag());
    let width = number(picture.size.width);
    let height = number(picture.size.height);
    let mut out = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{height}\" viewBox=\"0 0 {width} {height}\" \
         role=\"img\"{language} fill=\"none\" stroke-linecap=\"round\" stroke-linejoin=\"round\" \
         font-family=\"{SANS}{fallbacks}, sans-serif\" text-rendering=\"geometricPrecision\">\n\
         <title>{}</title>\n<rect width=\"{width}\" height=\"{height}\" fill=\"{}\"/>\n",
        escape(&picture.summary),
        Color::from(Tone::Panel).hex(theme),
    );
    picture.items.iter().for_each(|item| write_item(&mut out, item, theme));
    picture.controls.iter().for_each(|control| write_item(&mut out, &control.still(), theme));
    out + "</svg>\n"
}

/// Returns the attributes that declare a translated picture's language, with a leading space.
fn language_attributes(language: Language) -> String {
    let tag = escape(language.tag());
    if language.is_english() { String::new() } else { format!(" lang=\"{tag}\" xml:lang=\"{tag}\"") }
}

/// Returns the fonts that a language needs in addition to ours, with a leading comma.
pub fn fallback_fonts(tag: &str) -> &'static str {
    let mut subtags = tag.split('-');
    match (subtags.next(), subtags.next()) {
        (Some("zh"), Some("Hant" | "TW" | "HK" | "MO")) => TRADITIONAL_CHINESE,
        (Some("zh"), _) => SIMPLIFIED_CHINESE,
        _ => "",
    }
}

fn write_item(out: &mut String, item: &Item, theme: Theme) {
    let _ = write!(out, "<g data-id=\"{}\"", escape(&item.id));
    let transform = markup::transform(item);
    if !transform.is_empty() {
        let _ = write!(out, " transform=\"{transform}\"");
    }
    if item.opacity < 1.0 {
        let _ = write!(out, " opacity=\"{:.2}\"", item.opacity);
    }
    out.push('>');
    if let Some(label) = &item.label {
        let _ = write!(out, "<title>{}</title>", escape(label));
    }
    item.parts.iter().for_each(|part| write_element(out, &markup::element(part), theme));
    out.push_str("</g>\n");
}

fn write_element(out: &mut String, element: &Element, theme: Theme) {
    // Empty texts are placeholders for animation, which a file does not need.
    if element.tag == "text" && element.content.is_empty() && element.children.is_empty() {
        return;
    }

    // The file has no style sheet, so the monospace class and the theme's colors become attributes.
    let _ = write!(out, "<{}", element.tag);
    for (name, value) in &element.attributes {
        let _ = match *name {
            "class" => write!(out, " font-family=\"{MONO}{}, monospace\"", fallback_fonts(Language::current().tag())),
            _ => write!(out, " {name}=\"{value}\""),
        };
    }
    for (name, color) in [("fill", element.fill), ("stroke", element.stroke)] {
        if let Some(color) = color {
            let _ = write!(out, " {name}=\"{}\"", color.hex(theme));
        }
    }

    // SVG collapses spaces by default, which would change the width of a text.
    let spacing = if element.tag == "text" { " xml:space=\"preserve\"" } else { "" };
    let _ = write!(out, "{spacing}>{}", escape(&element.content));
    element.children.iter().for_each(|child| write_element(out, child, theme));
    let _ = write!(out, "</{}>", element.tag);
}

fn escape(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    for character in text.chars() {
        match character {
            '&' => escaped.push_str("&amp;"),
            '<' => escaped.push_str("&lt;"),
            '>' => escaped.push_str("&gt;"),
            '"' => escaped.push_str("&quot;"),
            '\0'..='\x1f' | '\u{fffe}' | '\u{ffff}' => escaped.push('\u{fffd}'),
            _ => escaped.push(character),
        }
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Size, point, text};

    #[test]
    fn user_text_stays_text() {
        let key = "<b a=\"1\">&\u{1}\u{ffff}";
        let mut picture = Picture { summary: key.to_owned(), ..Picture::new(Size::new(300.0, 100.0)) };
        picture.add(Item::new(key).label(key).with(text(point(10.0, 20.0), key)));
        let document = svg(&picture, Theme::Dark);
        assert_eq!(document.matches("&lt;b a=&quot;1&quot;&gt;&amp;\u{fffd}\u{fffd}").count(), 4, "{document}");
        assert!(!document.contains("<b "));
    }

    /// A catalog that has only a language tag.
    struct Tag(&'static str);

    impl messages::Catalog for Tag {
        fn tag(&self) -> &str {
            self.0
        }

        fn translation(&self, _: messages::Message, _: u64) -> Option<&str> {
            None
        }
    }

    #[test]
    fn a_translated_picture_names_its_language_and_fonts() {
        let document = |language: Language| {
            let mut picture = Picture { language, ..Picture::new(Size::new(300.0, 100.0)) };
            picture.add(Item::new("key").with(text(point(10.0, 20.0), "键").mono()));
            svg(&picture, Theme::Light)
        };
        let chinese = document(Language::new(&Tag("zh-CN")));
        assert!(chinese.contains(r#" lang="zh-CN" xml:lang="zh-CN""#), "{chinese}");
        assert!(chinese.contains("'Noto Sans SC', sans-serif") && chinese.contains("'Noto Sans SC', monospace"));
        let german = document(Language::new(&Tag("de")));
        assert!(german.contains(r#" lang="de""#) && !german.contains("Noto"), "{german}");
        assert!(!document(Language::ENGLISH).contains("lang="));
    }
}
