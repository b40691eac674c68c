//! Finds the fonts that a stylesheet loads, to count their size or to inline them.

use std::ops::Range;

use anyhow::{Context, Result, ensure};
use base64::Engine;
use base64::prelude::BASE64_STANDARD;

/// The fonts that `css` loads. `file` is the stylesheet's path in the site, and so are the results.
pub fn fonts(file: &str, css: &str) -> Result<Vec<String>> {
    Ok(font_urls(file, css)?.into_iter().map(|(_, path)| path).collect())
}

/// `css` with each font as a `data:` URL. `read` returns a font's bytes by its path in the site.
pub fn inline_fonts(file: &str, css: &str, read: impl Fn(&str) -> Result<Vec<u8>>) -> Result<String> {
    let mut inlined = css.to_owned();
    for (range, path) in font_urls(file, css)?.into_iter().rev() {
        inlined.replace_range(range, &format!("data:font/woff2;base64,{}", BASE64_STANDARD.encode(read(&path)?)));
    }
    Ok(inlined)
}

/// The inside of each `url()` that names a file, with that file's path. Any file but a font is an error.
fn font_urls(file: &str, css: &str) -> Result<Vec<(Range<usize>, String)>> {
    ensure!(!css.contains("@import"), "{file} uses @import, which a self-contained page cannot follow");
    let mut found = Vec::new();
    for (at, opening) in css.match_indices("url(") {
        let start = at + opening.len();
        let end = start + css[start..].find(')').with_context(|| format!("{file} has a url( without its )"))?;
        let url = css[start..end].trim().trim_matches(['"', '\'']);
        if url.starts_with('#') || url.starts_with("data:") {
            continue;
        }
        let path = resolve(file, url).filter(|path| path.ends_with(".woff2"));
        let refusal = || format!("{file} loads {url}, but a stylesheet may load only the site's .woff2 fonts");
        found.push((start..end, path.with_context(refusal)?));
    }
    Ok(found)
}

/// The path in the site of a URL that is relative to `file`, or `None` if it leads out of the site.
fn resolve(file: &str, url: &str) -> Option<String> {
    if url.starts_with('/') || url.contains(':') {
        return None;
    }
    let mut parts: Vec<&str> = file.split('/').collect();
    parts.pop();
    for part in url.split('/').filter(|part| *part != ".") {
        if part == ".." {
            parts.pop()?;
        } else {
            parts.push(part);
        }
    }
    Some(parts.join("/"))
}

#[cfg(test)]
mod tests {
    use super::{fonts, inline_fonts};

    const CSS: &str = "a { src: url(../fonts/a.woff2) } b { fill: url(#hatch); src: url(\"./b.woff2\") }";

    #[test]
    fn fonts_are_found_relative_to_the_stylesheet() {
        assert_eq!(fonts("styles/fonts.css", CSS).unwrap(), ["fonts/a.woff2", "styles/b.woff2"]);
    }

    #[test]
    fn fonts_become_data_urls() {
        let inlined = inline_fonts("styles/fonts.css", CSS, |path| Ok(path.as_bytes()[..3].to_vec())).unwrap();
        let expected = "a { src: url(data:font/woff2;base64,Zm9u) } \
                        b { fill: url(#hatch); src: url(data:font/woff2;base64,c3R5) }";
        assert_eq!(inlined, expected);
    }

    #[test]
    fn other_files_are_refused_by_name() {
        for url in ["../icons/a.png", "../../a.woff2", "/a.woff2", "https://example.com/a.woff2"] {
            let error = fonts("styles/a.css", &format!("a {{ b: url({url}) }}")).unwrap_err().to_string();
            assert!(error.contains(url), "{error}");
        }
    }
}
