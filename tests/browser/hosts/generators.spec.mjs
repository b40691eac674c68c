// Sphinx, Quarto and Hugo: fences on two pages under a sub-path, and that `check` sees each one that is drawn.
import { readFile } from "node:fs/promises";
import { join } from "node:path";

import { readArticle } from "../../../cli/article.js";
import { setting } from "../../node/setting.mjs";
import { COMMON, HUGO, MYST, PANDOC, articleOf } from "../../package/fence_forms.mjs";
import { FIGURES, expect, expectFigure, test } from "./example.mjs";

/** Runs a program of the example's `environment.yml`. The tools do not look into a hidden folder. */
async function runFromCondaForge(site, command) {
  const prefix = ["--prefix", join(site.folder, ".environment")];
  await site.run("micromamba", ["create", "--yes", "--quiet", "--file", "environment.yml", ...prefix]);
  await site.run("micromamba", ["run", ...prefix, ...command]);
}

const GENERATORS = {
  sphinx: {
    copy: "_static/logarium",
    index: "index.md",
    output: "_build",
    forms: MYST,
    async build(site) {
      await site.edit("conf.py", (text) => `${text}\nmyst_enable_extensions = ["colon_fence", "deflist"]\n`);
      await site.run(setting("LOGARIUM_PYTHON"), ["-m", "sphinx", "-W", ".", "_build"]);
    },
  },
  quarto: { copy: "logarium", index: "index.qmd", output: "_site", forms: PANDOC, build: (site) => runFromCondaForge(site, ["quarto", "render"]) },
  hugo: {
    copy: "static/logarium",
    index: "content/_index.md",
    output: "public",
    forms: HUGO,
    build: (site, address) => runFromCondaForge(site, ["hugo", "--baseURL", address]),
  },
};

for (const [name, host] of Object.entries(GENERATORS)) {
  test(name, async ({ example, stage }) => {
    const site = await example(name);
    const forms = [...COMMON, ...host.forms];
    const address = `${await site.serve(".")}${host.output}/`;
    await site.addSite(host.copy);
    await site.edit(host.index, (text) => `${text}\n${articleOf(forms)}`);
    await host.build(site, address);

    const { page } = await stage.open(address);
    const { fences } = await readArticle(host.index, await readFile(join(site.folder, host.index)));
    const drawn = () => page.locator("logarium-widget").evaluateAll((widgets) => widgets.map((widget) => widget.getAttribute("figure").trim()).sort());
    await expect.poll(drawn).toEqual(fences.map(({ text }) => text.trim()).sort());
    expect(fences).toHaveLength(forms.length + 1);
    await expect(page.locator(".picture-svg").first()).toContainText("6 keys");
    await page.getByRole("link", { name: "Consumer groups" }).first().click();
    await page.waitForURL(/groups/);
    await expectFigure(page, FIGURES.group);
  });
}
