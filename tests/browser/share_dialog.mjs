// Using the Share dialog of the playground or a lesson, and its content at #/embed?lesson=….
import { readFile } from "node:fs/promises";

import { expect } from "./fixtures.mjs";

export const share = (page) => page.locator(".share");
export const textToCopy = (page) => page.getByRole("group", { name: "Text to copy" });

/** Shows a tab, and first opens the dialog if it is closed. */
export async function openShare(page, tab) {
  const button = page.getByRole("button", { name: "Share", exact: true });
  await share(page).or(button).first().waitFor();
  if (!(await share(page).isVisible())) await button.click();
  await share(page).getByRole("tab", { name: tab }).click();
}

export async function closeShare(page) {
  await page.keyboard.press("Escape");
  await expect(share(page)).toHaveCount(0);
}

/** Copies the link, closes the dialog, and returns what the clipboard holds. */
export async function copyLink(page) {
  await openShare(page, "Link");
  await share(page).getByRole("button", { name: "Copy", exact: true }).click();
  await expect(share(page).getByRole("button", { name: "Copied" })).toBeVisible();
  await closeShare(page);
  return page.evaluate(() => navigator.clipboard.readText());
}

const OPENINGS = { Markdown: /^```/, HTML: /^<script/, Iframe: /^<iframe/, Jupyter: /^from/, React: /^import/ };

/** The embed in one of its forms. */
export async function snippet(page, form = "HTML") {
  await openShare(page, "Embed");
  await share(page).getByRole("radio", { name: form }).check();
  await expect(textToCopy(page)).toHaveText(OPENINGS[form]);
  return textToCopy(page).textContent();
}

/** The bytes of the file that a button of a tab saves. */
export async function saveFrom(page, tab, name) {
  await openShare(page, tab);
  const [download] = await Promise.all([page.waitForEvent("download", { timeout: 0 }), share(page).getByRole("button", { name }).click()]);
  return readFile(await download.path());
}
