// From an empty playground to a widget with switches on another site, and what else the Share dialog offers.
import MarkdownIt from "markdown-it";

import { expect, test } from "../fixtures.mjs";
import { PHONE } from "../lesson_page.mjs";
import { fromScenarios, node, openFile, openPlayground, useTool } from "../playground_page.mjs";
import { closeShare, destination, offer, openShare, saveFrom, share, snippet, textToCopy } from "../share_dialog.mjs";
import { published } from "../snippets.mjs";

const CLICKS_MAX = 20;
const TAB_STOPS_MAX = 80;
const LAPTOP = { width: 1366, height: 680 };
const BUILT = ["Topic", "Topic", "Producer", "Producer", "Consumer group"];

const button = (within, name) => within.getByRole("button", { name, exact: true });
const things = (page, kind) => page.locator(`.play [role=treeitem][data-node^="${kind}:"]`);

/** Reaches a control with Tab, or within radio buttons with an arrow key, and presses Space. */
async function useByKeyboard(control) {
  await expect(control).toBeEnabled();
  for (let stop = 0; stop < TAB_STOPS_MAX; stop += 1) {
    const key = await control.evaluate((own) => {
      if (own.matches(":focus")) return "Space";
      return own.closest("[role=radiogroup], .segments")?.matches(":focus-within") ? "ArrowRight" : "Tab";
    });
    await control.page().keyboard.press(key);
    if (key === "Space") return;
  }
  throw new Error(`The keyboard does not reach ${control}.`);
}

const INPUTS = {
  mouse: { options: { viewport: LAPTOP }, use: (control) => control.click() },
  keyboard: { options: { viewport: LAPTOP, reducedMotion: "reduce" }, use: useByKeyboard },
  touch: { options: { viewport: PHONE, hasTouch: true, isMobile: true, colorScheme: "dark" }, use: (control) => control.tap() },
};

/** The partition of `orders` in which each key is stored, according to the simulation. */
const storedPlaces = (widget) => widget.evaluate((element) => {
  const { partitions } = element.snapshot().topics.find((topic) => topic.name === "orders");
  return Object.fromEntries(partitions.flatMap(({ partition, records }) => records.map((entry) => [entry.key_text, partition])));
});

/** What the lane of each partition of `orders` shows: its keys with their tags, its outlines, and a count of earlier records. */
const drawnLanes = (widget) => widget.locator(".picture-svg").evaluate((picture) => {
  const lanes = {};
  for (const lane of picture.querySelectorAll('[data-id^="partition:orders-"]')) {
    const { top, bottom, left, right } = lane.getBoundingClientRect();
    const isInside = (item) => {
      const { x, y, width, height } = item.getBoundingClientRect();
      return top < y + height / 2 && y + height / 2 < bottom && left < x + width / 2 && x + width / 2 < right;
    };
    const words = (item) => [...item.querySelectorAll("text")].map((text) => text.textContent).join(" ");
    const texts = (prefix) => [...picture.querySelectorAll(`[data-id^="${prefix}"]`)].filter(isInside).map(words);
    const outlines = [...texts("before:"), ...texts("more-before:")];
    lanes[lane.dataset.id.split("-").pop()] = { records: texts("record:"), outlines, hasEarlier: texts("earlier:").length > 0 };
  }
  return lanes;
});

/** Starts to note what each frame shows. The returned function stops, and returns the frames. */
async function recordFrames(widget) {
  await widget.evaluate((element) => {
    const frames = (element.recordedFrames = []);
    const note = () => {
      const picture = element.shadowRoot.querySelector(".picture-svg");
      const isOpaque = (item) => Number(getComputedStyle(item).opacity) > 0.9;
      const records = [...picture.querySelectorAll('[data-id^="record:"]')].filter(isOpaque).length;
      const hasMessage = element.shadowRoot.querySelector(".widget-message, .previous, .replaying") !== null;
      frames.push({ records, height: element.offsetHeight, hasError: hasMessage || /does not exist|There is no topic/.test(picture.textContent) });
      if (element.recordedFrames === frames) requestAnimationFrame(note);
    };
    note();
  });
  return () => widget.evaluate((element) => [element.recordedFrames, (element.recordedFrames = null)][0]);
}

for (const [input, { options, use }] of Object.entries(INPUTS)) {
  test.describe(`by ${input}`, () => {
    test.use({ ...options, permissions: ["clipboard-read", "clipboard-write"] });

    test("a system is built from nothing and embedded, and its switches move keys", async ({ page, host, baseURL, axe }) => {
      await openPlayground(page);
      await fromScenarios(page, "Start empty");
      await expect(things(page, "topic")).toHaveCount(0);
      let clicks = 0;
      const press = (control) => ((clicks += 1), use(control));
      for (const entry of BUILT) {
        await press(button(page, "Add"));
        await press(page.locator(".play-add").getByRole("button", { name: new RegExp(`^${entry}`) }));
        await expect(button(page, "Create")).toBeVisible();
        await (input === "keyboard" ? page.keyboard.press("Enter") : press(button(page, "Create")));
        await expect(button(page, "Create")).toBeHidden();
      }
      await press(button(page, "Share"));
      await press(destination(page, "page"));
      for (const name of [/^Client library of/, /^Partitions of/]) await press(share(page).getByRole("checkbox", { name }).first());
      await expect(share(page).locator("logarium-widget")).toHaveAttribute("figure", /partitions=\d \| [^]*client=java \| /);
      await press(button(offer(page, "Code"), "Copy"));
      await expect(button(offer(page, "Code"), "Copied")).toBeVisible();
      expect(clicks).toBeLessThanOrEqual(CLICKS_MAX);
      await axe();

      const markdown = await page.evaluate(() => navigator.clipboard.readText());
      await page.goto(host(`<script type="module" src="${baseURL}logarium.js"></script>${new MarkdownIt().render(markdown)}`));
      const widget = page.locator("logarium-widget");
      await expect(widget.locator('.picture-svg [data-id^="record:"]').first()).toBeVisible();
      const { topics, producers, groups } = await widget.evaluate((element) => element.snapshot());
      expect([topics.filter((topic) => !topic.is_internal), producers, groups].map((list) => list.length)).toEqual([2, 2, 1]);
      for (const [name, setting] of [[/^Library of producer/, "librdkafka"], [/^Partitions of topic/, "partitions"]]) {
        const before = await storedPlaces(widget);
        const stopRecording = await recordFrames(widget);
        await use(widget.getByRole("group", { name }).getByRole("radio").nth(1));
        await expect(widget.locator('.picture-svg [data-id="outcome"]')).toContainText(new RegExp(`${setting}, \\d+ of \\d+ keys? go`));
        await expect(widget.locator(".picture-svg [data-id^='record:'][transform]")).toHaveCount(0);
        await expect(widget.locator('.picture-svg [data-id^="before:"]').first()).toBeVisible();

        // Each key is drawn in its new lane, and a moved one says where it was: by a tag, an outline or a count of outlines.
        const after = await storedPlaces(widget);
        const moved = Object.keys(after).filter((key) => before[key] !== after[key]);
        expect(moved, `keys that ${name} has moved`).not.toEqual([]);
        await expect(widget.locator('.picture-svg [data-id="outcome"]')).toContainText(`${moved.length} of ${Object.keys(after).length} keys`);
        await expect(async () => {
          const lanes = await drawnLanes(widget);
          for (const [key, partition] of Object.entries(after)) {
            const isOwn = (text) => text.startsWith(key);
            const own = lanes[partition].records.filter(isOwn);
            expect(Object.values(lanes).flatMap((lane) => lane.records).filter(isOwn), key).toEqual(own);
            expect(own.length > 0 || lanes[partition].hasEarlier, `${key} is drawn or folded`).toBe(true);
            const isTagged = own.some((text) => text.includes("from ") && text.endsWith(String(before[key])));
            const { outlines } = lanes[before[key]];
            const isCounted = moved.includes(key) && outlines.some((text) => /\+\d|more key/.test(text));
            expect(isTagged || outlines.some(isOwn) || isCounted, `${key} is marked`).toBe(moved.includes(key));
          }
        }).toPass();

        // The lanes never empty, no error flashes, and the widget keeps its height.
        const frames = await stopRecording();
        expect(frames.filter(({ records, hasError, height }) => records === 0 || hasError || height !== frames[0].height)).toEqual([]);
      }
    });
  });
}

test("switches are written into the script up to a figure's limit, and files bring back what was built", async ({ page }) => {
  const text = "overview\ntopic a partitions=2 # ours\ntopic b\ntopic c\ntopic d\n0s shop send a x,y";
  await page.goto(`#/embed?figure=${encodeURIComponent(text)}&v=2`);
  await openShare(page, "page");
  const box = (name) => share(page).getByRole("checkbox", { name, exact: true });
  for (const topic of "abcd") await box(`Partitions of ${topic}`).check();
  await box("Client library of shop").click();
  await expect(page.locator(".share-switches").getByRole("alert")).toHaveText("A figure can have at most 4 switches.");
  await expect(box("Client library of shop")).not.toBeChecked();
  for (const topic of "bcd") await box(`Partitions of ${topic}`).uncheck();
  await share(page).getByLabel("Choose the values").click();
  await box("12").check();
  await page.keyboard.press("Escape");
  await expect(share(page).getByRole("radio", { name: "12" })).toBeVisible();
  const frame = published(await snippet(page, "Jupyter"), page);
  const [script, scenario] = [await saveFrom(page, "person", "Save the script"), await saveFrom(page, "person", "Save as JSON")];
  expect(script.toString().match(/.*\|.*/g)).toEqual(["topic a partitions=2 | 4 | 12 # ours"]);
  await closeShare(page);
  await expect(button(page, "Share")).toBeFocused();
  await expect(page.getByLabel("Figure text")).toHaveValue(/partitions=2 \| 4 \| 12/);

  await openPlayground(page);
  await openFile(page, { name: "built.json", mimeType: "application/json", buffer: scenario });
  await expect(node(page, "producer:shop")).toBeAttached();
  await page.goto(/"(http[^"]*)"/.exec(frame)[1]);
  await expect(page.getByRole("radio", { name: "12" })).toBeVisible();
});

test("a run that figure text cannot express is embedded as a link, with the controls that were ticked", async ({ page, host }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openPlayground(page, "#/play?scenario=grow-the-topic&view=topic");
  await useTool(page, "Compare");
  await page.getByRole("dialog").getByLabel("Kafka version").selectOption({ label: "Kafka 3.9" });
  await page.keyboard.press("Escape");
  await openShare(page, "page");
  await expect(share(page).getByText("The widget replays a link instead.")).toBeVisible();
  await share(page).getByRole("checkbox", { name: "Client library" }).check();
  await expect(textToCopy(page)).toContainText(/link=".*controls="client /);
  await page.goto(host(published(await snippet(page), page)));
  await page.getByRole("combobox", { name: "Client library" }).selectOption("sarama");
  await expect.poll(() => page.locator("logarium-widget").evaluate((element) => element.snapshot().producers[0].client)).toBe("sarama");
});
