// Plain CommonMark: the script tag and a fence in one Markdown file, converted by markdown-it without a plugin.
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";

import MarkdownIt from "markdown-it";

import { FIGURES, expectFigure, test } from "./example.mjs";

test("commonmark", async ({ example }) => {
  const article = await example("commonmark");
  await article.addSite("logarium");
  const html = new MarkdownIt("commonmark").render(await readFile(join(article.folder, "article.md"), "utf8"));
  await writeFile(join(article.folder, "index.html"), `<!doctype html>${html}`);
  await expectFigure(await article.open(".", ""), FIGURES.group);
});
