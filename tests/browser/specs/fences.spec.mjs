// `logarium` code blocks become figures. The markup is what the tools in tests/browser/hosts write.
import { article } from "../article.mjs";
import { expect, test } from "../course_page.mjs";

const TEXT = 'keys "<b>",bob\n\ntopic orders partitions=3\n';
const CODE = TEXT.replace("<", "&lt;");
const prismLine = (line) => `<div class="token-line"><span class="token plain">${line || "\n"}</span><br></div>`;
const BLOCKS = {
  commonmark: `<pre><code class="language-logarium">${CODE}</code></pre>`,
  mkdocs: `<pre class="logarium"><code>${CODE}</code></pre>`,
  mdbook: `<pre><div class="buttons"><button class="clip-button">Copy</button></div><code class="language-logarium hljs">${CODE}</code></pre>`,
  sphinx: `<div class="highlight-logarium notranslate"><div class="highlight"><pre><span class="linenos">1</span>${CODE}</pre></div></div>`,
  reveal: `<pre class="code-wrapper"><code class="logarium">${CODE}</code></pre>`,
  docusaurus: `<div class="language-logarium theme-code-block"><div><pre class="prism-code language-logarium"><code>${CODE.trim().split("\n").map(prismLine).join("")}</code></pre><button>Copy</button></div></div>`,
};

const figures = (page) => page.locator("logarium-widget").evaluateAll((widgets) => widgets.map((widget) => widget.getAttribute("figure")));

test("each host's block becomes a figure, and other code stays", async ({ page, course }) => {
  const others = `<pre><code class="language-toml">a = 1</code></pre><div contenteditable>${BLOCKS.commonmark}</div>`;
  const first = await course(Object.values(BLOCKS).join("") + others);
  await expect.poll(() => figures(page)).toEqual(Object.values(BLOCKS).map(() => TEXT));
  await expect(first.locator(".picture-svg")).toContainText("<b>");
  await expect(page.locator("pre:visible")).toHaveText(["a = 1", TEXT]);
  await expect(page.getByRole("button", { name: "Copy", exact: true })).toHaveCount(0);
});

test("a browser that is too old keeps the text of each figure", async ({ page, course }) => {
  const widgets = '<logarium-widget figure="keys a"></logarium-widget><logarium-widget><script type="text/logarium">keys b</script></logarium-widget>';
  await course(BLOCKS.commonmark + widgets, { head: "<script>CSS.supports = () => false</script>", waits: false });
  await expect(page.getByRole("alert")).toHaveText([/too old/, /too old/, /too old/]);
  await expect(page.locator("pre:visible")).toHaveText([TEXT, "keys a", "keys b"]);
});

test("Present fills the window and can be left when full screen throws inside a transformed parent", async ({ page, course }) => {
  const head = '<script>Element.prototype.requestFullscreen = () => { throw new TypeError("refused"); }</script>';
  const widget = await course(`<div style="transform: scale(0.9)">${BLOCKS.commonmark}</div>`, { head });
  for (const leave of [() => page.getByRole("button", { name: "Exit" }).click(), () => page.keyboard.press("Escape")]) {
    await widget.evaluate((element) => element.present());
    await expect.poll(() => widget.boundingBox()).toEqual({ x: 0, y: 0, ...page.viewportSize() });
    await leave();
    await expect(widget).not.toHaveAttribute("data-presenting");
    await expect(widget.locator(".picture-svg")).toBeVisible();
  }
});

test("a figure waits for hydration, and then follows its block", async ({ page, course }) => {
  const head = '<script>document.documentElement.dataset.hasHydrated = "false"</script>';
  // Far below the screen, no widget loads.
  await course(`<article style="margin-top: 9000px">${BLOCKS.docusaurus}</article>`, { head, waits: false });
  const article = page.locator("article");
  await expect.poll(() => article.innerHTML()).toBe(BLOCKS.docusaurus.replace("b>", "b&gt;"));

  const changes = [
    [() => (document.documentElement.dataset.hasHydrated = "true"), [TEXT]],
    [(root) => root.firstChild.remove(), []],
    [(root, html) => root.insertAdjacentHTML("beforeend", html), [TEXT]],
    [(root) => (root.querySelector("code").firstChild.data = "keys carol"), ["keys carol"]],
    [(root) => (root.innerHTML += ""), ["keys carol"]],
    [(root) => Object.assign(root.querySelector("code"), { className: "language-toml", textContent: "a = 1" }), []],
  ];
  for (const [change, expected] of changes) {
    await article.evaluate(change, BLOCKS.commonmark);
    await expect.poll(() => figures(page), String(change)).toEqual(expected);
  }
  await expect(page.getByText("a = 1")).toBeVisible();
});

test("an article draws its twelve figures on a phone", { tag: "@downloads" }, async ({ page, host, baseURL, log, axe }) => {
  await page.setViewportSize({ width: 360, height: 800 });
  await page.goto(host(article(baseURL)));
  const widgets = page.locator("logarium-widget");
  await expect(widgets).toHaveCount(12);
  for (const widget of await widgets.all()) {
    await widget.evaluate((element) => element.scrollIntoView());
    await expect(widget.locator(".picture-svg text").first()).toBeVisible();
  }
  await expect(page.locator(".widget-message")).toHaveCount(0);
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
  expect(log.requestsFor("/main.wasm")).toHaveLength(1);
  await axe();
});

const TALL = "topic orders partitions=12\nproducer p acks=1 | all\np send orders k1..24\ncaption Twelve partitions.";
const fence = (firstLine) => `<pre><code class="language-logarium">${firstLine}\n${TALL}</code></pre>`;
const bottomOf = (locator) => locator.evaluate((element) => element.getBoundingClientRect().bottom);

test("a figure's height includes its switches, time bar and caption", async ({ course }) => {
  const widget = await course(fence("topic height=450"));
  await expect(widget.locator(".picture-svg")).toContainText(/more partitions/);
  expect((await widget.boundingBox()).height).toBe(450);
  expect(await bottomOf(widget.locator("figcaption"))).toBeLessThanOrEqual(await bottomOf(widget));
  await expect(widget.getByRole("button", { name: "Play", exact: true })).toBeVisible();
  await widget.evaluate((element) => element.setAttribute("height", "600"));
  await expect.poll(async () => (await widget.locator("figure").boundingBox()).height).toBe(600);
});

test("a figure takes the room that the rest of its slide leaves", async ({ page, course }) => {
  const slide = `<section><h2 style="margin: 0; height: 60px">Title</h2>${fence("topic")}<div>Below</div></section>`;
  await course(`<div class="reveal"><div class="slides" style="height: 620px; transform: scale(0.8)">${slide}</div></div>`);
  const unused = async () => Math.round((await bottomOf(page.locator(".slides"))) - (await bottomOf(page.getByText("Below", { exact: true }))));
  for (const title of ["120px", "40px"]) {
    await page.getByText("Title", { exact: true }).evaluate((element, height) => (element.style.height = height), title);
    await expect.poll(async () => Math.abs(await unused())).toBeLessThanOrEqual(1);
  }
});
