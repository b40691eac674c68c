// Times the whole key lab on a million distinct keys in Chromium: from opening a file until the results are painted.
// Started by `cargo xtask bench`. Prints one line for each format, and exits with 1 if one misses the target.
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

import { launch } from "../browser/chromium.mjs";
import { compare } from "./compare.mjs";
import { serveSites } from "./sites.mjs";
import { workbook } from "./workbook.mjs";

const KEYS = 1_000_000;

// The multiplier is odd, so the keys are distinct, and they come in no order.
const rows = Array.from({ length: KEYS }, (_, index) => [`user-${Math.imul(index, 0x9e3779b1) >>> 0}`, 1 + (index % 997)]);
const keys = rows.map(([key]) => [key]);
const text = (table) => table.map((row) => `${row.join(",")}\n`).join("");
const FILES = [
  ["text", "keys.txt", () => text(keys)],
  ["CSV with counts", "keys.csv", () => text([["key", "count"], ...rows])],
  ["xlsx", "shared.xlsx", () => workbook([["key"], ...keys])],
  ["xlsx with inline strings", "inline.xlsx", () => workbook([["key"], ...keys], { inline: true })],
  ["xlsx with counts", "counts.xlsx", () => workbook([["key", "count"], ...rows])],
];

const sites = await serveSites();
const browser = await launch();
const folder = await mkdtemp(join(tmpdir(), "logarium-keys-"));

async function measure(base, path) {
  const context = await browser.newContext({ viewport: { width: 1366, height: 680 } });
  const page = await context.newPage();
  await page.goto(`${base}#/keys`);
  await page.locator(".keys-shown").waitFor();
  await page.evaluate((expected) => {
    globalThis.elapsed = new Promise((resolve, reject) => {
      const read = (selector) => document.querySelector(selector)?.textContent;
      const before = read(".keys-shown");
      let start;
      addEventListener("change", () => (start = performance.now()), { capture: true, once: true });
      new MutationObserver(() => {
        const shown = read(".lab-error") ?? read(".keys-shown");
        if (shown === expected) requestAnimationFrame(() => setTimeout(() => resolve(performance.now() - start)));
        else if (shown !== before) reject(new Error(`the lab says: ${shown}`));
      }).observe(document.body, { childList: true, characterData: true, subtree: true });
    });
  }, `Showing ${KEYS.toLocaleString("en")} keys`);
  await page.getByLabel("A file with keys").setInputFiles(path);
  const elapsed = await page.evaluate(() => globalThis.elapsed);
  await context.close();
  return { time: elapsed / 1000 };
}

try {
  for (const [format, name, content] of FILES) {
    const path = join(folder, name);
    await writeFile(path, content());
    await compare(`seconds for a million keys in the key lab, ${format}`, sites.bases, (base) => measure(base, path));
  }
} finally {
  await rm(folder, { recursive: true });
  await browser.close();
  await sites.close();
}
