//! Markdown from an untrusted file becomes HTML without scripts, styles or requests.

use course::docs::{self, Pictures};
use course::html;
use course::markdown::caption_html;

#[track_caller]
fn check(markdown: &str, expected: &str) {
    assert_eq!(html(markdown).trim_end(), format!("<p>{expected}</p>"));
}

#[test]
fn links_lead_to_the_glossary_to_pages_and_to_safe_schemes() {
    check("[a](#/learn/x)", "<a href=\"#/learn/x\">a</a>");
    check("[a](https://example.org/?a&b)", "<a href=\"https://example.org/?a&amp;b\" rel=\"noopener\">a</a>");
    check("<me@example.org>", "<a href=\"mailto:me@example.org\" rel=\"noopener\">me@example.org</a>");
    check("[a](<#/\" onclick=\"x> 'title')", "<a href=\"#/&quot; onclick=&quot;x\">a</a>");
    for target in
        ["javascript:alert(1)", "JaVaScRiPt:x", "java&#9;script:x", "data:text/html,x", "//x", "glossary:a\"b"]
    {
        check(&format!("[a]({target})"), "a");
        check(&format!("[a][b]\n\n[b]: {target}"), "a");
    }
    check("<javascript:alert(1)>", "javascript:alert(1)");
}

#[test]
fn shown_words_keep_any_name_as_text() {
    let class_of = |name: &str| name.starts_with("key:").then(|| "blue".to_owned());
    assert_eq!(
        caption_html(r#"Go![a\]<b>](show:key:a\)"<b>) [gone](show:other)"#, &class_of),
        "<p>Go!<span class=\"show blue\" data-show=\"key:a)&quot;&lt;b&gt;\" tabindex=\"0\">a]&lt;b&gt;</span> gone</p>\n"
    );
    check("[alice](show:key:alice)", "alice");
}

#[test]
fn raw_html_and_images_are_text() {
    check("a <script>x</script>", "a &lt;script&gt;x&lt;/script&gt;");
    check("<div onclick=x>", "&lt;div onclick=x&gt;");
    check("![alt](https://example.org/x.png)", "alt");
    check("[![alt](x.png) b](#/keys)", "<a href=\"#/keys\">alt b</a>");
    assert!(!html("```\"><img src=x>\ncode\n```").contains("<img"));
}

#[test]
fn a_table_has_no_inline_style() {
    let table = html("| a | b |\n|--:|:-:|\n| 1 | 2 |");
    assert!(table.contains("<th>a</th>") && table.contains("<td>2</td>"), "{table}");
}

#[test]
fn a_doc_page_has_githubs_anchors_and_no_dead_links() {
    let text = "# A\n## `init()`, twice\n## `init()`, twice\n\n[up](#a) [next](./api.md) [root](../README.md) <b>x</b>";
    let html = docs::render("limits", text, Pictures::Shown).html;
    assert!(html.contains("id=\"section-init-twice\"") && html.contains("id=\"section-init-twice-1\""), "{html}");
    let links = "<a href=\"#/docs/limits?section=a\">up</a> <a href=\"#/docs/api\">next</a> root &lt;b&gt;x&lt;/b&gt;";
    assert!(html.ends_with(&format!("<p>{links}</p>\n")), "{html}");
}

#[test]
fn a_doc_page_links_to_other_groups_and_to_lessons() {
    let html = |link: &str| docs::render("views", &format!("[x]({link})"), Pictures::Shown).html;
    assert!(html("../guide/playground.md#undo").contains("\"#/docs/playground?section=undo\""));
    assert!(html("../../static/lessons/hot-keys.toml").contains("\"#/learn/hot-keys\""));
    assert_eq!(html("../../ARCHITECTURE.md"), "<p>x</p>\n");
}

#[test]
fn a_figure_fence_is_followed_by_its_widget() {
    let html = docs::render("figures", "```logarium\nkeys \"a&b\"\n```\n```sh\nls\n```", Pictures::Shown).html;
    assert!(html.contains("</pre>\n<logarium-widget figure=\"keys &quot;a&amp;b&quot;\n\">"), "{html}");
    assert_eq!(html.matches("<logarium-widget").count(), 1);
}

#[test]
fn a_doc_page_shows_only_pictures_from_its_own_folder() {
    let html = |path: &str, pictures| docs::render("views", &format!("![Six keys]({path})"), pictures).html;
    let shown = html("../pictures/keys.webp", Pictures::Shown);
    assert!(shown.contains("<img src=\"docs/pictures/keys.webp\" alt=\"Six keys\" /></a>"), "{shown}");
    assert_eq!(html("../pictures/keys.webp", Pictures::Described), "<p>Six keys</p>\n");
    for path in ["../../keys.webp", "/keys.webp", "https://example.org/keys.webp", "../a\"b.webp"] {
        assert_eq!(html(path, Pictures::Shown), "<p>Six keys</p>\n", "{path}");
    }
}
