// How a widget gets along with its page: `ready`, props, keys, frames and paper. tests/browser/hosts checks the real hosts.
import { expect, test } from "../course_page.mjs";

const tag = (attributes) => `<logarium-widget ${attributes}></logarium-widget>`;
const FAR = '<div style="height: 5000px"></div>';

test.describe("widget in a page", () => {
  test("ready rejects on a fatal error, and follows attributes, moves and removal", async ({ page, log, course }) => {
    await course(FAR + tag('scenario="key-byte"'), { waits: false });
    const seen = await page.locator("logarium-widget").evaluate(async (widget) => {
      const outcome = (ready) => ready.then(() => widget.snapshot().topics[0]?.name ?? "no topic", (error) => `${error.name} ${error.code}`);
      const nextTask = () => new Promise((done) => setTimeout(done));
      const seen = { failed: await outcome(widget.ready) };

      widget.scenario = "key-to-partition";
      const early = widget.ready;
      widget.seek(2);
      await null;
      Object.assign(widget, { scenario: "grow-the-topic", topic: "first" });
      seen.changedWhileLoading = await outcome(early);
      seen.time = widget.snapshot().time;

      widget.speed = 2;
      seen.isKept = widget.ready === early;

      widget.topic = "second";
      const beforeRemoval = widget.ready;
      widget.seek(2);
      widget.remove();
      await nextTask();
      document.body.append(widget);
      seen.removedWhileLoading = await outcome(beforeRemoval);

      // Nobody awaits this failure. An unhandled rejection would fail the test.
      widget.scenario = "none-such";
      await new Promise((done) => widget.addEventListener("logarium-error", done));
      await nextTask();
      seen.failedLater = await outcome(widget.ready);
      return seen;
    });
    const failure = "LogariumError scenario.unknown";
    expect(seen).toEqual({ failed: failure, changedWhileLoading: "first", time: 2000, isKept: true, removedWhileLoading: "second", failedLater: failure });
    await log.hear(/key-byte/, /none-such/);
  });

  test("assigning link sets the attribute and leaves the method", async ({ course }) => {
    const widget = await course(tag('scenario="grow-the-topic" t="2"'));
    const seen = await widget.evaluate(async (first) => {
      const second = Object.assign(document.createElement("logarium-widget"), { link: first.link() });
      await document.body.appendChild(second).ready;
      return [second.getAttribute("link") === first.link(), typeof second.link(), second.snapshot().time];
    });
    expect(seen).toEqual([true, "string", 2000]);
  });

  test("the page gets no shortcut while a widget has the focus", async ({ page, course }) => {
    const head = "<script>keys = []; addEventListener('keydown', (event) => keys.push(event.key))</script>";
    const widget = await course(tag('view="keys"'), { head });
    await widget.locator(".picture-svg").click({ position: { x: 4, y: 4 } });
    for (const key of ["n", "/", "Space", "ArrowRight", "Escape"]) await page.keyboard.press(key);
    await page.getByRole("heading", { name: "Course" }).click();
    await page.keyboard.press("p");
    expect(await page.evaluate(() => globalThis.keys)).toEqual(["Escape", "p"]);
  });

  test("theme=auto follows the switch of a page that supports both schemes", async ({ page, course }) => {
    const head = "<style>html { color-scheme: light dark; background: white } html.night { background: #111 }</style>";
    const widget = await course(tag('view="keys"'), { head });
    await page.evaluate(() => (document.documentElement.className = "night"));
    await expect(widget.locator(".widget-body")).toHaveCSS("background-color", "rgb(23, 27, 30)");
  });

  test("fallback text is hidden even if Markdown wrapped the widget in a paragraph", async ({ page, course }) => {
    await course(`<p>${tag('view="keys"')}</p><p>Prose</p><p><logarium-widget view="keys"><p>Fallback</p></logarium-widget></p><p>More</p>`);
    await expect(page.locator("main p:visible", { hasText: /^(Prose|Fallback|More)$/ })).toHaveText(["Prose", "More"]);
  });

  test("a widget that was never on screen prints its picture", async ({ page, course }) => {
    await course(tag('view="keys"') + FAR + tag('scenario="grow-the-topic" t="3"'));
    await page.emulateMedia({ media: "print" });
    await expect(page.locator("logarium-widget").last().locator(".picture-svg text").first()).toBeVisible();
  });

  test("a sandboxed frame ignores tracking parameters, reports typos and explains a term", async ({ page, log, host, baseURL }) => {
    const query = "lesson=zombie-fencing&fbclid=a&utm_source=b&_gl=c&module_item_id=7&speeed=2&lesson_act=d";
    await page.goto(host(`<!doctype html><html lang="en"><title>Course</title>
      <iframe title="Logarium" sandbox="allow-scripts" width="640" height="880" src="${baseURL}embed.html?${query}"></iframe>`));
    const frame = page.frameLocator("iframe");
    await frame.locator("a.term").first().click();
    const dialog = frame.getByRole("dialog", { name: /^Glossary: \w/ });
    await dialog.getByRole("button", { name: "Close" }).click();
    await expect(dialog).toBeHidden();
    await expect(frame.locator(".widget-message")).toHaveText([/Did you mean speed\?/, /Did you mean lesson-act\?/]);
    await log.hear(/"speeed"/, /"lesson_act"/);
  });
});
