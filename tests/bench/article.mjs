// Main-thread CPU time for loading an article and scrolling through its figures.
import { article } from "../browser/article.mjs";
import { launch } from "../browser/chromium.mjs";
import { serveHosts } from "../browser/server.mjs";
import { compare } from "./compare.mjs";
import { serveSites } from "./sites.mjs";

/** A first visit, in seconds. */
async function articleTime(browser, base) {
  const page = await browser.newPage({ viewport: { width: 1366, height: 680 } });
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Performance.enable", { timeDomain: "threadTicks" });
  await page.goto(hosts.show(article(base)));
  // Playwright's locators would run on the thread that is measured.
  const count = await page.evaluate(async () => {
    const widgets = document.querySelectorAll("logarium-widget");
    for (const widget of widgets) {
      widget.scrollIntoView();
      await widget.ready;
      do await new Promise((resolve) => setTimeout(resolve, 100));
      while (!widget.shadowRoot.querySelector(".picture-svg text"));
    }
    return widgets.length;
  });
  if (count < 12) throw new Error(`the article has only ${count} figures`);
  await page.waitForTimeout(500);
  const { metrics } = await devtools.send("Performance.getMetrics");
  await page.close();
  return metrics.find(({ name }) => name === "ThreadTime").value;
}

const [sites, hosts, browser] = await Promise.all([serveSites(), serveHosts(), launch()]);
await compare("main-thread s to load and scroll an article", sites.bases, async (base) => ({ time: await articleTime(browser, base) }));
await browser.close();
await sites.close();
await hosts.close();
