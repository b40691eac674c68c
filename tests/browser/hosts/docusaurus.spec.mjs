// Docusaurus: fences become figures without disturbing React, which would report that in the console.
import { writeFile } from "node:fs/promises";
import { join } from "node:path";

import { SUB_PATH } from "../server.mjs";
import { FIGURES, PANEL, expect, expectFigure, expectNavigationInPlace, test } from "./example.mjs";

// The form of a recorded lesson's snippet. In MDX, braces anywhere else would be code.
const SNIPPET = `<div>
<logarium-widget lesson-text='
title = "Orders"
scenario.topic = [{ name = "orders", partitions = 3 }]
[[step]]
caption = "It&#39;s {topic/orders/partitions} logs."
'>
An interactive Kafka figure.
</logarium-widget>
</div>
`;

test("docusaurus", async ({ example }) => {
  const site = await example("docusaurus");
  await site.npm(["install"]);
  await site.addSite("static/logarium");
  await site.edit("docusaurus.config.js", (text) => text.replace('baseUrl = "/"', `baseUrl = "${SUB_PATH}"`));
  await writeFile(join(site.folder, "docs/recorded.mdx"), SNIPPET);
  await site.run("npm", ["run", "build"]);
  const page = await site.open("build", "");
  await expectFigure(page, FIGURES.keys);
  await expectNavigationInPlace(page);

  await test.step("the figure follows the dark-mode switch, which renders the code block again", async () => {
    await page.getByRole("button", { name: /dark and light mode/ }).click();
    await expect(page.locator("logarium-widget figure").first()).toHaveCSS("background-color", PANEL.dark);
    await expectFigure(page, FIGURES.keys);
  });

  await test.step("an inline lesson survives MDX", async () => {
    const recorded = await site.open("build", "recorded/");
    await expect(recorded.locator(".caption")).toHaveText(/^It.s 3 logs/);
    await recorded.close();
  });

  await test.step("hydration may come after our script", async () => {
    await page.route("**/assets/js/main.*", async (route) => {
      const script = await (await route.fetch()).text();
      await route.fulfill({ contentType: "text/javascript", body: `customElements.whenDefined("logarium-widget").then(() => {${script}\n})` });
    });
    await page.reload();
    await expectFigure(page, FIGURES.keys);
  });
});
