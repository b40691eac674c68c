//! Markdown with slots for values, which can be rendered before the values are known.
//!
//! The build renders a shipped lesson's texts in this form, so its page needs no Markdown parser.

use crate::markdown::{attribute, caption_html, show_tag};

/// Slots are consecutive private-use characters, which Markdown treats as letters.
const FIRST_SLOT: u32 = 0xF_0000;

/// A text and the values of its slots.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Template {
    /// Markdown, with one character for each slot.
    pub markdown: String,
    values: Vec<String>,
}

impl Template {
    /// Markdown without slots.
    pub fn fixed(markdown: &str) -> Template {
        Template { markdown: markdown.to_owned(), values: Vec::new() }
    }

    /// A step's caption, with a slot for each `{name}`.
    pub fn of_caption(caption: &str, value_of: impl Fn(&str) -> String) -> Template {
        let mut values = Vec::new();
        let markdown = replace_names(caption, &mut |name, _| {
            values.push(value_of(name));
            slot(values.len() - 1)
        });
        Template { markdown, values }
    }

    /// The HTML with its slots still open. It does not depend on the values.
    pub fn render(&self) -> String {
        caption_html(&self.markdown, &|_| Some(String::new()))
    }

    /// Completes what [`Template::render`] returned. `classes` has the CSS class of each name that the picture shows.
    pub fn fill(&self, rendered: &str, classes: &[(&str, String)]) -> String {
        let mut html = rendered.to_owned();
        for (index, value) in self.values.iter().enumerate() {
            html = html.replace(&slot(index), &attribute(&value.replace(char::is_control, " ")));
        }
        for (name, class) in classes {
            html = html.replace(&show_tag("", name), &show_tag(class, name));
        }
        without_unknown_names(&html)
    }
}

/// Words that name nothing in the picture are plain text.
fn without_unknown_names(html: &str) -> String {
    let mut pieces = html.split("<span class=\"show \"");
    let mut plain = pieces.next().unwrap_or_default().to_owned();
    for (_, rest) in pieces.filter_map(|piece| piece.split_once('>')) {
        plain += &rest.replacen("</span>", "", 1);
    }
    plain
}

fn slot(index: usize) -> String {
    char::from_u32(FIRST_SLOT + index as u32).map(String::from).unwrap_or_default()
}

/// Replaces each `{name}` with what `replace` returns for the name and the text up to its end. `{{` and `}}` stand for
/// braces.
pub fn replace_names(text: &str, replace: &mut dyn FnMut(&str, &str) -> String) -> String {
    let (mut replaced, mut rest) = (String::new(), text);
    while let Some((before, (name, after))) =
        rest.split_once('{').and_then(|(before, open)| Some((before, open.split_once('}')?)))
    {
        replaced.push_str(&before.replace("}}", "}"));
        if name.starts_with('{') {
            replaced.push('{');
            rest = &rest[before.len() + 2..];
        } else {
            rest = after;
            replaced.push_str(&replace(name, &text[..text.len() - rest.len()]));
        }
    }
    replaced + &rest.replace("{{", "{").replace("}}", "}")
}

/// Doubles every brace, so that [`replace_names`] returns the original text.
pub fn escape_braces(text: &str) -> String {
    text.replace('{', "{{").replace('}', "}}")
}

#[cfg(test)]
mod tests {
    use super::Template;

    fn html(caption: &str, value: &str) -> String {
        let template = Template::of_caption(caption, |_| value.to_owned());
        template.fill(&template.render(), &[("key:a&b", "blue".to_owned())])
    }

    #[test]
    fn values_stay_text() {
        assert_eq!(
            html("**{a}** `{b}` {{c}}", "<i>*"),
            "<p><strong>&lt;i&gt;*</strong> <code>&lt;i&gt;*</code> {c}</p>\n"
        );
    }

    #[test]
    fn only_names_in_the_picture_are_colored() {
        let colored = "<p><span class=\"show blue\" data-show=\"key:a&amp;b\" tabindex=\"0\">it</span></p>\n";
        assert_eq!(html("[it](show:key:{key})", "a&b"), colored);
        assert_eq!(html("[it](show:key:{key})", "\"><b>"), "<p>it</p>\n");
    }
}
