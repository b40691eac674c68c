// `<logarium-widget>` in pages of other people: life cycle, messages, events, crash, and what is complete in a narrow column.
// The stage itself is tested by the suites of the app.
import assert from "node:assert/strict";

import { test } from "../fixtures.mjs";
import { drawn } from "../stage.mjs";

// A course page on another origin. `script` runs before the element is loaded.
function page(t, body, script = "") {
  return t.host(`<!doctype html><html lang="en"><meta name="viewport" content="width=device-width"><title>Course</title>
    <style>body { margin: 0 auto; max-width: 640px; font-family: serif }</style>
    <body><main><h1>Course</h1>${body}</main><script>${script}</script>
    <script type="module" src="${new URL("logarium.js", t.base)}"></script></body></html>`);
}

const WIDGET = '<logarium-widget lesson="one-key-two-libraries"><p>Words of the teacher.</p></logarium-widget>';

const THREE_WIDGETS = `<logarium-widget lesson="key-to-partition"><p>Words of the teacher.</p></logarium-widget>
  <h2>Libraries</h2><logarium-widget view="keys" keys="user-1..4" client="java" partitions="3" lock="cluster"></logarium-widget>
  <h2>Growth</h2><logarium-widget lesson="grow-the-topic"></logarium-widget>`;

// Counts the frames that the page asks for.
const COUNT_FRAMES = "globalThis.frames_asked = 0; const ask = requestAnimationFrame.bind(globalThis); globalThis.requestAnimationFrame = (f) => { frames_asked += 1; return ask(f); }; globalThis.plain_frame = () => new Promise(ask);";

test.describe("widget", () => {
  let t;
  test.beforeEach(({ stage }) => (t = stage));

  // Opens a page and waits until its first widget is ready.
  async function open(address, options) {
    const opened = await t.open(address, options);
    await ready(opened);
    return opened;
  }

  async function ready({ page }) {
    await page.waitForFunction(() => customElements.get("logarium-widget"));
    await page.evaluate(() => document.querySelector("logarium-widget").ready.then(() => null));
  }

  test("three widgets share one module and one style sheet", { tag: "@downloads" }, async () => {
    const opened = await open(page(t, THREE_WIDGETS));
    for (const place of [0, 1, 2]) {
      await opened.page.locator("logarium-widget").nth(place).scrollIntoViewIfNeeded();
      await opened.page.evaluate((place) => document.querySelectorAll("logarium-widget")[place].ready.then(() => null), place);
    }
    assert.equal(opened.requestsFor("/main.wasm").length, 1);
    const areShared = () => opened.page.evaluate(() => {
      const [first, ...others] = [...document.querySelectorAll("logarium-widget")].map((widget) => widget.shadowRoot.adoptedStyleSheets);
      return first.length > 0 && others.every((sheets) => first.every((sheet) => sheets.includes(sheet)));
    });
    // A stage brings a sheet of its own when it is drawn.
    await t.eventually(async () => assert.ok(await areShared()));
    await t.assertNoSidewaysScroll(opened);
    await t.screenshot(opened, "three-widgets");
    await t.assertAccessible(opened);
  });

  for (const [look, options] of [["dark", { colorScheme: "dark" }], ["320", { viewport: { width: 320, height: 640 }, hasTouch: true }]]) {
    test(`a page with three widgets can be read (${look})`, async () => {
      const opened = await open(page(t, THREE_WIDGETS), options);
      await t.assertNoSidewaysScroll(opened);
      await t.screenshot(opened, `three-widgets-${look}`);
      await t.assertAccessible(opened);
    });
  }

  test("without scripts the teacher's words stay", async () => {
    const opened = await t.open(page(t, THREE_WIDGETS), { javaScriptEnabled: false });
    assert.equal(await opened.page.getByText("Words of the teacher.").isVisible(), true);
  });

  test("only the poster is loaded before a widget comes near", { tag: "@downloads" }, async () => {
    const opened = await t.open(page(t, `<div style="height: 6000px"></div>${WIDGET}`));
    await opened.page.waitForFunction(() => customElements.get("logarium-widget"));
    await drawn(opened.page);
    assert.equal(opened.requestsFor(".wasm").length, 0);
    assert.equal(opened.requestsFor(".toml").length, 0);
    await opened.page.locator("logarium-widget").scrollIntoViewIfNeeded();
    await ready(opened);
    assert.equal(opened.requestsFor("/main.wasm").length, 1);
    await opened.page.getByText("Words of the teacher.").waitFor({ state: "hidden" });
  });

  test("an element that is moved goes on where it was", async () => {
    const opened = await open(page(t, `<section id="a">${WIDGET}</section><section id="b"></section>`));
    const times = await opened.page.evaluate(async () => {
      const widget = document.querySelector("logarium-widget");
      let readies = 0;
      widget.addEventListener("logarium-ready", () => (readies += 1));
      widget.seek(1.5);
      const inside = widget.shadowRoot.querySelector(".widget").firstElementChild;
      document.querySelector("#b").append(widget);
      await new Promise((done) => setTimeout(done));
      return [widget.snapshot().time, readies, inside === widget.shadowRoot.querySelector(".widget").firstElementChild];
    });
    assert.deepEqual(times, [1500, 0, true]);
  });

  test("an element that is removed stops, and comes back where it was", async () => {
    const opened = await open(page(t, WIDGET, COUNT_FRAMES));
    const told = await opened.page.evaluate(async () => {
      const widget = document.querySelector("logarium-widget");
      widget.seek(1.2);
      widget.play();
      await plain_frame();
      await plain_frame();
      const asked = frames_asked;
      widget.pause();
      const time = widget.snapshot().time;
      const link = widget.link();
      widget.play();
      widget.remove();
      await new Promise((done) => setTimeout(done));
      const after = frames_asked;
      await plain_frame();
      await plain_frame();
      await plain_frame();
      const still = frames_asked === after;
      const empty = widget.shadowRoot.querySelector(".widget").childElementCount === 0;
      document.querySelector("main").append(widget);
      await widget.ready;
      return { asked, still, empty, time, link: typeof link, back: widget.snapshot().time };
    });
    assert.ok(told.asked > 0, "it asked for frames while it played");
    assert.deepEqual([told.still, told.empty, told.link], [true, true, "string"]);
    assert.ok(told.back >= 1200, `${told.back}`);
  });

  test("off screen it asks for no frame", async () => {
    const opened = await open(page(t, `${WIDGET}<div style="height: 6000px"></div>`, COUNT_FRAMES));
    await opened.page.evaluate(() => document.querySelector("logarium-widget").play());
    await opened.page.waitForFunction(() => frames_asked > 3);
    await opened.page.evaluate(() => scrollTo(0, 5000));
    // Two equal counts, three frames apart: it has come to rest.
    await opened.page.waitForFunction(async () => {
      const before = frames_asked;
      await plain_frame();
      await plain_frame();
      await plain_frame();
      return frames_asked === before;
    });
    assert.equal(await opened.page.evaluate(() => scrollY > 1000), true);
  });

  test("methods act, and events come after the call has returned", async () => {
    const opened = await open(page(t, WIDGET));
    const told = await opened.page.evaluate(async () => {
      const widget = document.querySelector("logarium-widget");
      const heard = [];
      const first = new Promise((tell) => document.addEventListener("logarium-event", tell));
      document.addEventListener("logarium-event", (event) => heard.push(event.detail));
      widget.seek(0.9);
      const outcome = widget.act({ do: "create_partitions", topic: "events", partitions: 6 });
      const duringCall = heard.length;
      const stepped = widget.step();
      const back = widget.stepBack();
      await first;
      widget.seek(3);
      const partitions = widget.snapshot().topics[0].partitions.length;
      const link = widget.link();
      widget.reset();
      return { outcome, duringCall, stepped, back, partitions, link, time: widget.snapshot().time, heard: heard.length };
    });
    assert.equal(told.outcome.command, 0);
    assert.equal(told.duringCall, 0);
    assert.equal(told.stepped[0].index, told.back[0].index);
    assert.ok(told.stepped[0].sentence.length > 0);
    assert.equal(told.partitions, 6);
    assert.ok(told.link.length > 20);
    assert.equal(told.time, 0);
    assert.ok(told.heard > 0, "the page heard what happened");
  });

  test("properties mirror attributes, and a changed one is taken over", async () => {
    const opened = await open(page(t, WIDGET));
    await opened.page.evaluate(() => {
      Object.assign(document.querySelector("logarium-widget"), { client: "librdkafka", partitions: 6, autoplay: false });
    });
    const told = () => opened.page.evaluate(() => {
      const widget = document.querySelector("logarium-widget");
      const { producers, topics } = widget.snapshot();
      return [widget.getAttribute("client"), widget.partitions, producers[0].client, topics[0].partitions.length, widget.autoplay];
    });
    await t.eventually(async () => assert.deepEqual(await told(), ["librdkafka", 6, "librdkafka", 6, false]));
  });

  test("a crash touches every widget, and each starts again from its link", async () => {
    const opened = await open(page(t, `${WIDGET}<logarium-widget lesson="key-bytes"></logarium-widget>`));
    await opened.page.evaluate(() => document.querySelectorAll("logarium-widget")[1].ready.then(() => null));
    await opened.page.evaluate(async (door) => {
      document.querySelector("logarium-widget").seek(1.25);
      // The frame after the seek keeps the link.
      for (let frames = 0; frames < 2; frames += 1) await new Promise(requestAnimationFrame);
      const api = await import(door);
      await api.default();
      // Ends of keys beyond their bytes: what the door never sends breaks an invariant inside.
      const { encodeInto } = TextEncoder.prototype;
      TextEncoder.prototype.encodeInto = () => ({ written: 900 });
      try {
        api.partitionMany("java", ["a"], 3);
      } catch (trap) {
        // The trap itself; the panic was told before.
      }
      TextEncoder.prototype.encodeInto = encodeInto;
    }, new URL("logarium.js", t.base).href);
    const cards = opened.page.locator("logarium-widget .widget-crash");
    await cards.nth(1).waitFor();
    await t.screenshot(opened, "crash");
    await opened.hear(/Logarium stopped/);
    await cards.first().getByRole("button", { name: "Start again from here" }).click();
    await ready(opened);
    await t.eventually(async () => {
      assert.equal(await opened.page.evaluate(() => document.querySelector("logarium-widget").snapshot().time), 1250);
      assert.equal(await cards.count(), 1, "the other widget keeps its card until it is asked to go on");
    });
    await cards.first().getByRole("button", { name: "Start over" }).click();
    await opened.page.evaluate(() => document.querySelectorAll("logarium-widget")[1].ready.then(() => null));
  });

  test("panels adds a terminal", async () => {
    const opened = await open(page(t, '<logarium-widget scenario="grow-the-topic" panels="terminal"></logarium-widget>'));
    const widget = opened.page.locator("logarium-widget");
    await opened.page.evaluate(() => document.querySelector("logarium-widget").seek(2));
    await widget.locator(".terminal").getByRole("textbox").fill("kafka-topics.sh --bootstrap-server broker1:9092 --list");
    await widget.locator(".terminal").getByRole("textbox").press("Enter");
    await widget.locator(".terminal pre", { hasText: /^events/ }).waitFor();
    await t.assertNoSidewaysScroll(opened);
    await t.screenshot(opened, "terminal");
    await t.assertAccessible(opened);
  });
});
