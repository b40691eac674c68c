// The figure that pages and widgets share: painting, controls, the accessibility tree and the time bar.
import { readFile } from "node:fs/promises";

import { expect, test, timeOf } from "../course_page.mjs";

const KEYS = '<logarium-widget view="keys" keys="user-1..4"></logarium-widget>';
const FENCING = '<logarium-widget lesson="zombie-fencing" step="charged-twice"></logarium-widget>';

// Clicks a button, and returns where an item's node was in each frame until it had come to rest somewhere else.
function trace(widget, id, label) {
  return widget.evaluate(async ({ shadowRoot }, [id, label]) => {
    const find = () => shadowRoot.querySelector(`[data-id="${id}"]`);
    const node = find();
    const top = () => Math.round(node.firstChild.getBoundingClientRect().top);
    const tops = [top()];
    [...shadowRoot.querySelectorAll("button")].find((button) => button.textContent === label).click();
    while (top() === tops[0] || node.hasAttribute("transform")) {
      await globalThis.nextFrame();
      if (find() !== node) throw new Error("The item got a new node.");
      tops.push(top());
    }
    return tops;
  }, [id, label]);
}

const between = (tops) => tops.filter((top) => (top - tops[0]) * (top - tops.at(-1)) < 0);

test.describe("figure", () => {
  for (const [name, html] of [["by itself", KEYS], ["in one-key-two-libraries", '<logarium-widget lesson="one-key-two-libraries"></logarium-widget>']]) {
    test(`a key travels to its new partition as the same node, ${name}`, { tag: "@picture" }, async ({ course }) => {
      // With the host's own font there is no canvas, so the SVG shows every frame.
      const widget = await course(html, { head: "<style>logarium-widget { --logarium-sans: sans-serif }</style>" });
      await widget.getByRole("button", { name: "librdkafka", exact: true }).waitFor();
      expect(between(await trace(widget, "key:user-3", "librdkafka"))).not.toEqual([]);
    });
  }

  test("with reduced motion a key arrives without travelling", async ({ page, course }) => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    const widget = await course(KEYS);
    await widget.getByRole("button", { name: "librdkafka", exact: true }).waitFor();
    expect(between(await trace(widget, "key:user-3", "librdkafka"))).toEqual([]);
  });

  test("the fonts on a host page have the widths that picture::font measures with", { tag: "@picture" }, async ({ page, course }) => {
    const source = await readFile(new URL("../../../crates/draw/picture/src/font/widths.rs", import.meta.url), "utf8");
    const [regular, semibold] = [...source.matchAll(/= \[([^\]]+)\]/g)].map(([, list]) => list.match(/\d+/g).map(Number));
    const mono = regular.map(() => 605);
    await course(KEYS);
    for (const [family, weight, widths] of [["Inter", 400, regular], ["Inter", 600, semibold], ["Mono", 400, mono], ["Mono", 600, mono]]) {
      const wider = await page.evaluate(async ([font, widths]) => {
        if ((await document.fonts.load(font)).length === 0) return ["the font is not registered"];
        const canvas = Object.assign(new OffscreenCanvas(1, 1).getContext("2d"), { font });
        const characters = widths.map((width, index) => [String.fromCodePoint(0x20 + index), width]).filter(([character]) => !/\p{C}/u.test(character));
        return characters.filter(([character, width]) => canvas.measureText(character).width > width + 1).map(([character]) => character);
      }, [`${weight} 1000px "Logarium ${family}"`, widths]);
      expect(wider, `${family} ${weight}`).toEqual([]);
    }
  });

  test("text is no wider than the layout reserves, whatever the page's own type", { tag: "@picture" }, async ({ page, course }) => {
    const head = "<style>main { letter-spacing: 3px; text-transform: uppercase }</style>";
    const widget = await course('<logarium-widget view="keys" keys="WWWWWWWWWWWWWWWWWWWWWWWW,illili,Ünïcödé-0123456789,m@m.example"></logarium-widget>', { head });
    await widget.locator('[data-id="key:illili"]').waitFor();
    await page.waitForFunction(() => [...document.fonts].some(({ family, status }) => family.includes("Logarium Inter") && status === "loaded"));
    await page.evaluate(() => document.fonts.ready.then(() => null));
    // A chip's text is shortened to the room inside the chip, as `picture::font` measures it.
    const spills = () => widget.locator('[data-id^="key:"]').evaluateAll((chips) => chips.filter((chip) => {
      const [body, text] = [chip.firstChild.getBBox(), chip.querySelector("text").getBBox()];
      return text.x < body.x || text.x + text.width > body.x + body.width;
    }).map((chip) => chip.dataset.id));
    expect(await spills()).toEqual([]);
    await widget.evaluate((element) => element.style.setProperty("--logarium-sans", "monospace"));
    expect(await widget.getByText("illili", { exact: true }).first().evaluate((text) => getComputedStyle(text).fontFamily)).toBe("monospace");
    await widget.locator(".picture-svg").evaluate((svg) => (svg.style.letterSpacing = "8px"));
    expect(await spills(), "the check can fail").not.toEqual([]);
  });

  test("a field adds a key, and keeps what was typed when it is refused", { tag: "@client-views" }, async ({ course }) => {
    const widget = await course(KEYS, { width: 1000 });
    const field = widget.getByRole("textbox");
    await field.fill("k-1..99999999");
    await field.press("Enter");
    await expect(widget.locator(".picture-problem")).toBeVisible();
    await expect(field).toHaveValue("k-1..99999999");
    await field.fill("<b>x</b>");
    await field.press("Enter");
    await expect(widget.locator('[data-id="key:<b>x</b>"]')).toContainText("<b>x</b>");
    await expect(field).toHaveValue("");
    await expect(widget.locator(".picture-problem")).toHaveCount(0);
  });

  test("the tree is walked by keyboard, and Enter selects", { tag: "@picture" }, async ({ page, course, axe }) => {
    const widget = await course(KEYS);
    const rows = widget.getByRole("treeitem");
    await rows.first().waitFor({ state: "attached" });
    const place = await rows.evaluateAll((all) => all.findIndex((row) => row.dataset.node === "key:user-2"));
    await widget.getByRole("tree").focus();
    for (let step = 0; step < place; step += 1) await page.keyboard.press("ArrowDown");
    await expect(widget.locator('[data-id="focus-ring"]')).toBeVisible();
    await page.keyboard.press("Enter");
    await expect(widget.getByRole("treeitem", { selected: true })).toHaveAttribute("data-node", "key:user-2");
    await axe();
  });

  test("an item's menu gives a command", { tag: ["@moves", "@client-views"] }, async ({ page, course, axe }) => {
    const widget = await course('<logarium-widget scenario="grow-the-topic" view="topic"></logarium-widget>');
    const { x, y, height } = await widget.locator('[data-id="topic:events"]').boundingBox();
    await page.mouse.click(x + 12, y + height / 2);
    await expect(widget.getByRole("menuitem").first()).toBeFocused();
    await axe();
    await widget.getByRole("menuitem", { name: "Add a partition" }).press("Enter");
    await expect(widget.getByRole("tree")).toBeFocused();
    await expect(widget.locator('[data-id="partition:events-3"]')).toBeVisible();
  });

  test("words of the caption highlight what they name in zombie-fencing", { tag: "@player" }, async ({ course }) => {
    const widget = await course(FENCING);
    await widget.locator(".show", { hasText: "consumer" }).hover();
    await expect(widget.locator('[data-id^="ring:"]').first()).toBeVisible();
    await widget.locator(".readout").hover();
    await expect(widget.locator('[data-id^="ring:"]')).toHaveCount(0);
  });

  test("the time bar's keys work only while the widget has the focus", async ({ page, course, axe }) => {
    const widget = await course('<logarium-widget scenario="zombie-fencing"></logarium-widget>');
    const speed = widget.getByRole("combobox", { name: "Speed" });
    await speed.waitFor();
    await page.keyboard.press("]");
    await widget.locator(".readout").click();
    await page.keyboard.press("[");
    await expect(speed).toHaveValue("500");
    await page.keyboard.press("Shift+ArrowRight");
    await page.keyboard.press("Shift+ArrowRight");
    await expect.poll(() => timeOf(widget)).toBeGreaterThan(0);
    await expect(widget.locator(".figure [aria-live]")).not.toBeEmpty();
    await page.keyboard.press("Space");
    await widget.getByRole("button", { name: "Pause" }).waitFor();
    await page.keyboard.press("Home");
    await expect(widget.locator(".readout")).toHaveText("t = 0.0 s");
    await page.keyboard.press("?");
    await widget.getByRole("dialog", { name: "Keyboard shortcuts" }).waitFor();
    await axe();
  });

  test("a dot on the track is labelled, and a click on it goes to its moment", async ({ page, course }) => {
    const widget = await course('<logarium-widget scenario="zombie-fencing"></logarium-widget>');
    const { x, y, width, height } = await widget.locator(".track circle").last().boundingBox();
    await page.mouse.click(x + width / 2 + 1, y + height / 2);
    const [time, words] = (await widget.locator(".track-label").innerText()).split(" · ");
    expect(words).not.toBe("");
    await expect(widget.locator(".readout")).toHaveText(`t = ${time}`);
  });

  test("after acting in the past, the old future is one click away", { tag: ["@player", "@engine"] }, async ({ course }) => {
    const widget = await course('<logarium-widget scenario="grow-the-topic" view="topic"></logarium-widget>');
    await widget.evaluate((element) => {
      for (const [seconds, partitions] of [[2, 6], [1, 4]]) {
        element.seek(seconds);
        element.act({ do: "create_partitions", topic: "events", partitions });
        element.seek(3);
      }
    });
    const partitions = () => widget.evaluate((element) => (element.seek(3), element.snapshot().topics[0].partitions.length));
    expect(await partitions()).toBe(4);
    await widget.getByRole("button", { name: /^Restore the branch/ }).click();
    await expect.poll(partitions).toBe(6);
  });

  test("at rest nothing is painted and no frame is requested in zombie-fencing", { tag: "@player" }, async ({ course }) => {
    const widget = await course(FENCING);
    await widget.getByRole("button", { name: "Play", exact: true }).click();
    await widget.getByRole("button", { name: "Pause" }).waitFor();
    await widget.getByRole("button", { name: "Play", exact: true }).waitFor();
    const activity = () => widget.evaluate(async ({ shadowRoot }) => {
      let count = 0;
      const ask = globalThis.requestAnimationFrame;
      globalThis.requestAnimationFrame = (callback) => (count += 1) && ask(callback);
      const observer = new MutationObserver(() => (count += 1));
      observer.observe(shadowRoot, { subtree: true, childList: true, attributes: true, characterData: true });
      for (let frame = 0; frame < 20; frame += 1) await globalThis.nextFrame();
      observer.disconnect();
      globalThis.requestAnimationFrame = ask;
      return count;
    });
    await expect.poll(activity).toBe(0);
  });

  test("forced colors reach the picture", { tag: "@theme" }, async ({ page, course }) => {
    await page.emulateMedia({ forcedColors: "active", colorScheme: "dark" });
    const widget = await course(KEYS.replace(">", ' theme="light">'));
    const text = widget.locator('[data-id^="partition:"] text').first();
    expect(await text.evaluate((node) => getComputedStyle(node).fill)).toBe("rgb(255, 255, 255)");
  });
});
