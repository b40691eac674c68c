// Languages in the Share dialog, in saved pictures and packages, and in the API of a page.
import { strFromU8, unzipSync } from "fflate";

import { catalog } from "../../node/catalogs.mjs";
import { IS_PUBLISHED, expect, test } from "../fixtures.mjs";
import { openPlayground } from "../playground_page.mjs";
import { openShare, previewWidget, saveFrom, share, snippet, unpackedWidget } from "../share_dialog.mjs";

const HAN = /[\u4e00-\u9fff]/;
const KEYS = "keys alice,bob\ntopic orders partitions=3";
const QUESTION = 'group\ntopic orders partitions=1\ngroup A\nask "B joins. How many are idle?" idle=0 | 1\nB join';

const picker = (page) => share(page).getByRole("combobox", { name: "Language" });
const preview = (page) => previewWidget(page).locator(".picture-svg");

async function shareText(page, text) {
  await page.goto("#/embed");
  await page.getByLabel("Figure text").fill(text);
  await openShare(page, "page");
}

test("the language changes the preview, every snippet and the saved picture of a figure", async ({ page, axe }) => {
  await shareText(page, KEYS);
  await expect(picker(page).locator("option")).toHaveText(["English", "Deutsch", "Español", "简体中文"]);
  await picker(page).selectOption("zh");
  await expect(share(page).getByText(/Figures are model-translated/)).toBeVisible();
  await expect(preview(page)).toContainText(HAN);
  for (const form of ["Markdown", "HTML", "React"]) expect(await snippet(page, form)).toContain("alice,bob language=zh");
  for (const form of ["Iframe", "Jupyter"]) expect(unpackedWidget(await snippet(page, form))).toContain("alice,bob language=zh");
  await axe();
  expect(String(await saveFrom(page, "slides", "SVG"))).toMatch(HAN);
  await expect(page.getByLabel("Figure text")).toHaveValue(KEYS);

  await picker(page).selectOption("en");
  expect(String(await saveFrom(page, "slides", "SVG"))).not.toMatch(HAN);
  expect(await snippet(page, "Markdown")).not.toContain("language");
});

test("a run is saved in the chosen language, while the playground stays English", async ({ page }) => {
  await openPlayground(page);
  await openShare(page, "slides");
  await picker(page).selectOption("zh");
  expect(String(await saveFrom(page, "slides", "SVG"))).toMatch(HAN);
  await expect(page.locator(".play .picture-svg")).not.toContainText(HAN);
});

test("the embed page keeps a widget's language in its address", async ({ page }) => {
  await page.goto("#/embed?view=group");
  await picker(page).selectOption("es");
  expect(await snippet(page)).toContain('<logarium-widget view="group" language="es">');
  await page.reload();
  await expect(picker(page)).toHaveValue("es");
});

test("a package has the catalog of its language and no other, and a translated score bar", async ({ page, host }) => {
  test.slow();
  const packaged = async () => strFromU8(unzipSync(await saveFrom(page, "platform", "SCORM"))["index.html"]);
  const catalogsIn = (html) => html.match(/(?<=")languages\/[^"]*(?=":)/g);
  await shareText(page, QUESTION);
  expect(catalogsIn(await packaged())).toBeNull();
  await picker(page).selectOption("zh");
  const html = await packaged();
  expect(catalogsIn(html)).toEqual(["languages/zh.po"]);
  await page.goto(host(html));
  await expect(page.locator("logarium-widget .picture-svg")).toContainText(HAN);
  await expect(page.locator(".score-bar[lang=zh] [role=status]")).toHaveText(HAN);
});

test("a picture that a reader saves is in the widget's language", async ({ page, host, baseURL }) => {
  await page.goto(host(`<script type="module" src="${baseURL}logarium.js"></script><logarium-widget language="zh" figure="${KEYS}"></logarium-widget>`));
  await page.locator(".export summary").click();
  const [download] = await Promise.all([page.waitForEvent("download"), page.getByRole("button", { name: "SVG" }).click()]);
  expect(Buffer.concat(await (await download.createReadStream()).toArray()).toString()).toMatch(HAN);
});

test("a widget reads a catalog in the encodings that `check` accepts", async ({ page, host, baseURL }) => {
  const text = catalog("fr", "{client} hache la clé avec {function}.");
  const files = [Buffer.from(`\ufeff${text}`, "utf16le"), Buffer.from(text.replace("fr\\n", "fr\\nContent-Type: text/plain; charset=CP1252\\n"), "latin1")];
  const widgets = files.map((file) => `<logarium-widget messages="data:;base64,${file.toString("base64")}" figure="${KEYS}"></logarium-widget>`);
  await page.goto(host(`<script type="module" src="${baseURL}logarium.js"></script>${widgets.join("")}`));
  await expect(page.locator("logarium-widget .picture-svg")).toContainText(files.map(() => "hache la clé"));
});

test.describe("the API in a page", () => {
  test.use({ downloads: true });

  /** Returns the picture in Chinese, or the hint of the error. */
  const drawAfterInit = (page, script, options) => page.evaluate(async ([script, options, figure]) => {
    const { default: init, renderLesson } = await import(script);
    await init(options);
    try {
      return renderLesson(figure, { language: "zh" });
    } catch (error) {
      return error.hint;
    }
  }, [script, options, KEYS]);

  test("loads a language only when init asks for it", async ({ page, host, baseURL }) => {
    const requested = [];
    page.on("request", (request) => requested.push(...(request.url().match(/languages\/\w+\.pot?|catalogs\.wasm/) ?? [])));
    await page.goto(host("<p>A page without widgets</p>"));
    expect(await drawAfterInit(page, `${baseURL}logarium.js`, {})).toBe('Call `await init({ language: "zh" })` first.');
    expect(requested).toEqual([]);
    expect(await drawAfterInit(page, `${baseURL}logarium.js`, { language: "zh" })).toMatch(HAN);
    expect(requested.sort()).toEqual([...(IS_PUBLISHED ? ["catalogs.wasm"] : []), "languages/zh.po"]);
  });

  test("loads the script tag's language by default", async ({ page, host, baseURL }) => {
    await page.goto(host(`<script type="module" src="${baseURL}logarium.js" data-language="zh"></script>`));
    expect(await drawAfterInit(page, `${baseURL}logarium.js`, {})).toMatch(HAN);
  });
});
