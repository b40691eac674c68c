// `check` and `render` with Markdown files and figures, and bitmaps.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";

import { COMMON, HUGO, MYST, PANDOC, RST, articleOf } from "../fence_forms.mjs";

export const name = "articles";

const FIGURE = "keys cust-1..6\ntopic orders partitions=6 vs 8\nexpect moved=5\n";
// `fonts/square.ttf` has one character, a filled square of one em. Both of these are for private use.
const [SQUARE, IN_NO_FONT] = ["\u{10ff00}", "\u{10ff01}"];
const SQUARE_FONT = fileURLToPath(new URL("../fonts/square.ttf", import.meta.url));
const fence = (text, indent = "") => `\`\`\`logarium\n${text}\`\`\`\n`.replace(/^(?=.)/gm, indent);

export async function run({ project, logarium, write, read, test }) {
  const installed = (file) => import(pathToFileURL(join(project, "node_modules/logarium", file)));
  write("article.md", `# Keys\n\n${fence(FIGURE)}\n${fence(`keys alice,${SQUARE}${IN_NO_FONT}\n`)}`);
  write("figure.txt", FIGURE);

  await test("a fence is found wherever Markdown has one, and nowhere else", async () => {
    const { readArticle } = await installed("cli/article.js");
    const keys = (indent) => fence("keys a\n", indent);
    const cases = [
      ["a.md", `---\ntitle: |\n  ~~~\n---\n${keys()}`.replaceAll("\n", "\r\n"), [[5, 0]]],
      ["a.md", `1. Item\n\n${keys("   ")}\n~~~ logarium title="x"\nkeys a\n~~~`, [[3, 3], [7, 0]]],
      ["a.md", `!!! note\n${keys("    ")}\n${keys()}`, [[2, 4], [6, 0]]],
      ["a.md", `<div>\n${keys("    ")}</div>`, [[2, 4]]],
      ["a.mdx", `<Tabs>\n${keys("    ")}</Tabs>`, [[2, 4]]],
      ["a.md", `~~~markdown\n${keys()}~~~\n\n<!--\n${keys()}-->\n\n${keys("    ")}`, []],
      ["a.md", `~~~{code-block} md\n${keys()}~~~\n\n<div>\n<!--\n${keys()}-->\n\n~~~{.logarium-like}\n~~~`, []],
      ["a.rst", ["Shown::", ".. A comment", ".. code:: rst"].map((head) => `${head}\n\n  .. code:: logarium\n\n    keys a\n\n`).join(""), []],
    ];
    for (const [file, source, places] of cases) {
      const { fences } = await readArticle(file, Buffer.from(source));
      assert.deepEqual(fences, places.map(([line, indent]) => ({ text: "keys a\n", line, indents: [indent] })), source);
    }
  });

  await test("a figure is found at its place in every form that a site generator draws", async () => {
    const { readArticle } = await installed("cli/article.js");
    for (const [file, forms] of [["a.md", [...COMMON, ...MYST, ...PANDOC, ...HUGO]], ["a.rst", RST]]) {
      const source = articleOf(forms);
      const { fences, html } = await readArticle(file, Buffer.from(source));
      const texts = forms.map((_, index) => `keys k${index}`);
      assert.deepEqual(fences.map(({ text }) => text.trim()), texts);
      assert.deepEqual(fences.map(({ line, indents }) => source.split("\n")[line].slice(indents[0])), texts);
      assert.deepEqual(html().match(/(?<=<code class="language-logarium">).*/g), texts);
    }
  });

  await test("a line with right-to-left words is put in order", async () => {
    const { displayed, runsOf } = await installed("cli/font_fallback.js");
    const bidi = (await (await installed("cli/libraries.js")).loadBidi()).default();
    for (const [line, shown] of [["a אב 1.5 ג b", "a ג 1.5 בא b"], ["(אב) ג", "(בא) ג"], ["\u202bא (p 2) ב.\u202c", ".ב (p 2) א"]]) {
      const runs = runsOf([...line].map((text) => ({ text, style: {} })), bidi);
      assert.equal(runs.map((run) => displayed(run, bidi)).join(""), shown);
    }
  });

  await test("check reports every fence's problems at their places in the file", () => {
    write("bad.md", `# Keys\n\n${fence(FIGURE.replace("=5", "=2"))}\n${fence("keys a\ntopic t partitons=3\n", "> ")}\n${fence("grup\n")}`);
    write("plain.md", "# No figure\n");
    const { status, stdout, stderr } = logarium("check", "bad.md", "article.md", "figure.txt", "plain.md");
    assert.match(stderr, /^bad\.md:6:\d+: .*moved/m);
    assert.match(stderr, /^bad\.md:11:11: .*partitons.*\n {2}hint: .*partitions/m);
    assert.match(stderr, /^bad\.md:15:1: .*grup/m);
    assert.deepEqual([status, stdout], [1, "article.md: ok, 2 figures checked\nfigure.txt: ok\nplain.md: no logarium fences to check\n"]);
  });

  await test("render draws each figure of an article, or one, as SVG or PNG", () => {
    const all = logarium("render", "article.md", "-o", "figures/keys.png", "--font", SQUARE_FONT);
    assert.match(all.stderr, /^figures\/keys-2\.png: warning: .* \(U\+10FF01\).*--font.*\n$/);
    assert.equal(logarium("render", "article.md", "--figure", "1", "-o", "figures/one.svg").status, 0);
    assert.deepEqual(readdirSync(join(project, "figures")).sort(), ["keys-1.png", "keys-2.png", "one.svg"]);
    const [png, svg] = [readFileSync(join(project, "figures/keys-1.png")), read("figures/one.svg")];
    assert.match(svg, /cust-6/);
    assert.match(svg, /@font-face\{font-family:"Logarium Inter";[^}]*base64,d09GMg/);
    assert.deepEqual([png.toString("latin1", 1, 4), png.readUInt32BE(16)], ["PNG", 2 * /width="(\d+)"/.exec(svg)[1]]);
  });

  await test("render prints the warnings of the figures that it draws", () => {
    const uncertain = (client) => fence(`replication until=3s\nproducer p client=${client}\np send t a\n`);
    write("uncertain.md", uncertain("ruby-kafka") + uncertain("pykafka"));
    const { status, stderr } = logarium("render", "uncertain.md", "--figure", "2", "-o", "uncertain.svg");
    assert.match(stderr, /^uncertain\.md:8:\d+: warning: Only the partitioner of pykafka/);
    assert.equal(status, 0);
  });

  await test("render writes a GIF, and reports its progress", () => {
    const { status, stderr } = logarium("render", "article.md", "--figure", "1", "-o", "keys.gif");
    assert.match(stderr, /^keys\.gif: frame (\d\d) of \1$/m);
    const gif = readFileSync(join(project, "keys.gif"));
    assert.deepEqual([status, gif.toString("latin1", 0, 6), gif.readUInt16LE(6)], [0, "GIF89a", 800]);
  });

  await test("render takes the id of a shipped lesson", () => {
    const { status, stderr } = logarium("render", "key-to-partition", "-o", "shipped.svg");
    assert.equal(status, 0, stderr);
    assert.match(read("shipped.svg"), /murmur2/);
  });

  await test("a PNG has all four of our fonts, and those of the system", async () => {
    const { toPng, toPixels, takeMissing } = await (await installed("cli/png.js")).rasterizer(1, []);
    const texts = ["Inter", "JetBrains Mono"].flatMap((family) => [400, 600].map((weight) => `<text y="15" font-family="'${family}'" font-weight="${weight}">key</text>`));
    const pictures = ["", ...texts].map((text) => toPng(`<svg xmlns="http://www.w3.org/2000/svg" width="40" height="20">${text}</svg>`).join());
    assert.equal(new Set(pictures).size, 5);

    process.env.XDG_DATA_HOME = join(SQUARE_FONT, "../..");
    const { data } = toPixels(`<svg xmlns="http://www.w3.org/2000/svg" width="4" height="1"><text x="2" y="1" text-anchor="middle" font-size="2" fill="red">${SQUARE}</text></svg>`);
    delete process.env.XDG_DATA_HOME;
    assert.deepEqual([[3, 7, 11, 15].map((alpha) => data[alpha]), takeMissing()], [[0, 255, 255, 0], []]);
  });
}
