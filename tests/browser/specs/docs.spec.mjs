// The documentation on the site: its list, its links and its pictures.
import { readFileSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";

import { DIST, expect, test } from "../fixtures.mjs";

const read = (name) => readFileSync(join(DIST, "docs", name), "utf8");
const altTexts = (name) => [...read(name).matchAll(/^!\[(.*)\]\(/gm)].map(([, alt]) => alt);
const illustrated = () => readdirSync(join(DIST, "docs"), { recursive: true }).filter((name) => name.endsWith(".md") && altTexts(name).length > 0);

// Otherwise every figure of a page would load in the background.
test.beforeEach(({ page }) => page.addInitScript(() => Object.defineProperty(navigator.connection, "saveData", { value: true })));

test("the gallery's contents lead to a live figure beside its text, which opens in the playground", async ({ page, axe }) => {
  await page.setViewportSize({ width: 1366, height: 680 });
  await page.goto("#/docs/gallery");
  const contents = page.getByRole("navigation", { name: "On this page" });
  await contents.getByText("Subsections").click();
  const link = contents.locator("details a + a").nth(10);
  await link.click();
  const heading = page.locator("h3:focus");
  await expect(heading).toHaveText(await link.textContent());
  const example = page.locator("h3:focus ~ .docs-example").first();
  await expect(example.locator(".picture-svg text").first()).toBeVisible();
  await expect(heading).toBeInViewport();
  const text = example.locator("> pre");
  const [left, right] = [await text.boundingBox(), await example.locator("logarium-widget").boundingBox()];
  expect(right.x).toBeGreaterThan(left.x + left.width);
  await axe();
  const script = (await text.textContent()).trim();
  await example.getByRole("link", { name: "Open in playground" }).click();
  await expect(page).toHaveURL(/#\/play/);
  await expect(page.locator("textarea").first()).toHaveValue(script);
});

test("a sketch opens in the playground, which does not offer to edit it by clicking", async ({ page }) => {
  await page.goto("#/docs/sketches");
  await page.getByRole("link", { name: "Open in playground" }).first().click();
  await expect(page.locator("textarea").first()).toHaveValue(/^sketch/);
  await expect(page.locator(".picture-svg:visible")).toContainText("Sketch, not simulated");
  await expect(page.getByRole("button", { name: "Edit by clicking" })).toHaveCount(0);
});

for (const address of ["#/glossary", "logarium.html#/glossary"]) {
  test(`the search on ${address} opens a section of the manual`, async ({ page }) => {
    await page.goto(address);
    await page.getByRole("banner").getByRole("button", { name: "Search" }).click();
    await page.getByRole("dialog").getByRole("searchbox").fill("MkDocs");
    await page.getByRole("list", { name: "Results" }).getByRole("link").first().click();
    await expect(page.getByRole("heading", { name: /MkDocs/ })).toBeFocused();
  });
}

test("the documentation follows links between pages and to headings", async ({ page, axe }) => {
  await page.goto("#/glossary");
  await page.getByRole("contentinfo").getByRole("link", { name: "Documentation" }).click();
  await page.getByRole("main").getByRole("link", { name: /^Playground controls/ }).click();
  await expect(page.getByRole("table").first()).toBeVisible();
  await axe();
  await page.locator(".docs-text").getByRole("link", { name: "terminal", exact: true }).first().click();
  await page.locator(".docs-text").getByRole("link", { name: "command limit" }).click();
  await expect(page).toHaveURL(/#\/docs\/limits\?section=a-run$/);
  await expect(page.getByRole("heading", { name: "A run", exact: true })).toBeFocused();
  await expect(page.getByRole("heading", { name: "A run", exact: true })).toBeInViewport();
});

test("the pages are grouped by reader, and the lesson list opens lessons", async ({ page }) => {
  await page.goto("#/docs");
  await expect(page.locator(".docs-index h2")).toHaveText(["Start here", "Exploring", "Teaching", "Checking your Kafka", "Programming", "Contributing"]);
  await page.getByRole("link", { name: /^Lesson list/ }).click();
  await expect(page.getByRole("link", { name: "Log compaction" })).toHaveAttribute("href", "#/learn/compaction");
});

for (const [colorScheme, width] of [["light", 1280], ["dark", 360]]) {
  test(`every picture loads and fits in the ${colorScheme} theme at ${width} px`, async ({ page, axe }) => {
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height: 800 });
    expect(illustrated()).toContain("reference/views.md");
    for (const name of illustrated()) {
      await page.goto(`#/docs/${basename(name, ".md")}`);
      for (const alt of altTexts(name)) {
        const picture = page.getByAltText(alt, { exact: true });
        const ratio = await picture.evaluate((image) => image.decode().then(() => image.naturalWidth / image.naturalHeight));
        // An animation has the height of its figure, and is centered in the same box.
        if (!(await picture.getAttribute("src")).endsWith(".gif")) expect(ratio, alt).toBeCloseTo(2);
        const box = await picture.boundingBox();
        expect(box.width).toBeGreaterThan(width / 2);
        expect(box.x + box.width).toBeLessThanOrEqual(width);
      }
      expect(await page.evaluate(() => document.documentElement.scrollWidth), name).toBeLessThanOrEqual(width);
    }
    await axe();
  });
}

test("a linked heading stays in view when the pictures above it load", async ({ page }) => {
  await page.goto("#/docs/views?section=storage");
  const heading = page.getByRole("heading", { name: "Storage" });
  await expect(heading).toBeFocused();
  await page.evaluate(() => Promise.all([...document.querySelectorAll(".docs-picture img")].map((image) => image.decode())));
  await expect(heading).toBeInViewport();
});

test("logarium.html describes the pictures that it cannot request", async ({ page }) => {
  await page.goto("logarium.html#/docs/views");
  await expect(page.locator(".docs-text")).toContainText(altTexts("reference/views.md")[0]);
  await expect(page.locator(".docs-text img")).toHaveCount(0);
});

test("an unknown page says so, beside the list of pages", async ({ page }) => {
  await page.goto("#/docs/formats?section=secrets");
  await expect(page.locator(".docs-text [role=alert]")).toHaveText('There is no page "formats".');
  await page.locator(".docs nav").getByRole("link", { name: "Secrets", exact: true }).click();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Secrets");
});

test("the header has Docs, and stays one row", async ({ page }) => {
  await page.goto("#/docs/secrets");
  const header = page.getByRole("banner");
  const link = header.getByRole("link", { name: "Docs" });
  await expect(link).toHaveAttribute("aria-current", "page");
  for (const width of [360, 375, 425, 621, 861]) {
    await page.setViewportSize({ width, height: 700 });
    await expect(link).toBeInViewport({ ratio: 1 });
    await expect(header, `at ${width} px`).toHaveCSS("height", "52px");
  }
});
