// Follows each destination of the Share dialog, and opens each result by itself.
import { readFile, writeFile } from "node:fs/promises";
import { pathToFileURL } from "node:url";
import { deflateSync } from "node:zlib";

import { IS_PUBLISHED, expect, test } from "../fixtures.mjs";
import { closeShare, copyFrom, destination, offer, openShare, saveFrom, share, snippet } from "../share_dialog.mjs";
import { published } from "../snippets.mjs";

const SWITCHES = "topic\ntopic orders partitions=3 | 4\nproducer shop client=java | librdkafka\nshop send orders alice,bob,carol,dave,erin,frank";
const QUESTION = 'group\ntopic orders partitions=1\ngroup A\nask "B joins. How many are idle?" idle=0 | 1\nB join';
const PAGE_BYTES_MAX = 6_000_000;

test.use({ viewport: { width: 1366, height: 680 }, reducedMotion: "reduce", permissions: ["clipboard-read", "clipboard-write"] });

async function shareText(page, text, place) {
  await page.goto(`#/embed?figure=${encodeURIComponent(text)}&v=2`);
  await openShare(page, place);
}

/** Saves the web page, and opens it from the disk. Its policy allows no request. */
async function openSavedPage(page, log, info) {
  const bytes = await saveFrom(page, "person", "Save as web page");
  await expect(offer(page, "One file that needs no hosting").getByRole("status")).toHaveText(/^Saved .*\.html \([\d.]+ MB\)\.$/);
  await writeFile(info.outputPath("saved.html"), bytes);
  const address = pathToFileURL(info.outputPath("saved.html")).href;
  await page.goto(address);
  expect(log.take()).toEqual([`outside request: ${address}`]);
  return bytes;
}

test.describe("a saved page", () => {
  test.use({ ownProfile: true });
  test.slow();

  test("is small, and has its switches, its record's card, its language and its pictures", async ({ page, log }, info) => {
    await shareText(page, SWITCHES, "person");
    await share(page).getByRole("combobox", { name: "Language" }).selectOption("de");
    const bytes = await openSavedPage(page, log, info);
    if (IS_PUBLISHED) expect(bytes.length).toBeLessThan(PAGE_BYTES_MAX);
    expect(String(bytes).match(/"(assets\/(tools|group|shell)\.wasm|languages\/\w+\.po|lessons\/[^"]*)":/g)).toEqual(['"languages/de.po":']);

    await page.getByRole("radio", { name: "librdkafka" }).check();
    await expect(page.locator('.picture-svg [data-id="outcome"]')).toContainText(/5 von 6/);
    const { x, y, width, height } = await page.locator('.picture-svg [data-id^="record:"]').first().boundingBox();
    await page.mouse.click(x + width / 2, y + height / 2);
    await expect(page.locator(".why-causes")).toContainText("shop");
    await page.locator(".export summary").click();
    const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name: "SVG" }).click()]);
    expect(String(await readFile(await download.path()))).toContain("alice");
  });

  test("has the title that the author types, and names every key of the home page", async ({ page, log }, info) => {
    await page.goto("#/embed?view=keys&partitions=6");
    await expect(destination(page, "person")).toBeChecked();
    await share(page).getByLabel("Title").fill("Week 2: <keys>");
    await openSavedPage(page, log, info);
    await expect(page.getByRole("heading", { level: 1 })).toHaveText("Week 2: <keys>");
    await expect(page.locator('.picture-svg [data-id^="key:"]').filter({ hasText: /[a-z]{3}/ })).toHaveCount(16);
  });

  test("plays a lesson", async ({ page, log }, info) => {
    await page.goto("#/embed?lesson=zombie-fencing");
    const bytes = await openSavedPage(page, log, info);
    if (IS_PUBLISHED) expect(bytes.length).toBeLessThan(PAGE_BYTES_MAX);
    await expect(page.locator("logarium-widget .picture-svg")).toBeVisible();
    await expect(page.locator(".score-bar")).toContainText(/0 of \d+ right/);
  });
});

test("a laptop shows the whole dialog, which keeps the title until another figure opens", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 680 });
  await shareText(page, "topic\ntopic orders partitions=3 | 4\nproducer shop client=java | librdkafka\nshop send orders a,b,c", "person");
  await expect(share(page).locator(".share-preview .picture-svg")).toBeVisible();
  const hidden = await share(page).locator(".share-where, .share-what").evaluateAll((columns) => columns.map((it) => it.scrollHeight - it.clientHeight));
  expect(hidden).toEqual([0, 0]);

  await share(page).getByLabel("Title").fill("Week 2");
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Share" }).click();
  await expect(share(page).getByLabel("Title")).toHaveValue("Week 2");

  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Leader failover" }).click();
  await page.getByRole("button", { name: "Share" }).click();
  await expect(share(page).getByLabel("Title")).toHaveValue("");
});

test("the link for readers opens only the figure, and a damaged one says so", async ({ page, axe }) => {
  await shareText(page, QUESTION, "person");
  await axe();
  const link = await copyFrom(page, "Link for readers");
  await expect(offer(page, "Link for readers").getByRole("status")).toHaveText("Copied. It opens only on this computer.");
  expect(link).not.toContain("idle");

  await page.goto(link);
  await expect(page.locator(".reader").getByText("B joins. How many are idle?").last()).toBeVisible();
  await expect(page.getByRole("textbox").or(page.getByRole("navigation"))).toHaveCount(0);
  await expect(page.getByText("not affiliated")).toBeVisible();
  await axe();

  for (const [damaged, reason] of [[link.slice(0, -6), /incomplete/], [link.replace("/read/2.", "/read/3."), /newer version/]]) {
    await page.goto(damaged);
    await expect(page.getByRole("alert")).toHaveText(reason);
  }
  await page.getByRole("link", { name: "Logarium" }).click();
  await expect(page.getByRole("link", { name: "Playground" }).first()).toBeVisible();
});

test("a link for readers of version 1 keeps the former defaults, and a new one has Kafka's", async ({ page }) => {
  const figure = 'topic\ntopic orders partitions=1 records=5\nask "How many?" consumer/A/read_count=0 | 5\n2s A join';
  const packed = deflateSync(JSON.stringify({ title: "Late", attributes: [["figure", figure]] })).toString("base64url");
  for (const [version, right] of [[1, "5"], [2, "0"]]) {
    await page.goto("about:blank");
    await page.goto(`#/read/${version}.${packed}`);
    await page.locator("logarium-widget").evaluate((widget) => {
      widget.addEventListener("logarium-score", ({ detail }) => (widget.dataset.marks = detail.marks));
    });
    await page.getByRole("button", { name: right, exact: true }).click();
    await expect(page.locator("logarium-widget")).toHaveAttribute("data-marks", "1");
  }
});

test("a local site says so, and asks once for the address of a published copy", async ({ page, axe }) => {
  await shareText(page, SWITCHES, "page");
  await expect(share(page).getByText("running only on this computer")).toBeVisible();
  expect(await copyFrom(page, "Script tag")).toContain("course.example");
  await expect(offer(page, "Script tag").getByRole("status")).toHaveText(/^Copied\. Replace course\.example/);

  await share(page).getByRole("button", { name: "Enter its address" }).click();
  const field = share(page).getByLabel("Address of your published copy");
  await field.fill("localhost:8080");
  await field.press("Enter");
  await expect(page.locator(".share-address").getByRole("alert")).toHaveText("That address also works only on this computer.");
  await expect(field).toHaveValue("localhost:8080");
  await axe();
  await openShare(page, "wiki");
  await expect(field).toHaveValue("localhost:8080");
  await expect(destination(page, "wiki")).toBeFocused();
  await field.fill("uni.example/kafka/index.html#/play");
  await field.press("Enter");
  await expect(share(page).getByText("Links and code use")).toBeFocused();

  await closeShare(page);
  await page.reload();
  expect(await snippet(page, "HTML")).toContain('src="https://uni.example/kafka/logarium.js"');
  await openShare(page, "person");
  await expect(share(page).getByText(/published site|Works now/)).toHaveCount(0);
  await expect(share(page).locator(".share-offer h3")).toHaveText(["Link for readers", "One file that needs no hosting", "Link to edit"]);
  expect(await copyFrom(page, "Link for readers")).toMatch(/^https:\/\/uni\.example\/kafka\/#\/read\/2\./);
  expect(await copyFrom(page, "Link to edit")).toMatch(/^https:\/\/uni\.example\/kafka\/#\/embed\?figure=/);

  await share(page).getByRole("button", { name: "Change" }).click();
  await share(page).getByRole("button", { name: "Forget it" }).click();
  await expect(share(page).getByText("Works now")).toBeVisible();
});

for (const width of [1366, 375]) {
  test(`an iframe is as high as its figure can get, and an address needs no editing (${width} px)`, async ({ page, host, baseURL }) => {
    await page.setViewportSize({ width, height: 680 });
    await shareText(page, SWITCHES, "platform");
    const iframe = published(await copyFrom(page, "Iframe"), page);
    await destination(page, "wiki").check();
    const address = published(await copyFrom(page, "Address to embed"), page);
    expect(address).toMatch(/^http[^\s<>"]*frame\.html\?read=[^\s<>";]*$/);

    await page.setViewportSize({ width: 1366, height: 680 });
    const own = `<script type="module" src="${baseURL}logarium.js"></script>${[375, 640].map((width) => `<logarium-widget style="width: ${width}px" figure="${SWITCHES}"></logarium-widget>`).join("")}`;
    await page.goto(host(`${own}${iframe}<iframe title="Pasted" width="640" height="400" src="${address}"></iframe>`));
    const height = Number(/height="(\d+)"/.exec(iframe)[1]);
    const tallest = () => page.locator("logarium-widget").evaluateAll((widgets) => Math.max(...widgets.map((widget) => widget.offsetHeight)));
    await expect.poll(async () => Math.abs((await tallest()) - height)).toBeLessThanOrEqual(1);
    for (const frame of await page.locator("iframe").all()) {
      await frame.scrollIntoViewIfNeeded();
      await expect(frame.contentFrame().locator(".picture-svg")).toContainText("alice");
    }
  });
}

test("slides get a still preview, large text and a picture on the clipboard", async ({ page, axe }) => {
  const smallest = (svg) => Math.min(...[...String(svg).matchAll(/font-size="([\d.]+)"/g)].map(([, size]) => Number(size)));
  for (const address of [`#/embed?figure=${encodeURIComponent(SWITCHES)}&v=2`, "#/play"]) {
    await page.goto(address);
    const usual = await saveFrom(page, "slides", "SVG");
    await expect(share(page).getByRole("img", { name: "The picture as it will be saved" })).toBeVisible();
    await share(page).getByRole("checkbox", { name: "Large text for slides" }).check();
    expect(smallest(await saveFrom(page, "slides", "SVG")), address).toBeGreaterThan(1.3 * smallest(usual));
    await share(page).getByRole("button", { name: "Copy picture" }).click();
    await expect(share(page).getByRole("button", { name: "Copied" })).toBeVisible();
    expect(await page.evaluate(async () => (await navigator.clipboard.read())[0].types)).toEqual(["image/png"]);
    await axe();
    await closeShare(page);
  }
});

test("a lesson that is shared from its first step is whole, and its button is in view", async ({ page }) => {
  await page.goto("#/learn/what-is-kafka");
  await openShare(page, "person");
  await expect(share(page).getByRole("combobox", { name: "Part", exact: true }).locator("option:checked")).toHaveText("The whole lesson");
  await page.goto(await copyFrom(page, "Link for readers"));
  await expect(page.locator(".reader > logarium-widget")).not.toHaveAttribute("lesson-act");
  await expect(page.getByRole("button", { name: /^Pause both services/ })).toBeInViewport({ ratio: 1 });
});
