// The canvas on which a worker draws a picture while it moves. Other specs test the same motion on SVG alone.
import { expect, test } from "../course_page.mjs";
import { nextButton, settled, speedUp } from "../lesson_page.mjs";

test.use({ frames: "real" });

const KEYS = '<logarium-widget view="keys" keys="user-1..4"></logarium-widget>';

// Switches the client. Returns the tops of a chip: before, in each frame that the canvas showed, and afterwards.
const topsOfChip = (widget) =>
  widget.evaluate(async ({ shadowRoot }) => {
    const chip = shadowRoot.querySelector('[data-id="key:user-3"]');
    const { x, y } = chip.firstChild.getBBox();
    const probe = new OffscreenCanvas(1, 600).getContext("2d", { willReadFrequently: true });
    const column = () => new Uint32Array(probe.getImageData(0, 0, 1, 600).data.buffer);
    probe.fillStyle = getComputedStyle(chip.firstChild).fill;
    probe.fillRect(0, 0, 1, 1);
    const [color] = column();
    const tops = [y];
    [...shadowRoot.querySelectorAll("button[aria-pressed=false]")].find(({ textContent }) => /^(Java|librdkafka)$/.test(textContent)).click();
    while (chip.firstChild.getBBox().y === y || chip.hasAttribute("transform")) {
      await globalThis.nextFrame();
      const canvas = shadowRoot.querySelector(".picture-canvas[data-shown]");
      if (!canvas) continue;
      probe.reset();
      probe.drawImage(canvas, -Math.round(x + 12), 0);
      tops.push(column().indexOf(color));
    }
    return [...tops, chip.firstChild.getBBox().y];
  });

test("the canvas shows a key on its way, and gives way to the SVG at rest", { tag: "@smoke" }, async ({ course }) => {
  const widget = await course(KEYS);
  await widget.locator('[data-id="key:user-3"]').waitFor();
  // The first motion can be over before the worker has started.
  await expect(async () => {
    const tops = await topsOfChip(widget);
    const [low, high] = [tops[0], tops.at(-1)].sort((one, other) => one - other);
    expect(new Set(tops.filter((top) => top > low + 10 && top < high - 10)).size).toBeGreaterThan(1);
  }).toPass();
  await expect(widget.locator(".picture-canvas")).toHaveCSS("opacity", "0");
  await expect(widget.locator(".picture-svg")).toHaveCSS("opacity", "1");
});

test("widgets share one worker, which outlives the first and ends with the last", async ({ page, course }) => {
  const first = await course(KEYS + KEYS);
  const second = page.locator("logarium-widget").last();
  const moveOnCanvas = (widget) => expect(async () => expect((await topsOfChip(widget)).slice(1, -1).some((top) => top > 0)).toBe(true)).toPass();
  await moveOnCanvas(first);
  await moveOnCanvas(second);
  await expect.poll(() => page.workers().length).toBe(1);
  await first.evaluate((element) => element.remove());
  await moveOnCanvas(second);
  await second.evaluate((element) => element.remove());
  await expect.poll(() => page.workers().length).toBe(0);
});

// The share of pixels that differ clearly between two screenshots.
const difference = (page, shots) =>
  page.evaluate(async (shots) => {
    const [one, other] = await Promise.all(shots.map(async (shot) => {
      const image = await createImageBitmap(new Blob([Uint8Array.from(atob(shot), (byte) => byte.charCodeAt(0))]));
      const context = new OffscreenCanvas(image.width, image.height).getContext("2d");
      context.drawImage(image, 0, 0);
      return context.getImageData(0, 0, image.width, image.height).data;
    }));
    return one.filter((value, index) => Math.abs(value - other[index]) > 64).length / one.length;
  }, shots.map((shot) => shot.toString("base64")));

for (const [lesson, colorScheme] of [["crash-anywhere?act=coordinator", "light"], ["commit-in-two-phases?act=commit", "dark"]]) {
  test(`the canvas and the SVG show the same picture in ${lesson}`, { tag: "@picture" }, async ({ page }) => {
    await page.emulateMedia({ colorScheme });
    await page.goto(`#/learn/${lesson}`);
    const [box, canvas] = [page.locator(".picture-box"), page.locator(".picture-canvas")];
    const shot = async (isShown) => {
      await canvas.evaluate((canvas, isShown) => canvas.toggleAttribute("data-shown", isShown), isShown);
      return box.screenshot();
    };
    const before = await shot(false);
    await speedUp(page);
    await nextButton(page).click();
    await settled(page);
    await expect.poll(async () => difference(page, [await shot(true), await shot(false)])).toBeLessThan(0.0001);
    expect(await difference(page, [before, await shot(false)]), "the comparison can fail").toBeGreaterThan(0.0001);
  });
}

test("under a host's policy that forbids the worker, the SVG takes over", async ({ course, log }) => {
  const widget = await course(KEYS, { head: `<meta http-equiv="Content-Security-Policy" content="worker-src 'none'">` });
  await widget.getByRole("button", { name: "librdkafka", exact: true }).click();
  await log.hear(/worker.*Content Security Policy/);
  await expect(widget.locator('[data-id="outcome"]')).toContainText("moved");
  await widget.getByRole("button", { name: "Java", exact: true }).click();
  await expect(widget.locator(".picture-canvas")).toHaveCount(0);
});

test("a new element in a picture does not restyle the whole page", async ({ page, browser, browserName }) => {
  test.skip(browserName !== "chromium", "It reads Chromium's trace.");
  await page.goto("#/learn/eager-rebalance");
  const svg = page.locator(".figure .picture-svg:has(g)");
  const addElement = (root) => getComputedStyle(root.appendChild(document.createElementNS(root.namespaceURI, "g"))).fill;
  // Loading the page restyles it too.
  await expect(async () => {
    await svg.waitFor();
    await browser.startTracing(page, { categories: ["devtools.timeline"] });
    await svg.evaluate(addElement);
    const { traceEvents } = JSON.parse(await browser.stopTracing());
    const counts = traceEvents.filter(({ name }) => name === "UpdateLayoutTree").map(({ args }) => args.elementCount);
    expect(counts).not.toEqual([]);
    expect(Math.max(...counts)).toBeLessThan(100);
  }).toPass();
});
