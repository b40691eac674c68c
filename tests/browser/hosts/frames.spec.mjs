// Hosts that show a widget in a frame: Jupyter, and a learning platform's sandbox.
import { setting } from "../../node/setting.mjs";
import { expect, expectPicture, test } from "./example.mjs";

async function expectWorkingFrame(page) {
  const frame = page.frameLocator("iframe");
  await expectPicture(frame.locator("logarium-widget"));
  const { width, height } = await page.locator("iframe").boundingBox();
  expect(width).toBeGreaterThan(640);
  expect(height).toBe(680);
  expect(await frame.locator("html").evaluate((root) => root.scrollHeight)).toBe(680);

  await frame.locator("a.term").first().click();
  const dialog = frame.getByRole("dialog", { name: /^Glossary: \w/ });
  await dialog.getByRole("button", { name: "Close" }).click();
  await expect(dialog).toBeHidden();
  expect(page.context().pages()).toHaveLength(1);
}

test("jupyter", async ({ example }) => {
  const notebook = await example("jupyter");
  await notebook.linkSite("course.ipynb");
  // By default the page loads these two from a CDN.
  const offline = ["--HTMLExporter.require_js_url=data:,", "--HTMLExporter.mathjax_url=data:,"];
  await notebook.run(setting("LOGARIUM_PYTHON"), ["-m", "nbconvert", "--execute", "--to=html", ...offline, "course.ipynb"]);
  await expectWorkingFrame(await notebook.open(".", "course.html"));
});

test("lms", async ({ example }) => {
  const course = await example("lms");
  await course.linkSite("index.html");
  await course.edit("index.html", (text) => text.replace("frame.html?", "frame.html?fbclid=a&amp;utm_source=b&amp;"));
  await expectWorkingFrame(await course.open(".", ""));
});
