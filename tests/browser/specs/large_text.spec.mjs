// On a slide, in Present and with large text, every label can be read from the back of a room.
import { readFileSync } from "node:fs";

import { expect, test } from "../course_page.mjs";
import { openLesson } from "../lesson_page.mjs";

const PROJECTOR = { width: 1280, height: 720 };
/** 2.5% of the projector's height, less a rounding error. */
const READABLE = 17.95;
const RUN = "topic orders partitions=2\nproducer p acks=1 | all\np send orders alice,bob\ncaption Two records.";
const fence = (text) => `<pre><code class="language-logarium">${text}</code></pre>`;

// What reveal.js makes of its `width` and `height` in the projector's window, with its default margin.
const DECKS = {
  "960 x 700": { width: 960, height: 700, scale: 691.2 / 700, configured: "700px" },
  "1280 x 720": { width: 1280, height: 720, scale: 0.96, configured: "720px" },
  "100%": { width: 1229, height: 691, scale: 1, configured: "100%" },
};

function deck({ width, height, scale, configured }, content) {
  const slides = `width: ${width}px; height: ${height}px; position: absolute; inset: 50% auto auto 50%; transform: translate(-50%, -50%) scale(${scale})`;
  return `<div class="reveal" style="position: fixed; inset: 0; background: white; --slide-height: ${configured}; --slide-scale: ${scale}">
    <div class="slides" style="${slides}"><section><h2 style="margin: 0; height: 80px">Title</h2>${content}</section></div></div>`;
}

/** The size on screen of the smallest visible text in a magnified box; 0 until it has a picture. */
const smallestText = (box) => box.evaluate((box) => {
  if (!box.querySelector(".picture-svg text")) return 0;
  const scale = box.getBoundingClientRect().width / parseFloat(getComputedStyle(box).width);
  const hasText = (element) => [...element.childNodes].some((node) => node instanceof Text && node.data.trim());
  const labels = [...box.querySelectorAll(":not(title, desc)")].filter((element) => hasText(element) && element.checkVisibility());
  return Math.min(...labels.map((label) => parseFloat(getComputedStyle(label).fontSize) * (label.getScreenCTM?.().a ?? scale)));
});

test.use({ viewport: PROJECTOR, reducedMotion: "reduce" });

for (const [name, size] of Object.entries(DECKS)) {
  test(`a figure is readable on a slide of ${name}, and stays on it`, async ({ course }) => {
    const widget = await course(deck(size, fence(`topic\n${RUN}`)));
    await expect.poll(() => smallestText(widget.locator(".widget-box"))).toBeGreaterThan(READABLE);
    await expect(widget.locator("figcaption")).toBeInViewport({ ratio: 0.99 });
    await expect(widget.getByLabel("Speed")).toBeHidden();
  });

  test(`two figures side by side are readable on a slide of ${name}`, async ({ page, course }) => {
    const columns = ["topic", "producer"].map((view) => `<div>${fence(`${view}\n${RUN}`)}</div>`).join("");
    await course(deck(size, `<div style="display: grid; grid-template-columns: 1fr 1fr; gap: 40px">${columns}</div>`));
    await expect(page.locator("logarium-widget")).toHaveCount(2);
    for (const widget of await page.locator("logarium-widget").all()) {
      await expect.poll(() => smallestText(widget.locator(".widget-box"))).toBeGreaterThan(READABLE);
      await expect(widget.locator("figcaption")).toBeInViewport({ ratio: 0.99 });
    }
  });
}

test("text=large does not make a figure narrower than its slide does", async ({ page, course }) => {
  const small = { width: 800, height: 600, scale: 1.152, configured: "600px" };
  await course(deck(small, fence(`topic\n${RUN}`) + fence(`topic text=large\n${RUN}`)));
  const pictures = page.locator(".picture-svg");
  await expect(pictures).toHaveCount(2);
  await expect.poll(() => pictures.evaluateAll((all) => new Set(all.map((svg) => svg.getAttribute("width"))).size)).toBe(1);
});

test("a lesson on a slide has its step beside a readable picture", async ({ course }) => {
  const widget = await course(deck(DECKS["960 x 700"], '<logarium-widget lesson="zombie-fencing"></logarium-widget>'));
  await expect.poll(() => smallestText(widget.locator(".widget-box"))).toBeGreaterThan(READABLE);
  await expect(widget.locator(".step-next")).toBeInViewport({ ratio: 0.99 });
  const picture = await widget.locator(".figure").boundingBox();
  expect((await widget.locator(".step").boundingBox()).x).toBeGreaterThan(picture.x + picture.width - 1);
});

test("a sandbox follows the room that its slide leaves, and keeps its picture where that is little", async ({ page, course }) => {
  const widget = await course(deck(DECKS["1280 x 720"], '<logarium-widget view="group"></logarium-widget>'));
  for (const title of [80, 300]) {
    await page.getByText("Title", { exact: true }).evaluate((element, height) => (element.style.height = `${height}px`), title);
    await expect.poll(() => widget.evaluate((element) => Math.abs(element.offsetTop + element.offsetHeight - 720))).toBeLessThanOrEqual(1);
    await expect.poll(async () => Number(await widget.locator(".picture-svg").getAttribute("height"))).toBeGreaterThanOrEqual(280);
  }
});

test("a click on a slide lands on the key under the pointer, and normal text is not magnified", async ({ page, course }) => {
  const widget = await course(deck(DECKS["1280 x 720"], '<logarium-widget view="keys" keys="alice,bob,carol"></logarium-widget>'));
  await expect.poll(() => smallestText(widget.locator(".widget-box"))).toBeGreaterThan(READABLE);
  await widget.locator('[data-id="key:bob"]').hover({ force: true });
  await page.mouse.down();
  await page.mouse.up();
  await expect(widget.locator("[role=treeitem][aria-selected=true]")).toHaveAttribute("data-node", "key:bob");
  await widget.evaluate((element) => (element.text = "normal"));
  await expect.poll(() => smallestText(widget.locator(".widget-box"))).toBeLessThan(13);
});

test("Present makes a figure and the lesson page readable", async ({ page, course }) => {
  const widget = await course(fence(`topic\n${RUN}`));
  await widget.evaluate((element) => element.present());
  await expect.poll(() => smallestText(widget.locator(".widget-box"))).toBeGreaterThan(READABLE);
  await page.keyboard.press("Escape");

  await openLesson(page, "zombie-fencing");
  await page.getByRole("button", { name: "Present", exact: true }).click();
  await expect.poll(() => smallestText(page.locator(".lesson"))).toBeGreaterThan(READABLE);
  expect((await page.locator(".figure").boundingBox()).height).toBeGreaterThan(0.85 * PROJECTOR.height);
});

test("text=large magnifies a figure as far as its width allows, and the page makes room for it", async ({ page, course }) => {
  const widget = await course(`${fence(`topic text=large\n${RUN}`)}<p>Below</p>`);
  const box = widget.locator(".widget-box");
  await expect.poll(() => smallestText(box)).toBeCloseTo(18, 1);
  const [inner, outer] = [await box.boundingBox(), await widget.boundingBox()];
  expect(inner).toEqual({ ...outer, width: expect.closeTo(outer.width, 0), height: expect.closeTo(outer.height, 0) });

  await page.evaluate(() => (document.body.style.width = "400px"));
  await expect(widget.locator(".picture-svg")).toHaveAttribute("width", "300");
  await page.locator("code").first().evaluate((code, text) => (code.textContent = text), `topic\n${RUN}`);
  await expect(widget.locator(".picture-svg")).toHaveAttribute("width", "398");
});

test('text="large" keeps the height of a widget, and also applies to its saved picture', async ({ page, course }) => {
  const widget = await course('<logarium-widget text="large" height="600" figure="keys alice,bob"></logarium-widget>');
  await expect.poll(() => smallestText(widget.locator(".widget-box"))).toBeCloseTo(18, 1);
  expect((await widget.boundingBox()).height).toBeCloseTo(600, 0);

  await widget.getByLabel("Save the picture").click();
  const [download] = await Promise.all([page.waitForEvent("download"), widget.getByRole("button", { name: "Save as SVG" }).click()]);
  const sizes = [...readFileSync(await download.path(), "utf8").matchAll(/font-size="([\d.]+)"/g)].map(([, size]) => Number(size));
  expect(Math.min(...sizes)).toBeCloseTo(18, 0);
});
