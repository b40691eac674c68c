// Figure text in a widget. Each test has a new page, so on the published build it also proves that its parts load in time.
import { readFile } from "node:fs/promises";

import { expect, heard, test, timeOf } from "../course_page.mjs";

test.use({ downloads: true });

const tag = (text, attributes = "") => `<logarium-widget figure='${text}' ${attributes}></logarium-widget>`;
const KEYS = "keys cust-1..6\ntopic orders partitions=6 | 8";
const JOIN = 'timeline from=5s\ntopic orders partitions=2 | 6\ngroup A,B\n8s B join\ncaption "B <b>joins</b>"';
const partitionsOf = (widget) => widget.evaluate((element) => element.snapshot().topics.find(({ name }) => name === "orders").partitions.length);
const requested = (log, ...parts) => parts.flatMap((part) => log.requestsFor(`/${part}.wasm`));

test("a figure opens on its result, and replays with the reader's choice", { tag: "@smoke" }, async ({ course, log, axe }) => {
  const widget = await course(tag(JOIN, 'speed="0.1"'));
  await expect(widget.locator("figcaption")).toHaveText("B <b>joins</b>");
  await expect.poll(() => timeOf(widget)).toBeGreaterThan(8000);
  await widget.getByRole("radio", { name: "2" }).press("ArrowRight");
  await expect(widget.locator(".picture-svg")).toContainText("P5");
  await widget.getByRole("button", { name: "Skip the replay" }).click();
  await axe();
  const [end, before, after, start] = await widget.evaluate((element) =>
    ["pause", "previous", "next", "play"].map((method) => (element[method](), element.snapshot().time)));
  expect([before < end, after, start]).toEqual([true, end, 5000]);
  await widget.getByRole("button", { name: "Pause" }).click();
  await widget.evaluate((element) => (element.speed = 100));
  await widget.getByRole("button", { name: "Play", exact: true }).click();
  await expect.poll(async () => [await timeOf(widget), await partitionsOf(widget)]).toEqual([end, 6]);
  await widget.evaluate((element) => element.reset());
  await expect(widget.getByRole("radio", { name: "2" })).toBeChecked();
  await expect.poll(() => partitionsOf(widget)).toBe(2);
  expect(requested(log, "tools", "console", "parsers", "lesson")).toEqual([]);
});

test("a switch names its topic, and replays up to the end of a clip", async ({ course }) => {
  const widget = await course(tag(JOIN, 't="6" until="9" speed="0.1"'));
  await widget.getByRole("group", { name: "Partitions of topic orders" }).getByRole("radio", { name: "6" }).check();
  await widget.getByRole("button", { name: "Skip the replay" }).click();
  await expect.poll(async () => [await timeOf(widget), await partitionsOf(widget)]).toEqual([9000, 6]);
});

test("a keys figure works without the simulator, from a script or a file", async ({ page, course, log }) => {
  await course(`<logarium-widget><script type="text/logarium">\n${KEYS}</script></logarium-widget>
    <logarium-widget src="data:,${encodeURIComponent(KEYS)}" height="500"></logarium-widget>`);
  const widgets = await page.locator("logarium-widget").all();
  for (const widget of widgets) {
    await widget.getByRole("radio", { name: "8" }).check();
    await expect(widget.locator('[data-id="outcome"]')).toContainText("5 of 6");
  }
  await expect(widgets[1].locator("figure")).toHaveCSS("height", "500px");
  expect(requested(log, "simulator", "figure_player", "tools")).toEqual([]);
});

test("all mistakes are listed, and corrected text is drawn with its panels", async ({ page, course, log }) => {
  const widget = await course(tag("group\ntopic orders partitons=3\ngroup c1 assignor=rnage"), { waits: false });
  await expect(widget.locator(".widget-message")).toHaveText([/^Line 2, column 14: .*partitions/, /^Line 3, column 19: .*range/]);
  await log.hear(/Line 2, column 14/);
  await expect.poll(() => heard(page)).toMatchObject([{ code: "figure.invalid", problems: [{ line: 2 }, { line: 3 }] }]);
  await widget.evaluate((element) => (element.figure = "group\ntopic orders partitions=3\ngroup c1"));
  await expect(widget.locator(".picture-svg")).toContainText("c1");
  await expect(widget.locator(".widget-message, .time")).toHaveCount(0);
  await expect.poll(() => widget.evaluate((element) => element.offsetHeight)).toBeLessThan(400);
  await widget.evaluate((element) => (element.figure = "producer show=describe\ntopic events partitions=3\np send events a"));
  await expect(widget.locator(".widget-panel")).toContainText("PartitionCount: 3");
});

test("the warnings about a figure or a lesson go to the console, and readers do not see them", async ({ page, course, log }) => {
  const lesson = `title = "Keys"
    scenario.topic = [{ name = "orders", partitions = 1 }]
    scenario.producer = [{ name = "shop", configs = { "sasl.jaas.config" = "example" } }]
    step = [{ caption = "Look.", view = "topic" }]`;
  await course(`${tag("group\ngroup anna\n10s anne join")}<logarium-widget><script type="application/toml">${lesson}</script></logarium-widget>`);
  await page.locator("logarium-widget").last().evaluate((element) => element.ready.then(() => null));
  await log.hear(/^console warning: .*Did you mean "anna"/, /^console warning: .*sasl\.jaas\.config/);
  await expect(page.getByText(/Did you mean|sasl/)).toHaveCount(0);
  expect(await heard(page)).toEqual([]);
});

test("next() and previous() go through a lesson's steps", async ({ course }) => {
  const widget = await course(`<logarium-widget><script type="application/toml">
    title = "Steps"
    scenario.topic = [{ name = "orders", partitions = 1 }]
    step = [{ caption = "One." }, { caption = "Two." }, { caption = "Three." }]
  </script></logarium-widget>`);
  await widget.evaluate((element) => (element.next(), element.next(), element.next()));
  await expect(widget.locator(".step-text")).toContainText("Three.");
  await widget.evaluate((element) => element.previous());
  await expect(widget.locator(".step-text")).toContainText("Two.");
});

test("the reference page shows a live figure after each example", async ({ page }) => {
  // Otherwise the figures off screen would load too.
  await page.addInitScript(() => Object.defineProperty(navigator.connection, "saveData", { value: true }));
  await page.goto("#/docs/figures");
  const widget = page.locator(".docs-example logarium-widget").first();
  await widget.scrollIntoViewIfNeeded();
  await expect(widget.locator(".picture-svg text").first()).toBeVisible();
});

for (const scene of ["keys A,B", "topic\ntopic t records=12\nconsumer A offset=9"]) {
  test(`the author's words are drawn in ${scene.split(/\s/)[0]}`, async ({ course, log }) => {
    const picture = (await course(tag(`${scene}\nheading "各自的位置"\nnote A "<b>Next</b>"`))).locator(".picture-svg");
    await expect(picture).toContainText("各自的位置");
    await expect(picture).toContainText("<b>Next</b>");
    expect(requested(log, "tools")).toEqual([]);
  });
}

for (const scene of ["keys A,B", "topic\nconsumer A", "sketch\nbox A", 'topic\nconsumer A\nstep "One"\np send t a']) {
  test(`readers see a note whose target is gone in ${scene.replaceAll("\n", " / ")}`, async ({ course, axe }) => {
    const widget = await course(tag(`${scene}\nnote A "Drawn"\nnote "Old label" "<b>Look</b>"`));
    const warning = widget.locator(".widget-left-out");
    await expect(warning).toHaveText("The picture does not show “Old label”, so this note is left out: <b>Look</b>");
    await axe();
    await widget.evaluate((element) => element.setAttribute("language", "de"));
    await expect(warning).toHaveText("Das Bild zeigt „Old label“ nicht, daher fehlt diese Anmerkung: <b>Look</b>");
  });
}

test("a sketch keeps its text as text, fits a narrower column and is saved", async ({ page, course, axe }) => {
  const widget = await course(tag('sketch\nbox a "<b>Shop</b>"\nrow a, Serializer, Partitioner, Accumulator\na -> Serializer "send()"'));
  const picture = widget.locator(".picture-svg");
  await expect(picture).toContainText(/<b>Shop<\/b>.*Sketch, not simulated/);
  await expect(widget.getByLabel("From <b>Shop</b> to Serializer: send()")).toBeAttached();
  await axe();
  const { height } = await picture.boundingBox();
  await page.evaluate(() => (document.body.style.width = "340px"));
  await expect.poll(async () => (await picture.boundingBox()).height).toBeGreaterThan(height);
  await widget.locator(".export summary").press("Enter");
  const [download] = await Promise.all([page.waitForEvent("download"), widget.getByRole("button", { name: "SVG" }).press("Enter")]);
  expect(await readFile(await download.path(), "utf8")).toContain("&lt;b&gt;Shop");
});

test("a figure keeps its height across its choices, and after a resize is as high as one that opened that way", async ({ page, course }) => {
  const text = "topic\ntopic orders partitions=1 | 6\nproducer p acks=all | 1\ngroup A\np send orders alice,bob";
  const heightOf = async (widget) => (await widget.locator("figure").boundingBox())?.height;
  const open = async (width) => {
    const widget = await course(tag(text), { width });
    await expect(widget.locator(".picture-svg")).toBeVisible();
    return widget;
  };
  await page.emulateMedia({ reducedMotion: "reduce" });
  const expected = {};
  for (const width of [640, 340]) expected[width] = await heightOf(await open(width));

  const widget = await open(640);
  // The first height is worked out before the card exists, for this width.
  await expect(widget.locator(".widget-picture")).toHaveCSS("width", "638px");
  await widget.getByRole("group", { name: "Partitions of topic orders" }).getByRole("radio", { name: "6" }).check();
  await expect.poll(() => partitionsOf(widget)).toBe(6);
  expect(await heightOf(widget)).toBe(expected[640]);
  await widget.getByRole("group", { name: "acks of producer p" }).getByRole("radio", { name: "1" }).check();
  await expect(widget.getByRole("group", { name: "Previous result" })).toContainText("acks=all");
  expect(await heightOf(widget)).toBe(expected[640]);
  await page.evaluate(() => (document.body.style.width = "340px"));
  await expect.poll(() => heightOf(widget)).toBe(expected[340]);
});
