// A page with six widgets, printed to PDF without being scrolled.
import { expect, test } from "./example.mjs";

test("print", async ({ example }, info) => {
  const handout = await example("print");
  await handout.addSite("logarium");
  const page = await handout.open(".", "", { colorScheme: "dark" });
  await expect(page.locator("logarium-widget .picture-svg:has(text)")).toHaveCount(6);

  const pdf = await page.pdf({ format: "A4", margin: { top: "1cm", bottom: "1cm" }, path: info.outputPath("handout.pdf") });
  expect(pdf.toString("latin1").match(/\/Type \/Page\b/g).length).toBeLessThanOrEqual(3);

  await page.emulateMedia({ media: "print" });
  await expect(page.locator(".picture-svg:visible")).toHaveCount(6);
  await expect(page.locator("button:visible, input:visible")).toHaveCount(0);
});
