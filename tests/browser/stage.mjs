// What a browser suite works with: pages on which every request, message and error is recorded.
//
// A case fails when one of its pages has said anything on the console, thrown, or asked for anything outside, unless
// the case has taken those lines with `take()` or `hear()`. No case is run again. A page is drawn some frames after it
// was acted on, however many a loaded machine needs: what it shows is waited for and never read just once.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";

// How long a page may take to show what is waited for, in milliseconds.
const WAIT = 20_000;

// Between two looks at what is waited for, in milliseconds.
const LOOK_AGAIN = 20;

export class Stage {
  #suite;
  #newPage;
  #prepare;
  #downloads;
  #hosts;
  #artifacts;
  #axe;
  #slowdown;
  #open = [];
  #closers = [];

  constructor({ suite, newPage, prepare, downloads, site, hosts, dist, artifacts, axe, slowdown }) {
    this.#suite = suite;
    this.#newPage = newPage;
    this.#prepare = prepare;
    this.#downloads = downloads;
    this.#hosts = hosts;
    this.#artifacts = artifacts;
    this.#axe = axe;
    this.#slowdown = slowdown;
    // The URL of the site's folder, with a slash at its end.
    this.base = site.base;
    // The site's folder on disk.
    this.dist = dist;
    this.origins = [site.origin, hosts.origin];
  }

  // Ends a case: closes the pages that it opened, and checks them unless it has failed already.
  async finish(hasFailed) {
    const lines = this.#open.flatMap((opened) => opened.take());
    await Promise.all(this.#closers.splice(0).map((close) => close()));
    if (!hasFailed) assert.deepEqual(lines, [], "the page was quiet");
    else if (lines.length > 0) console.log(lines.join("\n"));
  }

  // Opens a page in a browser profile of its own. `address` is relative to the site, or whole.
  // Options are Playwright's for a context (viewport, colorScheme, reducedMotion, forcedColors ...).
  async open(address, options = {}) {
    const url = new URL(address, this.base).href;
    const opened = await this.blank(options, url.startsWith("file:") ? [url] : []);
    await opened.page.goto(url);
    return opened;
  }

  // The same without an address.
  async blank(options = {}, allowed = []) {
    const { page, close } = await this.#newPage(options);
    this.#closers.push(close);
    return this.watch(page, allowed);
  }

  // Records a page until the case ends. It may ask for our two origins and for `allowed`.
  async watch(page, allowed = []) {
    const context = page.context();
    context.setDefaultTimeout(WAIT);
    const opened = new Opened(context, page, this.#downloads);
    this.#open.push(opened);
    await opened.record([...this.origins, ...allowed]);
    await this.#prepare(page);
    if (this.#slowdown > 1) {
      const session = await context.newCDPSession(opened.page);
      await session.send("Emulation.setCPUThrottlingRate", { rate: this.#slowdown });
    }
    return opened;
  }

  // The URL of a page on another origin, such as a course page that embeds the widget.
  host(html) {
    return this.#hosts.show(html);
  }

  // Repeats assertions until they hold, and gives what they return. If they never do, their last failure is the case's.
  eventually(assertions) {
    return eventually(assertions);
  }

  // Goes to the end of the time bar and waits until the page is there.
  async goToEnd(page) {
    await page.getByRole("slider").focus();
    await page.keyboard.press("End");
    await page.waitForFunction(() => {
      const { ariaValueNow, ariaValueMax } = document.querySelector("[role=slider]");
      return ariaValueMax > 0 && ariaValueNow === ariaValueMax;
    });
  }

  // Waits until the app has taken the place of the loading screen.
  async ready(frame) {
    await frame.locator("#loading").waitFor({ state: "detached" });
  }

  // No rule of axe is broken in the page as it stands.
  async assertAccessible(opened) {
    if (await opened.page.evaluate(() => !globalThis.axe)) {
      // Unlike what `evaluate` runs, a script is compiled once for all pages of a process.
      const session = await opened.context.newCDPSession(opened.page);
      await session.send("Runtime.evaluate", { expression: await readFile(join(this.#axe, "axe.min.js"), "utf8") });
    }
    const broken = await opened.page.evaluate(async () => {
      // Every rule runs; only what breaks one is described, since naming each node that passes is slow.
      const { violations } = await globalThis.axe.run(document, { resultTypes: ["violations"], preload: { assets: ["media"] } });
      return violations.map(({ id, nodes }) => `${id}: ${nodes.map((node) => `${node.target} ${node.failureSummary}`).join("; ")}`);
    });
    assert.deepEqual(broken, [], "axe finds nothing");
  }

  // The page can be read without scrolling sideways.
  async assertNoSidewaysScroll(opened) {
    const [content, window] = await opened.page.evaluate(() => [document.documentElement.scrollWidth, innerWidth]);
    assert.ok(content <= window, `the page is ${content} px wide in a window of ${window} px`);
  }

  // Keeps a picture for people to look at.
  async screenshot(opened, name, options = {}) {
    if (!process.env.LOGARIUM_SCREENSHOTS) return;
    await opened.page.screenshot({ path: join(this.#artifacts, `${this.#suite}-${name}.png`), fullPage: true, ...options });
  }
}

// A page and all that it said and asked for.
class Opened {
  #requests = [];
  #lines = [];
  #downloads;

  constructor(context, page, downloads) {
    this.context = context;
    this.page = page;
    this.#downloads = downloads;
  }

  // URLs in the order in which they were asked for.
  get requests() {
    if (!this.#downloads) throw new Error("Borrowed modules are not requested. Tag this test @downloads.");
    return this.#requests;
  }

  // Starts recording; a request that starts with none of `allowed` fails the case.
  async record(allowed) {
    await this.page.addInitScript(() => delete Navigator.prototype.serviceWorker);
    const note = (request) => {
      const url = request.url();
      if (url.startsWith("data:") || url.startsWith("blob:")) return;
      this.#requests.push(url);
      if (!allowed.some((start) => url.startsWith(start))) this.#lines.push(`outside request: ${url}`);
    };
    this.context.on("request", note);
    this.page.once("close", () => this.context.off("request", note));
    this.page.on("console", (message) => this.#lines.push(`console ${message.type()}: ${message.text()}`));
    this.page.on("pageerror", (error) => this.#lines.push(`error: ${error.message}`));
    this.page.on("response", (response) => {
      if (response.status() >= 400) this.#lines.push(`response ${response.status()}: ${response.url()}`);
    });
  }

  // What was said since the last time, and forgets it.
  take() {
    return this.#lines.splice(0);
  }

  // Waits until every pattern has matched a line of what was said, and forgets all lines until then.
  async hear(...patterns) {
    const lines = [];
    await eventually(() => {
      lines.push(...this.take());
      for (const pattern of patterns) assert.ok(lines.some((line) => pattern.test(line)), `${pattern} is in ${lines}`);
    });
  }

  // The requests whose path ends with `end`.
  requestsFor(end) {
    return this.requests.filter((url) => new URL(url).pathname.endsWith(end));
  }
}

// The page shows all that was done to it: a frame applies what was done, and the next one comes after its drawing.
export function drawn(page) {
  return page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
}

// Only an assertion is repeated: a read that fails by itself, as on a closed page, fails at once.
async function eventually(assertions) {
  const last = performance.now() + WAIT;
  for (;;) {
    try {
      return await assertions();
    } catch (error) {
      if (!(error instanceof assert.AssertionError) || performance.now() > last) throw error;
    }
    await delay(LOOK_AGAIN);
  }
}
