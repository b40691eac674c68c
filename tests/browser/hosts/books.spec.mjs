// MkDocs Material and mdBook: the dark-mode switch, the keyboard shortcuts and the fallback text.
import { setting } from "../../node/report.mjs";
import { PANEL, expect, expectPicture, test } from "./example.mjs";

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
  },
};

for (const [name, host] of Object.entries(BOOKS)) {
  test(name, async ({ example }) => {
    const book = await example(name);
    await book.addSite(`${host.sources}/logarium`);
    await book.edit(`${host.sources}/index.md`, (text) => text + BARE_WIDGET);
    await host.build(book);
    const page = await book.open(host.output, "");
    const widget = page.locator("logarium-widget").first();
    await expectPicture(widget);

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
