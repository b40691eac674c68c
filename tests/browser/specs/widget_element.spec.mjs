// The widget as an HTML element: attributes that are not its own, other documents, and changes within one turn.
import { expect, heard, test } from "../course_page.mjs";

test("global attributes are accepted silently", async ({ page, course }) => {
  const names = "autofocus spellcheck contenteditable=false autocapitalize autocorrect enterkeyhint inputmode writingsuggestions itemscope data-x xml:lang";
  const widget = await course(`<logarium-widget view="keys" ${names}></logarium-widget><logarium-widget view="keys" popover></logarium-widget>`);
  await expect(widget.locator(".picture-svg")).toBeVisible();
  await expect(page.locator(".widget-message")).toHaveCount(0);
  expect(await heard(page)).toEqual([]);
});

test("other attributes are logged, and only typos are shown", async ({ page, course, log }) => {
  const widget = await course('<logarium-widget view="keys" x-show="a" v-cloak v-focus hx-preserve :lesson="a" @step="a" client:load x width="3"></logarium-widget>');
  await log.hear(/^console debug: .*"x-show"/, /^console debug: .*":lesson"/, /^console warning: .*"width"/);
  await expect(page.locator(".widget-message")).toHaveCount(0);
  expect(await heard(page)).toEqual([]);
  await widget.evaluate((element) => {
    for (const name of ["veiw", "auto-play", "lesson_act"]) element.setAttribute(name, "");
    element.partitions = 5;
  });
  await expect(page.locator(".widget-message")).toHaveText([/Did you mean view\?/, /Did you mean autoplay\?/, /Did you mean lesson-act\?/]);
  await log.hear(/console error: .*lesson_act/);
});

test("a widget keeps its styles and its state in another document, and back in the first", async ({ page, course }) => {
  const widget = await course('<logarium-widget scenario="grow-the-topic"></logarium-widget><iframe title="Other" width="640" height="500"></iframe>');
  await widget.locator(".picture-svg text").first().waitFor();
  const element = await widget.elementHandle();
  await element.evaluate((element) => element.seek(3));
  const look = () => element.evaluate((element) => ({
    sheets: element.shadowRoot.adoptedStyleSheets.map((sheet) => sheet.cssRules.length),
    hasFonts: [...element.ownerDocument.fonts].some(({ family }) => family.includes("Logarium Inter")),
    fill: getComputedStyle(element.shadowRoot.querySelector(".picture-svg text")).fill,
    height: element.offsetHeight,
    time: element.snapshot().time,
  }));
  const before = await look();
  expect(before.sheets.length).toBeGreaterThanOrEqual(3);
  await element.evaluate((element) => document.querySelector("iframe").contentDocument.body.append(element));
  expect(await look()).toEqual(before);
  await page.frameLocator("iframe").getByRole("button", { name: "Play", exact: true }).click();
  await expect.poll(async () => (await look()).time).toBeGreaterThan(before.time);
  await element.evaluate((element) => {
    element.pause();
    element.seek(3);
    document.createElement("template").content.append(element);
    document.querySelector("main").append(element);
  });
  expect(await look()).toEqual(before);
});

test("a method sees the changes that were made before it in the same turn", async ({ course, log }) => {
  const widget = await course('<logarium-widget scenario="grow-the-topic"></logarium-widget>');
  const seen = await widget.evaluate(async (element) => {
    const before = element.link();
    element.partitions = 9;
    const count = element.snapshot().topics[0].partitions.length;
    element.setAttribute("partitions", "7");
    const link = element.link();
    element.t = 5;
    element.seek(2);
    await globalThis.nextFrame();
    const time = element.snapshot().time;
    element.speed = 1000;
    element.snapshot();
    const errorsDuringCall = globalThis.heard.length;
    element.scenario = "key-to-partition";
    return { count, isNewLink: link !== before && element.link() === null, time, errorsDuringCall, whileLoading: element.snapshot() };
  });
  expect(seen).toEqual({ count: 9, isNewLink: true, time: 2000, errorsDuringCall: 0, whileLoading: null });
  await widget.evaluate((element) => element.ready.then(() => null));
  await log.hear(/speed="1000"/);
});

test("a property that was set before the upgrade counts at once", async ({ page, course }) => {
  await course('<logarium-widget view="keys"></logarium-widget><template><logarium-widget view="keys"></logarium-widget></template>');
  const values = await page.evaluate(async () => {
    const element = document.querySelector("template").content.firstChild.cloneNode();
    element.partitions = 9;
    document.body.append(element);
    const first = element.partitions;
    element.partitions = 5;
    await element.ready;
    return [first, element.partitions];
  });
  expect(values).toEqual([9, 5]);
});

test("a trap in a callback shows the crash card, even if the window's error event hides it", async ({ page, course, log }) => {
  await page.addInitScript(() => addEventListener("error", (event) => {
    event.stopImmediatePropagation();
    event.preventDefault();
  }));
  const widget = await course('<logarium-widget scenario="grow-the-topic"></logarium-widget>');
  await widget.locator(".picture-svg text").first().waitFor();
  await widget.evaluate((element) => {
    element.play();
    // Each frame asks for the next one from inside the module.
    requestAnimationFrame(() => Object.defineProperty(document, "hidden", {
      configurable: true,
      get() {
        delete document.hidden;
        throw new WebAssembly.RuntimeError("unreachable");
      },
    }));
  });
  await expect(widget.locator(".widget-crash")).toBeVisible();
  await log.hear(/Logarium stopped/);
});
