//! Joins stylesheets, and inlines their fonts. This is plain text replacement, so that `serve` needs no Node.

use anyhow::{Context, Result};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;

/// A stylesheet with each line `@import "NAME";` replaced by that file.
pub fn with_imports(name: &str, read: impl Fn(&str) -> Result<String>) -> Result<String> {
    let expand = |line: &str| match line.trim_end().strip_prefix("@import \"").and_then(|rest| rest.strip_suffix("\";"))
    {
        Some(imported) => read(imported),
        None => Ok(line.to_owned()),
    };
    read(name)?.split_inclusive('\n').map(expand).collect()
}

/// `css` with each `url(../fonts/NAME)` as a `data:` URL.
pub fn inline_fonts(css: &str, read: impl Fn(&str) -> Result<Vec<u8>>) -> Result<String> {
    let mut pieces = css.split("url(../fonts/");
    let mut inlined = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let (name, rest) = piece.split_once(')').context("a url( has no )")?;
        inlined += &format!("url(data:font/woff2;base64,{}){rest}", BASE64_STANDARD.encode(read(name)?));
    }
    Ok(inlined)
}

#[cfg(test)]
mod tests {
    use super::{inline_fonts, with_imports};

    #[test]
    fn imports_are_replaced_in_their_order() {
        let read = |name: &str| {
            Ok(if name == "all" { "@import \"a\";\r\n@import \"b\";\n".into() } else { format!("{name} {{}}\n") })
        };
        assert_eq!(with_imports("all", read).unwrap(), "a {}\nb {}\n");
    }

    #[test]
    fn fonts_become_data_urls() {
        let inlined = inline_fonts("a { src: url(../fonts/foo); fill: url(#b) }", |name| Ok(name.into())).unwrap();
        assert_eq!(inlined, "a { src: url(data:font/woff2;base64,Zm9v); fill: url(#b) }");
    }
}
