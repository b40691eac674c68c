// Makes the self-contained page of an article. The command line and the editor share this, so it uses no DOM and no Node.
// @ts-check
import { WidgetFiles } from "./needs.js";
import { ENGLISH, PAGE_TEXT_ID, translator } from "./page_text.js";

/**
 * @typedef {{ files: Record<string, string>, notices: string }} Runtime What a self-contained page of the site holds.
 * @typedef {import("./needs.js").Attributes} Attributes
 */

/**
 * @typedef {object} Article
 * @property {string} title
 * @property {string} html It refers to no other file.
 * @property {Attributes[]} contents The attributes of each widget. An inner script counts as `lesson-text`.
 * @property {string} [language]
 * @property {Languages} [languages]
 */

/**
 * @typedef {object} Languages What a page needs for its widgets that are not in English.
 * @property {string[]} used The language tags of its widgets.
 * @property {import("./page_text.js").PageText} [text] The page's own text.
 * @property {{ language?: string, messages?: string }} [page] The defaults for its widgets.
 * @property {Record<string, string>} [catalogs] The teacher's catalogs, by their addresses inside the page.
 */

const FILES_TAG = '<script type="application/json" id="logarium-files">';

/**
 * @param {string} html That of `embed.html` or `logarium.html`.
 * @returns {Runtime}
 */
export function readRuntime(html) {
  const [files, notices] = [html.indexOf(FILES_TAG), html.lastIndexOf("<!--\n")];
  if (files < 0 || notices < files) throw new Error("embed.html is incomplete or was changed.");
  return {
    files: JSON.parse(html.slice(files + FILES_TAG.length, html.indexOf("</script>", files))),
    notices: html.slice(notices, html.indexOf("-->", notices) + "-->".length),
  };
}

/**
 * Escapes text and attribute values, for HTML and XML.
 * @param {string} text
 */
export const escaped = (text) => text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

/**
 * An article with only a title and one widget.
 * @param {string} title
 * @param {[string, string][]} attributes
 * @returns {Article}
 */
export function widgetArticle(title, attributes) {
  // A lesson's button is at its lower edge, which must not be below the window.
  const isLesson = attributes.some(([name]) => name === "lesson");
  const written = [...attributes, ...(isLesson ? [["height", "fill"], ["class", "whole-page"]] : [])].map(([name, value]) => ` ${name}="${escaped(value)}"`).join("");
  const html = `<h1 class="widget-title">${escaped(title)}</h1>\n<logarium-widget${written}></logarium-widget>\n`;
  return { title, html, contents: [Object.fromEntries(attributes)] };
}

/**
 * Selects the files that some widgets can request.
 * @param {Runtime["files"]} files
 * @param {Attributes[]} contents
 * @param {Languages} languages
 */
function neededFiles(files, contents, { used, catalogs = {} }) {
  const needed = new WidgetFiles({ paths: Object.keys(files), read: (path) => files[path] });
  for (const attributes of contents) {
    // A teacher's catalog has been read already, so `used` has its language.
    const doubt = needed.addContent({ ...attributes, language: undefined, messages: undefined });
    if (doubt) needed.addAnyContent();
  }
  // Even English needs the code that reads catalogs if the teacher has one.
  const [messages] = Object.keys(catalogs);
  for (const language of used) needed.addLanguage({ language, messages });
  return Object.fromEntries(Object.entries(files).filter(([path]) => needed.has(path)));
}

/**
 * The end of a self-contained page: the files that its widgets need, and the opening tag of its script.
 * @param {Runtime["files"]} files
 * @param {Attributes[]} contents
 * @param {Languages} languages
 */
function filesAndScriptTag(files, contents, languages) {
  const { page = {}, catalogs } = languages;
  const pack = { ...neededFiles(files, contents, languages), ...catalogs };
  const defaults = Object.entries(page).map(([name, value]) => (value ? ` data-${name}="${escaped(value)}"` : ""));
  return `${FILES_TAG}${jsonInScript(pack)}</script>\n<script type="module"${defaults.join("")}>`;
}

/** @param {unknown} value */
const jsonInScript = (value) => JSON.stringify(value).replaceAll("<", "\\u003c");

/**
 * Returns `embed.html` with only what one widget needs, and without the right to make requests.
 * @param {string} html
 * @param {Attributes} content
 * @param {Languages} languages
 */
export function trimmedFor(html, content, languages) {
  const [start, scriptTag] = [html.indexOf(FILES_TAG), '<script type="module">'];
  return html.slice(0, start).replace(/ connect-src [^;]*;/, "") + filesAndScriptTag(readRuntime(html).files, [content], languages) + html.slice(html.indexOf(scriptTag, start) + scriptTag.length);
}

/**
 * @param {Runtime} runtime
 * @param {Article} article
 * @param {{ scorm?: boolean }} [options] Whether the page reports to a learning platform.
 */
export function offlinePage({ files, notices }, { title, html, contents, language, languages = { used: [] } }, { scorm = false } = {}) {
  const text = languages.text ?? ENGLISH;
  const translate = translator(text);
  const storedText = text.language === ENGLISH.language ? "" : `<script type="application/json" id="${PAGE_TEXT_ID}">${jsonInScript(text)}</script>\n`;
  const trademark = translate("Apache Kafka is a trademark of the Apache Software Foundation (ASF). Logarium is not affiliated with the ASF.");
  const policy = `default-src 'none'; script-src ${files["article/hash"]} 'wasm-unsafe-eval'; style-src 'unsafe-inline'; font-src data:; img-src data: blob:; worker-src blob:; base-uri 'none'; form-action 'none'`;
  return `<!doctype html>
<html lang="${escaped(language ?? text.language)}"${scorm ? " data-reports-score" : ""}>
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escaped(title)}</title>
<link rel="icon" href="data:image/svg+xml,${encodeURIComponent(files["icons/logarium.svg"])}">
<style>${files["assets/styles/tokens.css"]}${files["article/style"]}</style>
</head>
<body>
<main>
<noscript><p lang="${escaped(text.language)}">${escaped(translate("The figures need JavaScript and WebAssembly."))}</p></noscript>
${html}</main>
<footer id="logarium-footer" lang="${escaped(text.language)}">${escaped(`${translate("Made with Logarium.")} ${trademark}`)}</footer>
${storedText}${filesAndScriptTag(files, contents, languages)}${files["article/script"]}</script>
${notices}
</body>
</html>
`;
}
