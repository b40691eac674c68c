// `logarium check` finds the widgets and figures of a page where `copy --for` does, and both take linear time.
import assert from "node:assert/strict";
import { deflateSync } from "node:zlib";

import { catalog } from "../../node/catalogs.mjs";

export const name = "check pages";

const SCRIPT = '<!doctype html><script type="module" src="logarium/logarium.js"></script>\n';
const VALID = "group\ntopic orders partitions=3\ngroup A,B\n";
/** Its second line has a mistake. */
const BROKEN = VALID.replace("partitions", "partitons");
/** A quadratic search needs minutes for the pages below, and a linear one needs a few seconds. */
const TIME_LIMIT_MS = 60_000;

const widget = (attributes, content = "") => `<logarium-widget ${attributes}>${content}</logarium-widget>\n`;
const packed = (widget) => deflateSync(JSON.stringify(widget)).toString("base64url");
const notebook = (source) => JSON.stringify({ cells: [{ cell_type: "markdown", source }] });

export async function run({ logarium, write, test }) {
  let sites = 0;
  /** Writes the files into a new folder, and checks the first one, or else `operand`. */
  function check(files, operand = Object.keys(files)[0]) {
    const site = `pages-${(sites += 1)}`;
    for (const [path, text] of Object.entries(files)) write(`${site}/${path}`, text);
    const { status, stdout, stderr } = logarium("check", `${site}/${operand}`);
    return { status, stdout: stdout.replaceAll(`${site}/`, ""), stderr: stderr.replaceAll(`${site}/`, "") };
  }

  const places = [
    ["an attribute", { "a.html": SCRIPT + widget(`figure="${BROKEN}"`) }, "a.html:3: "],
    ["an inner script", { "a.htm": SCRIPT + widget("", `\n<script type="text/logarium">\n${BROKEN}</script>`) }, "a.htm:5: "],
    ["a file", { "a.html": SCRIPT + widget('src="own.logarium"'), "own.logarium": BROKEN }, "own.logarium:2:14: "],
    ["a code block", { "a.html": `${SCRIPT}<pre class="language-logarium">\n${BROKEN}</pre>` }, "a.html:4: "],
    ["a page from Windows", { "a.html": Buffer.from(`\ufeff${SCRIPT}<pre><code class="language-logarium">${BROKEN}</code></pre>`.replaceAll("\n", "\r\n"), "utf16le") }, "a.html:3: "],
    ["a template", { "a.php": `<?php include "top.php" ?>\n${widget(`figure="${BROKEN}"`)}` }, "a.php:3: "],
    ["a widget in Markdown", { "a.md": `# A\n\n${widget(`figure="${BROKEN}"`)}` }, "a.md:4: "],
    ["a frame from Share", { "a.html": `\n<iframe src="logarium/frame.html?read=2.${packed({ title: "", attributes: [["figure", BROKEN]] })}&amp;height=fill"></iframe>` }, 'a.html:2: Line 2 of the text that starts with "group": '],
    ["a frame", { "a.html": `\n<iframe src="logarium/frame.html?figure=${encodeURIComponent(BROKEN)}"></iframe>` }, 'a.html:2: Line 2 of the text that starts with "group": '],
    ["a notebook", { "a.ipynb": notebook(`\`\`\`logarium\n${BROKEN}\`\`\``) }, 'a.ipynb: Line 2 of the text that starts with "group": '],
  ];
  for (const [kind, files, place] of places) {
    await test(`a mistake in ${kind} is reported with its place`, () => {
      const { status, stderr } = check(files);
      assert.ok(stderr.startsWith(`${place}"partitons"`), stderr);
      assert.equal(status, 1);
    });
  }

  await test("a page's warnings are printed, and Chinese names cause none", () => {
    const chinese = widget('figure="group language=zh\ngroup 甲,乙\n10s 丙 join"');
    const { status, stdout, stderr } = check({ "a.html": SCRIPT + chinese + widget('figure="group\ngroup anna\n10s anne join"') });
    assert.deepEqual([status, stdout], [0, "a.html: valid, but with 1 warning, 2 figures checked\n"]);
    assert.match(stderr, /^a\.html:7: warning: "anne" is not declared/);
  });

  await test("a page is followed to its lessons, languages and catalogs", () => {
    const script = SCRIPT.replace("src", 'data-messages="fr.po" src');
    const widgets = ['lesson="hot-key"', 'view="keys" messages="gone.po"', 'src="gone.toml"', 'lesson="{{ id }}"', 'figure="keys a language=fr"', 'lesson="keys-incident"', 'practice="c1"'];
    const { status, stderr } = check({ "a.html": script + widgets.map((it) => widget(it)).join(""), "fr.po": catalog("fr", "{clé}") });
    const expected = ["a.html:4: ", "a.html:5: warning: ", "fr.po:5: warning: ", "a.html:2: ", "a.html:3: "];
    assert.deepEqual([status, stderr.match(/^\S+:\d+: (warning: )?/gm)], [1, expected]);
  });

  await test("a folder's pages are checked, but not its bundles or its copy of Logarium", () => {
    write("pages-site/figure.logarium", VALID);
    assert.equal(logarium("bundle", "pages-site/figure.logarium", "-o", "pages-site/bundle.html").status, 0);
    assert.equal(logarium("copy", "pages-site/logarium").status, 0);
    write("pages-site/about.html", SCRIPT);
    write("pages-site/late.html", `<img src="data:image/png;base64,${"A".repeat(5_000_000)}">${widget(`figure="${VALID}"`)}`);
    write("pages-site/week2.php", widget('view="group"'));
    const { status, stdout, stderr } = logarium("check", "pages-site");
    assert.deepEqual([status, stdout.match(/^[^:]+/gm)], [0, ["pages-site/figure.logarium", "pages-site/late.html"]]);
    assert.match(stderr, /^pages-site\/week2\.php: warning: [^\n]*\n$/);
    assert.equal(logarium("check", "pages-site/logarium/examples").status, 0);
    assert.equal(logarium("check", "pages-site/bundle.html").stderr, "");
    assert.equal(logarium("copy", "pages-copy", "--for", "pages-site/bundle.html").status, 0);
  });

  const runs = ["QUJD/+09", " ", "\n", "{", "::", "/frame.html", "<script ", "<pre", "class=", "import(", "<p>a</p>"];
  const long = (run) => run.repeat(300_000 / run.length);
  const pages = {
    "picture.html": `<img src="data:image/png;base64,${"QUJD/+09".repeat(250_000)}">`,
    "runs.html": runs.map((run) => `<script>${long(run)}</script>`).join("") + long("<p>a</p>"),
    "runs.md": `${runs.map((run) => `\`\`\`\n${long(run)}\n\`\`\`\n\n`).join("")}\`\`\`${long("{")}\n\`\`\`\n\n{{< highlight ${long("a")}\n`,
    "runs.toml": `title = "A"${long("\n")}${long(" ")}`,
  };
  for (const [file, text] of Object.entries(pages)) {
    await test(`the long runs of text in ${file} take no quadratic time`, () => {
      write(`long-${file}/a.html`, widget('view="keys"'));
      write(`long-${file}/${file}`, file.endsWith(".toml") ? text : `${text}\n${widget('view="keys"')}`);
      for (const args of [["check"], ["copy", "long-copy", "--for"]]) {
        const start = performance.now();
        const { status, stderr } = logarium(...args, `long-${file}`);
        assert.equal(status, 0, stderr);
        assert.ok(performance.now() - start < TIME_LIMIT_MS, args[0]);
      }
    });
  }
}
