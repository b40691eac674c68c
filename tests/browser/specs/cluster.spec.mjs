// The cluster view on the page: it fits, compares runs and takes the colors of its host.
import { expect, test } from "../fixtures.mjs";

for (const [width, height] of [[1366, 680], [375, 700]]) {
  test(`every broker of the playground is on screen at ${width} x ${height}`, { tag: "@broker-views" }, async ({ page, axe }) => {
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.goto("#/play?scenario=shop&view=cluster");
    for (const id of [1, 2, 3]) await expect(page.locator(`.picture-svg [data-id="broker:${id}"]`)).toBeInViewport({ ratio: 1 });
    expect(await page.evaluate(() => document.documentElement.scrollHeight - innerHeight)).toBe(0);
    await axe();
  });
}

async function widget(page, host, baseURL, attributes) {
  await page.goto(host(`<!doctype html><html lang="en"><title>Course</title>
    <script type="module" src="${baseURL}logarium.js"></script><logarium-widget view="cluster" ${attributes}></logarium-widget>`));
  return page.locator("logarium-widget");
}

test("compared runs are drawn side by side, under a line that says how they differ", async ({ page, host, baseURL }) => {
  const figure = await widget(page, host, baseURL, 'scenario="one-key-two-libraries" client="java" compare="librdkafka" t="5"');
  await expect(figure.locator('[data-id="broker:0"]')).toBeVisible();
  await expect(figure.locator('[data-id="run-1/broker:0"]')).toBeVisible();
  await expect(figure.locator(".difference")).toContainText("elsewhere");
});

test("a host's colors reach the consumers of a group", { tag: "@theme" }, async ({ page, host, baseURL }) => {
  const style = "--logarium-ink: rgb(1, 2, 3); --logarium-panel: rgb(250, 251, 252)";
  const figure = await widget(page, host, baseURL, `scenario="cooperative-rebalance" t="8" style="${style}"`);
  const fills = () => figure.locator('[data-id^="consumer:"] *').evaluateAll((parts) => parts.map((part) => getComputedStyle(part).fill));
  await expect.poll(fills).toEqual(expect.arrayContaining(["rgb(1, 2, 3)", "rgb(250, 251, 252)"]));
});
