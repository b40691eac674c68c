// Using the Share dialog of the playground or a lesson, and its content at #/embed?lesson=….
import { readFile } from "node:fs/promises";
import { inflateSync } from "node:zlib";

import { expect } from "./fixtures.mjs";

export const share = (page) => page.locator(".share");
export const textToCopy = (page) => page.getByRole("group", { name: "Text to copy" });

export const offer = (page, name) => share(page).getByRole("group", { name, exact: typeof name === "string" });
export const previewWidget = (page) => page.locator(".share-preview logarium-widget");

const DESTINATIONS = { person: /^A person/, platform: /^A learning platform/, slides: /^Slides/, page: /^A web page/, wiki: /^Notion/ };

export const destination = (page, name) => share(page).getByRole("radio", { name: DESTINATIONS[name] });

/** Chooses a destination, and first opens the dialog if it is closed. */
export async function openShare(page, name) {
  const button = page.getByRole("button", { name: "Share", exact: true });
  await share(page).or(button).first().waitFor();
  if (!(await share(page).isVisible())) await button.click();
  await destination(page, name).check();
}

export async function closeShare(page) {
  await page.keyboard.press("Escape");
  await expect(share(page)).toHaveCount(0);
}

/** Presses an offer's Copy button, and returns what the clipboard holds. */
export async function copyFrom(page, name) {
  await offer(page, name).getByRole("button", { name: /^Cop(y|ied)$/ }).click();
  await expect(offer(page, name).getByRole("button", { name: "Copied" })).toBeVisible();
  return page.evaluate(() => navigator.clipboard.readText());
}

/** Copies the link to the author's own work, and closes the dialog. */
export async function copyLink(page) {
  await openShare(page, "person");
  const link = await copyFrom(page, /^Link to/);
  await closeShare(page);
  return link;
}

const OPENINGS = { Markdown: /^```/, HTML: /^<script/, Iframe: /^<iframe/, Jupyter: /^from/, React: /^import/ };

/** The embed in one of its forms. */
export async function snippet(page, form = "HTML") {
  await openShare(page, "page");
  await share(page).getByRole("radio", { name: form, exact: true }).check();
  await expect(textToCopy(page)).toHaveText(OPENINGS[form]);
  await expect(offer(page, "Code").getByRole("button")).toBeEnabled();
  return textToCopy(page).textContent();
}

/** The bytes of the file that a button for a destination saves. */
export async function saveFrom(page, place, name) {
  await openShare(page, place);
  const [download] = await Promise.all([page.waitForEvent("download", { timeout: 0 }), share(page).getByRole("button", { name }).click()]);
  return readFile(await download.path());
}

/** The JSON in a link for readers, or in the address of a frame. */
export const unpackedWidget = (address) => inflateSync(Buffer.from(/read[/=]\d+\.([\w-]+)/.exec(address)[1], "base64url")).toString();
