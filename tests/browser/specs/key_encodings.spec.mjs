// Both screens of the key lab ask for the encoding of a file that is not UTF-8.
// @ts-check
import { expect, test } from "../fixtures.mjs";

/** "Иван" in Windows-1251. */
const IVAN = "\xc8\xe2\xe0\xed";

/** @param {string} bytes */
const file = (bytes) => ({ name: "keys.csv", mimeType: "text/csv", buffer: Buffer.from(bytes, "latin1") });

test("the key lab shows no result until the encoding is chosen", async ({ page, axe }) => {
  const question = page.getByRole("heading", { name: "Choose the file's encoding" });
  const results = page.getByRole("region", { name: "All keys" });
  await page.goto("#/keys");
  await expect(results).toContainText("alice");
  await page.getByLabel("A file with keys").setInputFiles(file(`key,count\n${"bob,1\n".repeat(20_000)}${IVAN},5\n`));
  await expect(question).toBeFocused();
  await expect(page.getByText("Line 20,002 is not valid UTF-8")).toBeVisible();
  await expect(results).toHaveCount(0);
  await axe();

  await page.getByRole("button", { name: "Иван,5 Windows-1251" }).press("Enter");
  await expect(results).toContainText("Иван");
  await expect(page.getByRole("button", { name: "Change encoding" })).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(results).toHaveCount(0);
  await page.getByRole("button", { name: "Windows-1252" }).click();
  await expect(results).toContainText("Èâàí");

  // The choice belongs to one file.
  await page.getByLabel("A file with keys").setInputFiles(file("\x93\x8c\x8b\x9e\n"));
  await page.getByRole("button", { name: "東京 Shift_JIS" }).click();
  await expect(results).toContainText("東京");
});

test("no client is named until the encoding is chosen", async ({ page }) => {
  const picture = page.locator(".picture-svg:has(g)");
  await page.goto("#/keys?mode=identify");
  await expect(picture).toBeVisible();
  await page.getByLabel("A file with records").setInputFiles(file(`key,partition\n${IVAN},1\n`));
  await expect(picture).toHaveCount(0);
  await page.getByRole("button", { name: "Иван,1 Windows-1251" }).click();
  await expect(picture).toContainText("Иван");
});
