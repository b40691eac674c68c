// `logarium copy --for` writes few files, and the pages then work in a browser without a failing request.
import assert from "node:assert/strict";
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";

import { serveSite } from "../../browser/server.mjs";
import { drawn } from "../../browser/stage.mjs";

export const name = "copy --for";

const SCRIPT = '<script type="module" src="../logarium/logarium.js"></script>';
const GROUP = "group\ntopic orders partitions=3\ngroup A,B,C\n";
const QUESTION = `${GROUP}ask "D joins. How many members will be idle?" idle=0 | 1 | 2\n10s D join\n`;
const FENCE = `\`\`\`logarium\n${GROUP}\`\`\`\n`;
const PRESSES_MAX = 80;

const widget = (attributes) => `<logarium-widget ${attributes}></logarium-widget>`;

export async function run(t) {
  let copies = 0;
  /** Writes the files into a new site, and copies Logarium into it for the first file, or else for `operands`. */
  function copyFor(files, ...operands) {
    const site = `partial-${(copies += 1)}`;
    for (const [path, text] of Object.entries({ ...files, _headers: "" })) t.write(`${site}/${path}`, text);
    const pages = (operands.length > 0 ? operands : Object.keys(files).slice(0, 1)).map((path) => `${site}/${path}`);
    const result = t.logarium("copy", `${site}/logarium`, "--for", ...pages);
    const list = () => Object.keys(JSON.parse(t.read(`${site}/logarium/.logarium-files.json`))).map((file) => file.replace(/^assets\/\w+\//, ""));
    return { ...result, site, files: result.status === 0 ? list() : [] };
  }
  await inBrowser(t, copyFor);
  await readingPages(t, copyFor);
  await uncertainPages(t, copyFor);
}

async function inBrowser({ browser, lesson, project, test }, copyFor) {
  /** Publishes a page under a sub-path, lets `use` click through it, and returns the files of the copy. */
  async function visit(html, use, others = {}) {
    const { status, stderr, site, files } = copyFor({ "week/page.html": `<!doctype html>${SCRIPT}${html}`, ...others });
    assert.deepEqual([status, stderr], [0, ""]);
    const [server, page, problems] = [await serveSite(join(project, site)), await browser.newPage({ reducedMotion: "reduce" }), []];
    page.on("response", (response) => response.ok() || problems.push(response.url()));
    page.on("console", (message) => problems.push(message.text()));
    page.on("pageerror", (error) => problems.push(error.message));
    try {
      await page.goto(`${server.base}week/page.html`);
      const frame = page.frames().at(-1);
      await frame.locator("logarium-widget").evaluate((element) => element.ready.then(() => null));
      await use(frame, page);
      assert.equal(await frame.getByText("Open in playground").count(), 0);
    } finally {
      await page.close();
      await server.close();
      assert.deepEqual(problems, []);
    }
    return files;
  }

  await test("a key map needs neither the simulator nor a lesson", async () => {
    const files = await visit(widget('view="keys"'), (frame) => frame.getByRole("button", { name: "Increase Partitions" }).click());
    assert.ok(files.length <= 20, files.join(" "));
    assert.deepEqual(files.filter((file) => /simulator|^(lessons|languages)\//.test(file)), []);
  });

  await test("a question is answered, and its picture is saved in every format", async () => {
    const files = await visit(widget('src="../quiz.logarium"'), async (frame, page) => {
      await frame.locator(".exercise").getByRole("button", { name: "1", exact: true }).click();
      await frame.locator(".exercise-score").waitFor();
      for (const format of ["SVG", "PNG", "GIF"]) {
        await frame.locator(".export summary").press("Enter");
        await Promise.all([page.waitForEvent("download", { timeout: 0 }), frame.getByRole("button", { name: `Save as ${format}` }).press("Enter")]);
        await frame.locator(".download-card").waitFor({ state: "detached" });
      }
    }, { "quiz.logarium": QUESTION });
    assert.deepEqual(files.filter((file) => /^(lessons|posters|practice|scenarios|search)\/|^(tools|storage)\.wasm/.test(file)), []);
  });

  const figures = [
    ["keys a,b", false],
    ["# A comment\n\nOverview\ntopic orders\np send orders", false],
    ["sketch\nbox app \"App\"", false],
    ["brokers\ntopic orders", true],
    ["topic show=log\ntopic orders", true],
    ["producer show=describe,code,strip,hash-steps,sign-rules,key-bytes,residue-wheel,counter\np send orders a", true],
  ];
  for (const [text, hasPanels] of figures) {
    await test(`the figure ${JSON.stringify(text)} opens and is saved`, async () => {
      const files = await visit(widget('src="own.logarium"'), async (frame, page) => {
        await frame.locator(".export summary").press("Enter");
        await Promise.all([page.waitForEvent("download"), frame.getByRole("button", { name: "Save as SVG" }).press("Enter")]);
        await frame.locator(".part-waiting").first().waitFor({ state: "detached" });
      }, { "week/own.logarium": text });
      assert.deepEqual(files.filter((file) => /^(console|panels|tools)\.wasm/.test(file)), hasPanels ? ["panels.wasm"] : []);
    });
  }

  await test("a figure's terminal runs a command without the tools", async () => {
    const files = await visit(widget('src="own.logarium"'), async (frame) => {
      const line = frame.getByRole("region", { name: "Terminal" }).locator("textarea, input").first();
      await line.fill("kafka-topics.sh --bootstrap-server localhost:9092 --describe --topic orders");
      await line.press("Enter");
      await frame.getByText(/PartitionCount: 3/).first().waitFor();
    }, { "week/own.logarium": "topic show=terminal\ntopic orders partitions=3" });
    assert.ok(!files.includes("tools.wasm"));
  });

  await test("the assignor bench finds the tools", () =>
    visit(widget('scenario="grow-the-topic" panels="assignor-bench"'), (frame) => frame.locator(".widget-panel .picture-svg").first().waitFor()));

  for (const [attributes, hasPanels] of [['lesson="zombie-fencing"', false], ['lesson="grow-the-topic" topic="fares"', false], ['lesson="create-and-describe"', true]]) {
    await test(`${attributes} is played to its end`, async () => {
      const files = await visit(widget(attributes), playLesson);
      assert.deepEqual([files.includes("panels.wasm"), files.includes("tools.wasm")], [hasPanels, false]);
      assert.equal(files.filter((file) => file.startsWith("lessons/prepared/")).length, 1);
    });
  }

  await test("a teacher's lesson finds its views and the scenario that it names", async () => {
    const named = 'title = "Keys"\nscenario = "grow-the-topic"\n[[step]]\ncaption = "Look."\nview = "storage"\n';
    for (const text of [lesson, named]) await visit(widget('src="own.toml"'), playLesson, { "week/own.toml": text });
  });

  for (const attributes of ['view="group"', 'view="overview"', 'scenario="grow-the-topic"', 'scenario="grow-the-topic" panels="log"', 'lesson="keys-incident"', 'practice="c1"']) {
    await test(`${attributes} opens, and opens again after it has left the page`, () => visit(widget(attributes), removeAndRestore));
  }

  await test("a frame finds its page and its lesson", () =>
    visit('<iframe width="900" height="680" src="../logarium/frame.html?height=fill&amp;lesson=key-to-partition"></iframe>', playLesson));
}

/** Goes through every step, and opens the first glossary term and every tab of a drawer. */
async function playLesson(frame) {
  let hasSeenTerm = false;
  for (let press = 0; press < PRESSES_MAX && !(await frame.locator('.step[data-state="end"]').count()); press += 1) {
    await frame.locator(".picture-svg text").first().waitFor({ state: "attached" });
    if (!hasSeenTerm && (await frame.locator(".step a[data-term]").count())) {
      hasSeenTerm = true;
      await frame.locator(".step a[data-term]").first().click();
      await frame.getByRole("dialog").getByRole("button", { name: "Close" }).click();
    }
    await frame.getByRole("tab").evaluateAll((tabs) => tabs.forEach((tab) => tab.click()));
    const before = await frame.locator(".step").textContent();
    await frame.locator("logarium-widget").evaluate((element) => element.next());
    await drawn(frame);
    // Only the button leads from the last step to the takeaway.
    if ((await frame.locator(".step").textContent()) === before) await frame.locator(".step-next").dispatchEvent("click");
    await drawn(frame);
    await frame.locator(".part-waiting").first().waitFor({ state: "detached" });
  }
  assert.equal(await frame.locator('.step[data-state="end"]').count(), 1);
}

async function removeAndRestore(frame) {
  await frame.locator("logarium-widget").evaluate(async (element) => {
    element.remove();
    await new Promise(requestAnimationFrame);
    await document.body.appendChild(element).ready;
  });
  await frame.locator(".picture-svg text").first().waitFor({ state: "attached" });
}

async function readingPages({ project, logarium, test }, copyFor) {
  const LESSON = widget('lesson="hot-keys"');
  const notebook = (type, source) => JSON.stringify({ cells: [{ cell_type: type, source: source.split(/(?<=\n)/) }] });

  const [lesson, figure] = ["lessons/prepared/hot-keys.json", "figure_player.wasm"];
  const cases = [
    ["a.md", `\uFEFF# A\r\n\r\n<div>\r\n${LESSON}\r\n</div>\r\n`, lesson],
    ["a.md", FENCE, figure],
    ["a.md", "[Open](https://course.example/kafka/frame.html?lesson=hot-keys)", lesson],
    ["a.qmd", `\`\`\`{=html}\n${LESSON}\n\`\`\`\n`, lesson],
    ["a.rst", `.. raw:: html\n\n   ${LESSON}\n`, lesson],
    ["a.rst", ".. code-block:: logarium\n\n   keys a\n", figure],
    ["a.html", `<template>${LESSON}</template><script>addEventListener("logarium-score", console.log)</script>`, lesson],
    ["a.html", '<div class="highlight-logarium"><pre>keys a</pre></div>', figure],
    ["a.html", `<section data-markdown><textarea data-template>\n${FENCE.replace(/^/gm, "    ")}</textarea></section>`, figure],
    ["a.html", '<iframe src="logarium/embed.html?lesson=hot-keys"></iframe>', "embed.html"],
    ["a.ipynb", notebook("code", 'IFrame("https://course.example/logarium/frame.html?lesson=hot-keys", 900, 680)'), lesson],
    ["a.ipynb", notebook("markdown", FENCE), figure],
    ["figure.txt", GROUP, figure],
  ];
  for (const [index, [file, text, needed]] of cases.entries()) {
    await test(`form ${index + 1} of a widget, figure or frame is found in ${file}`, () => {
      const { stderr, files } = copyFor({ [file]: text });
      assert.deepEqual([stderr, files.includes(needed), files.includes("logs.wasm")], ["", true, false], text);
    });
  }

  await test("a highlighted code block is read as the widget reads it", () => {
    const lines = ["group language=de", "topic orders partitions=3", "group A,B"];
    const blocks = [
      `<pre class="prism-code language-logarium"><code>${lines.map((line) => `<span class="token-line">${line}<br></span>`).join("")}</code></pre>`,
      `<div class="highlight-logarium"><pre>${lines.map((line, index) => `<span class="linenos">${index + 1}</span>${line}\n`).join("")}</pre></div>`,
      `<div class="language-logarium"><pre><code><table><tr><td><pre class="lineno">1\n2\n3</pre><td><pre>${lines.join("\n")}</pre></table></code></pre></div>`,
      `<pre data-language="logarium"><button>Copy</button><code>${lines.join("\n")}</code></pre>`,
    ];
    for (const block of blocks) {
      const { stderr, files, site } = copyFor({ "a.html": SCRIPT + block });
      assert.deepEqual([stderr, files.includes("languages/de.po"), files.includes("tools.wasm")], ["", true, false], block);
      assert.match(logarium("check", `${site}/a.html`).stdout, /: ok, 1 figure checked/, block);
    }
  });

  await test("a skipped file that mentions a widget gets a warning, and is read if it is named", () => {
    const site = { "index.html": SCRIPT + widget('view="keys"'), "style.css": "logarium-widget { margin: 0 }" };
    for (const [file, text] of [["week2.php", LESSON], ["week2.pug", 'logarium-widget(lesson="hot-keys")']]) {
      const { stderr, files } = copyFor({ ...site, [file]: text }, ".");
      assert.match(stderr, /^\S+week2\.\w+: warning: This file mentions a widget.*\nCopying the files of all widgets/);
      assert.ok(files.includes(lesson));
    }
    const { stderr, files } = copyFor({ ...site, "week2.php": LESSON }, ".", "week2.php");
    assert.deepEqual([stderr, files.includes(lesson), files.includes("logs.wasm")], ["", true, false]);
  });

  await test("a widget in a comment or a code sample needs nothing", () => {
    const { files } = copyFor({ "a.md": `${widget('view="keys"')}\n\n<!-- ${LESSON} -->\n\n\`${LESSON}\`\n\n\`\`\`html\n${LESSON}\n\`\`\`\n` });
    assert.deepEqual(["widget.wasm", "simulator.wasm"].map((file) => files.includes(file)), [true, false]);
  });

  await test("a folder's own copy is not read, and --prune removes what is no longer needed", () => {
    const { site, files } = copyFor({ "a/keys.html": widget('view="keys"'), "b/frame.md": "<iframe src='/logarium/frame.html?lesson=hot-keys'></iframe>" }, ".");
    assert.ok(files.includes("frame.html"));
    assert.match(logarium("copy", `${site}/logarium`, "--for", site).stdout, new RegExp(`Copied ${files.length} files`));
    assert.equal(logarium("copy", `${site}/logarium`, "--for", `${site}/a/*.html`, "--prune").status, 0);
    assert.ok(!existsSync(join(project, site, "logarium/lessons")));
  });

  await test("a page gets the catalogs of its languages, and no others", () => {
    const folder = join(project, "node_modules/logarium/dist/languages");
    const shipped = existsSync(folder) ? readdirSync(folder).filter((file) => file.endsWith(".po")) : [];
    const cases = [
      [SCRIPT + widget('view="keys" language="de-AT"'), ["de.po"]],
      [SCRIPT.replace("type", 'language="zh-CN" type') + widget('view="keys"'), ["zh.po"]],
      [SCRIPT + widget('figure="keys a,b language=es"'), ["es.po"]],
      [SCRIPT.replace("type", 'data-language="es" type') + widget('view="keys" messages="own.po" language="fr"'), ["es.po"]],
      [SCRIPT + widget('view="keys" language="en" lang="de"'), []],
      [widget('view="keys"'), ["de.po", "es.po", "zh.po"]],
    ];
    for (const [html, catalogs] of cases) {
      const { files } = copyFor({ "a.html": html });
      const expected = catalogs.filter((file) => shipped.includes(file));
      assert.deepEqual(files.filter((file) => file.startsWith("languages/")), expected.map((file) => `languages/${file}`), html);
      assert.equal(files.includes("catalogs.wasm"), expected.length > 0, html);
    }
  });
}

async function uncertainPages({ project, logarium, read, test }, copyFor) {
  await test("a page whose needs are unknown gets a warning and the files of --widgets", () => {
    const cases = [
      [widget('lesson="{{ page.lesson }}"'), /computes the attribute "lesson"/],
      [widget('view="group" :lesson="chosen"'), /computes the attribute ":lesson"/],
      [widget('src="https://other.example/a.toml?token=hunter2"'), /"https:\/\/other\.example\/a\.toml" of a widget was not found/],
      [widget('link="abc"'), /share link/],
      [widget('id="later"'), /does not name what it shows/],
      [`${widget('view="keys" id="w"')}<button onclick="w.lesson = 'hot-keys'">Go</button>`, /A script may/],
      ['<script type="module">import init from "./logarium/logarium.js"</script>', /A script may/],
      ['<a href="logarium/#/play">Play</a>', /own site/],
    ];
    assert.equal(logarium("copy", "all-widgets", "--widgets").status, 0);
    for (const [html, warning] of cases) {
      const { stderr, site } = copyFor({ "a.html": html });
      assert.match(stderr, /^partial-\d+\/a\.html: warning: .*\nCopying the files of all widgets/);
      assert.match(stderr, warning);
      assert.equal(read(`${site}/logarium/.logarium-files.json`), read("all-widgets/.logarium-files.json"));
    }
  });

  await test("a mistake is named, and nothing is copied", () => {
    const cases = [
      [{ "a.html": widget('lesson="hot-key"') }, [], /a\.html: There is no built-in lesson "hot-key"/],
      [{ "a.html": widget('scenario="../glossary"') }, [], /no built-in scenario/],
      [{ "a.md": "# Only text\n" }, [], /no widget or figure was found in .*a\.md/],
      [{ "a.ipynb": "{" }, [], /a\.ipynb: it is not a Jupyter notebook/],
      [{}, ["missing.html"], /Cannot read .*missing\.html: no such file/],
    ];
    for (const [files, operands, message] of cases) {
      const { status, stderr, site } = copyFor(files, ...operands);
      assert.match(stderr, message);
      assert.deepEqual([status, existsSync(join(project, site, "logarium"))], [1, false]);
    }
    for (const args of [["--for"], ["--widgets", "--for", "a.html"]]) assert.equal(logarium("copy", "unused", ...args).status, 2);
  });
}
