// An article with a dozen typical figures.
// @ts-check
import { readFileSync } from "node:fs";

const FIGURES = readFileSync(new URL("../data/article-figures.txt", import.meta.url), "utf8").split("\n\n");

/**
 * The article's HTML. Each figure is the code block that Markdown makes of a `logarium` fence.
 * @param {string} base The address of the site.
 */
export function article(base) {
  const sections = FIGURES.map((text, index) => `<h2>Figure ${index + 1}</h2><pre><code class="language-logarium">${text}</code></pre>`);
  return `<!doctype html><html lang="en"><meta name="viewport" content="width=device-width"><title>Article</title>
    <style>body { margin: 0 auto; padding: 0 16px; max-width: 680px }</style>
    <script type="module" src="${base}logarium.js"></script>
    <main><h1>Article</h1>${sections.join("")}</main></html>`;
}
