// MkDocs Material and mdBook: fences, the dark-mode switch, the keyboard shortcuts and the fallback text.
import { setting } from "../../node/setting.mjs";
import { FIGURES, PANEL, expect, expectFigure, expectNavigationInPlace, expectPicture, test } from "./example.mjs";

// Without the `<div>` that the guide recommends, Markdown wraps the widget in a paragraph.
const BARE_WIDGET = '\n<logarium-widget view="keys"><p>Text in a bare widget.</p></logarium-widget>\n\nText after it.\n';

const BOOKS = {
  mkdocs: {
    sources: "docs",
    output: "site",
    build: (book) => book.run(setting("LOGARIUM_PYTHON"), ["-m", "mkdocs", "build", "--strict"]),
    switchToDark: (page) => page.getByTitle("Switch to dark mode").click(),
    search: (page) => page.locator(".md-search__input:focus"),
    nextPage: "n",
    warnings: [],
  },
  mdbook: {
    sources: "src",
    output: "book",
    build: (book) => book.run(setting("LOGARIUM_MDBOOK"), ["build"]),
    async switchToDark(page) {
      await page.getByRole("button", { name: "Change theme" }).click();
      await page.getByRole("menuitem", { name: "Navy" }).click();
    },
    search: (page) => page.locator("input[type=search]:focus"),
    nextPage: "ArrowRight",
    warnings: [/Could not find the language 'logarium'/, /Falling back to no-highlight mode/],
  },
};

for (const [name, host] of Object.entries(BOOKS)) {
  test(name, async ({ example, stage }) => {
    const book = await example(name);
    await book.addSite(`${host.sources}/logarium`);
    await book.edit(`${host.sources}/index.md`, (text) => text + BARE_WIDGET);
    await host.build(book);
    const opened = await stage.open(await book.serve(host.output));
    const { page } = opened;
    const widget = page.locator("logarium-widget").first();
    await expectPicture(widget);
    await expectFigure(page, FIGURES.keys);
    expect(opened.take()).toEqual(host.warnings.map((warning) => expect.stringMatching(warning)));

    await test.step("the fallback text is hidden", async () => {
      await expect(page.getByText("The producer hashes each key")).toBeHidden();
      await expect(page.getByText("Text in a bare widget.")).toBeHidden();
      await expect(page.getByText("Text after it.")).toBeVisible();
    });

    await test.step("the widget follows the dark-mode switch", async () => {
      await expect(widget.locator(".widget-body")).toHaveCSS("background-color", PANEL.light);
      await host.switchToDark(page);
      await expect(widget.locator(".widget-body")).toHaveCSS("background-color", PANEL.dark);
    });

    await test.step("keys pressed in the widget trigger no shortcut", async () => {
      const field = widget.getByRole("textbox");
      await field.pressSequentially("snp/f?");
      await field.press("ArrowRight");
      await expect(field).toHaveValue("snp/f?");
      await widget.locator(".picture-svg").click({ position: { x: 8, y: 8 } });
      for (const key of ["s", host.nextPage]) await page.keyboard.press(key);
      await expect(host.search(page)).toHaveCount(0);
      await expect(field).toHaveValue("snp/f?");
    });

    await test.step("outside the widget the shortcuts work, and so does a widget on another page", async () => {
      await page.getByText("Add a partition and watch").click();
      await page.keyboard.press(host.nextPage);
      await expectPicture(page.locator("logarium-widget[lesson]"));
    });
  });
}

test("mkdocs with instant navigation", async ({ example, stage }) => {
  const book = await example("mkdocs");
  await book.addSite("docs/logarium");
  // Instant navigation follows only the links in the sitemap, so the build has to know the address.
  const address = `${await book.serve(".")}site/`;
  await book.edit("mkdocs.yml", (text) => text.replace("theme:", `site_url: ${address}\ntheme:\n  features: [navigation.instant, content.code.copy]`));
  await BOOKS.mkdocs.build(book);
  const { page } = await stage.open(address);
  await expectFigure(page, FIGURES.keys);
  await expectNavigationInPlace(page);
});
