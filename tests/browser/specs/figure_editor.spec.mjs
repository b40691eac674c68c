// The figure editor at #/embed, and presenting a figure or a lesson.
import { inflateSync } from "node:zlib";

import { expect, test } from "../fixtures.mjs";
import { openLesson } from "../lesson_page.mjs";
import { published } from "../snippets.mjs";
import { closeShare, openShare, snippet } from "../share_dialog.mjs";

const PROJECTOR = { width: 1920, height: 1080 };
const button = (page, name) => page.getByRole("button", { name, exact: true });

/** The size on screen of the smallest label; 0 without any. */
const smallestLabel = (page) => page.locator(".picture-svg text").evaluateAll((labels) =>
  labels.length && Math.min(...labels.map((label) => parseFloat(getComputedStyle(label).fontSize) * label.getScreenCTM().a)));

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: "reduce" }));

test("on a phone, text is checked, drawn, kept and shared without its secret", async ({ page, host, axe, log }) => {
  const [text, picture, copied] = [page.getByLabel("Figure text"), page.locator(".picture-svg"), page.getByRole("group", { name: "Text to copy" })];
  const clean = "keys oslo,lima\nproducer p ssl.key.password=***";
  await page.addInitScript(() => navigator.clipboard && (navigator.clipboard.writeText = () => Promise.reject(new Error("refused"))));
  await page.setViewportSize({ width: 320, height: 700 });
  await page.goto("#/embed?figure=keys%20bern&v=1");
  await expect(picture).toContainText("bern");
  await text.fill("keys oslo\ntopic t partitons=3");
  await page.getByRole("button", { name: /Line 2, column 9.*partitions/ }).click();
  await expect(text).toHaveJSProperty("selectionStart", 18);
  await expect(picture).toContainText("bern");
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(320);
  await axe();

  await text.fill(clean.replace("***", "hunter2"));
  await expect(picture).toContainText("lima");
  await openShare(page, "person");
  await button(page.getByRole("group", { name: "Link to edit" }), "Copy").click();
  await expect(page.getByText("The browser did not allow copying.")).toBeVisible();
  const [, packed] = /#\/embed\?figure=zlib\.([\w-]+)&v=\d+$/.exec(await copied.textContent());
  expect(inflateSync(Buffer.from(packed, "base64url")).toString()).toBe(clean);
  expect(await snippet(page, "Markdown")).toBe(`\`\`\`logarium\n${clean}\n\`\`\`\n`);
  await closeShare(page);
  await button(page, "Growing a topic").click();
  await expect(picture).toContainText("6 keys");
  await page.reload();
  await expect(text).toHaveValue(/^keys cust/);
  await button(page, "Restore your earlier text").click();
  await expect(text).toHaveValue(clean);
  await expect(picture).toContainText("lima");
  await page.goto(host(published(await snippet(page), page)));
  await expect(picture).toContainText("lima");
  const warnings = new Set(log.take());
  expect([...warnings]).toEqual([expect.stringMatching(/^console warning: .*The secret in ssl\.key\.password was dropped/)]);
});

test("heavy text is checked in a worker, also after a reload, and the next key cancels that", async ({ page }) => {
  const [text, checking] = [page.getByLabel("Figure text"), page.locator(".script-checking")];
  await page.goto("#/embed");
  await text.fill("topic until=30min\ngroup A\np send t k1..100 rate=1000/s\nexpect lost=0");
  await page.reload();
  await expect(page.locator("#maker-widget")).toHaveAttribute("figure", /30min/);
  await expect(checking).toBeVisible();
  await text.fill("keys oslo\ntopic t partitons=3");
  await expect(page.locator("#maker-widget")).toHaveCount(0);
  await text.fill("keys oslo\ntopic t partitions=1 vs 2\nexpect moved=7");
  await expect(page.getByRole("button", { name: /Line 3.*Expected moved=7/ })).toBeVisible();
  await expect(page.locator(".picture-svg")).toContainText("oslo");
  await expect(checking).toBeHidden();
});

test("a figure is presented with large labels, and the page keys step through it from its start", async ({ page }) => {
  const widget = page.locator("logarium-widget");
  await page.setViewportSize(PROJECTOR);
  await page.goto(`#/embed?figure=${encodeURIComponent("transaction until=3s\np begin; send fares a; commit")}&v=2`);
  await expect(page.locator(".picture-svg")).toContainText("fares");
  await button(page, "Present").click();
  await expect.poll(() => smallestLabel(page)).toBeGreaterThanOrEqual(20);
  const time = () => widget.evaluate((element) => element.snapshot().time);
  await expect.poll(time).toBeGreaterThan(0);
  await page.keyboard.press("PageDown");
  await expect.poll(time).toBe(0);
  await page.keyboard.press("PageDown");
  await expect.poll(time).toBeGreaterThan(0);
  await page.keyboard.press("PageUp");
  await expect.poll(time).toBe(0);
  await page.keyboard.press("Escape");
  await expect(widget).not.toHaveAttribute("height");
  await expect.poll(() => page.evaluate(() => document.fullscreenElement)).toBeNull();
});

test("a lesson is presented with large labels, and the page keys turn its steps", async ({ page }) => {
  await page.setViewportSize(PROJECTOR);
  await openLesson(page, "zombie-fencing");
  await button(page, "Present").click();
  await expect.poll(() => smallestLabel(page)).toBeGreaterThanOrEqual(20);
  await expect(page.locator(".step-next")).toBeInViewport({ ratio: 0.9 });
  const text = page.locator(".step-text h2");
  const first = await text.textContent();
  await page.keyboard.press("PageDown");
  await expect(text).not.toHaveText(first);
  await page.keyboard.press("PageUp");
  await expect(text).toHaveText(first);
  await button(page, "Exit").click();
  await expect(page.locator(".site-header")).toBeVisible();
});
