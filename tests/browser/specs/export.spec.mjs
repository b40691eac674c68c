// What leaves the site: a recorded lesson, embed snippets and saved pictures.
import { readFile } from "node:fs/promises";

import MarkdownIt from "markdown-it";

import { expect, test } from "../fixtures.mjs";
import { PHONE, openLesson } from "../lesson_page.mjs";
import { card, clickItem, moreTools, node, openPlayground, rest, tool, useTool, viewList } from "../playground_page.mjs";
import { published } from "../snippets.mjs";
import { snippet } from "../share_dialog.mjs";

const button = (page, name) => page.getByRole("button", { name, exact: true });

async function choose(page, name) {
  await page.locator(".export summary").press("Enter");
  await page.locator(".export").getByRole("button", { name }).press("Enter");
}

async function saved(page, act) {
  const [download] = await Promise.all([page.waitForEvent("download"), act()]);
  return readFile(await download.path());
}

/** Opens the HTML snippet on a page of another origin. */
async function paste(page, host) {
  await page.goto(host(published(await snippet(page), page)));
}

test("a recording survives a reload, and its snippet plays on another site", async ({ page, host, axe }) => {
  const heading = "Why {braces} and </script> stay";
  const form = page.getByRole("form", { name: "New step" });
  await page.setViewportSize(PHONE);
  await openPlayground(page, "#/play?scenario=shop");
  await useTool(page, "Record");
  await expect(form.getByLabel("Heading")).toBeFocused();
  await page.keyboard.type("All is well\n");
  await clickItem(page, "broker:1");
  await card(page).getByRole("button", { name: "Kill" }).click();
  await tool(page, "Caption").click();
  await form.getByLabel("Heading").fill(heading);
  await page.reload();
  await tool(page, "Caption").click();
  await expect(form.getByLabel("Heading")).toHaveValue(heading);
  await button(page, "Add step").click();
  const broker = await node(page, "broker:1").getAttribute("aria-label");
  await tool(page, "Caption").click();
  await expect(page.locator(".record-steps summary")).toHaveText([/^All is well/, /^Why/]);
  await expect(page.locator(".record-warning")).toHaveCount(0);
  await axe();
  const file = await saved(page, () => button(page, "Save lesson file").click());
  await button(page, "Copy embed snippet").click();
  const recorded = await page.getByLabel("Embed snippet").inputValue();

  await page.goto(host(new MarkdownIt({ html: true }).render(published(recorded, page))));
  await expect(page.locator("logarium-widget")).toHaveAttribute("lesson-text", `\n${file.toString().replaceAll("\n\n", "\n")}`);
  await expect(page.locator(".step-text")).toContainText("All is well");
  await page.locator(".step-next").click();
  await expect(page.locator(".step-text")).toContainText(heading);
  await expect(node(page, "broker:1")).toHaveAttribute("aria-label", broker);
});

test("the home page's key map is saved with its fonts, and embedded with the keys that were typed", async ({ page, host }) => {
  await page.emulateMedia({ colorScheme: "dark", reducedMotion: "reduce" });
  await page.goto("#/");
  await page.locator(".showcase input").fill("R&D");
  await page.keyboard.press("Enter");
  const placed = await node(page, "key:R&D").getAttribute("aria-label");
  const svg = (await saved(page, () => choose(page, "Save as SVG"))).toString();
  expect(svg).toMatch(/fill="#171b1e"[^]*R&amp;D[^]*@font-face\{font-family:"Logarium Inter";[^}]*url\(data:/);
  const png = await saved(page, () => choose(page, "Save as PNG"));
  expect(png.readUInt32BE(16)).toBe(Math.floor(2 * /width="([\d.]+)"/.exec(svg)[1]));
  await choose(page, "Share or embed");
  await paste(page, host);
  await expect(node(page, "key:R&D")).toHaveAttribute("aria-label", new RegExp(/partition \d+/i.exec(placed)[0]));
});

test("a lesson is embedded at its step, with typed keys and the chosen client", async ({ page, host }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await openLesson(page, "one-key-two-libraries");
  await page.locator(".figure input").fill("ann");
  await page.keyboard.press("Enter");
  await page.locator(".figure").getByRole("button", { name: "librdkafka" }).click();
  await expect(node(page, "key:ann")).toHaveAttribute("aria-label", /partition 0/);
  const [step, time] = [await page.locator(".step").getAttribute("data-step"), await page.locator(".track").getAttribute("aria-valuenow")];
  await paste(page, host);
  await expect(page.locator(".step")).toHaveAttribute("data-step", step);
  await expect(page.locator(".track")).toHaveAttribute("aria-valuenow", time);
  await expect(node(page, "key:ann")).toHaveAttribute("aria-label", "Key ann: partition 0");
  await expect(page.locator(".picture-svg")).toHaveAttribute("aria-label", /librdkafka/);
});

test("the playground is embedded with its commands, view, focus and time", { tag: "@workbench" }, async ({ page, host }) => {
  await openPlayground(page, "#/play?scenario=shop");
  await clickItem(page, "broker:1");
  await card(page).getByRole("button", { name: "Kill" }).click();
  await rest(page);
  // A figure opens on its result, unless a move lies ahead of the playhead.
  await page.locator(".track").press("End");
  await clickItem(page, "broker:2");
  await card(page).getByRole("button", { name: "Kill" }).click();
  await rest(page);
  await page.locator(".track").click();
  await rest(page);
  await viewList(page).selectOption("replication");
  await moreTools(page).click();
  await page.getByRole("combobox", { name: "Focus" }).selectOption("orders-2");
  await moreTools(page).click();
  await expect(page.locator(".picture-svg")).toHaveAttribute("aria-label", /orders-2/);
  const [summary, time] = [await page.locator(".picture-svg").getAttribute("aria-label"), await page.locator(".track").getAttribute("aria-valuenow")];
  await paste(page, host);
  await expect(page.locator(".picture-svg")).toHaveAttribute("aria-label", summary);
  await expect(page.locator(".track")).toHaveAttribute("aria-valuenow", time);
});
