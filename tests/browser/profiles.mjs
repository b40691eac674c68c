// Gives each test a new page, in a browser profile that its worker keeps.
//
// A new profile starts a process, which compiles the wasm again. In the kept profile, all pages share one process, where
// an idle page holds on to the compiled modules. A test's page borrows them, or downloads them and V8 reuses their code
// for the same bytes. Either way it starts an instance of its own, so nothing of the app survives a test.
import { borrowModules, holdModules } from "./modules.mjs";

/** Makes the pages of a profile share a process. */
export const ONE_PROCESS = "--renderer-process-limit=1";

// Bounds what closed pages can leave in the memory of that process.
const TESTS_PER_PROFILE = 120;

// These change a context for good, so a test that calls one is the last to use the profile.
const LASTING_METHODS = ["addCookies", "addInitScript", "close", "exposeBinding", "exposeFunction", "routeWebSocket", "setExtraHTTPHeaders", "setGeolocation", "setOffline"];
const LASTING_CLOCK_METHODS = ["fastForward", "install", "pauseAt", "resume", "runFor", "setFixedTime", "setSystemTime"];

export class Profiles {
  #browser;
  #servers;
  #dist;
  #kept = null;
  #isLent = false;

  constructor(browser, servers, dist) {
    this.#browser = browser;
    this.#servers = servers;
    this.#dist = dist;
  }

  /**
   * Returns a blank page with empty storage, and a function that closes it. `options` are Playwright's for a context.
   * The profile is new with `ownProfile`, with an option that only a context can have, and while the kept one is in use.
   * In the kept profile, the page borrows its wasm modules unless `downloads` is set.
   */
  async open({ ownProfile, downloads, ...options }) {
    const { viewport, permissions, colorScheme, reducedMotion, forcedColors, contrast, hasTouch, javaScriptEnabled, ...others } = options;
    if (ownProfile || this.#isLent || !javaScriptEnabled || Object.values(others).some(Boolean)) {
      const context = await this.#browser.newContext(options);
      return { page: await context.newPage(), close: () => context.close() };
    }
    this.#isLent = true;
    this.#kept ??= await this.#start();
    const { context, keeper } = this.#kept;
    const { site, hosts } = this.#servers;
    const page = await (downloads ? context.newPage() : openFrom(keeper));
    await Promise.all([
      !downloads && page.addInitScript(borrowModules, { site: site.origin, hosts: hosts.origin }),
      hasTouch && context.newCDPSession(page).then((session) => session.send("Emulation.setTouchEmulationEnabled", { enabled: true })),
      page.setViewportSize(viewport),
      page.emulateMedia({ colorScheme, reducedMotion, forcedColors, contrast }),
      permissions && context.grantPermissions(permissions),
      ...keeper.frames().map((frame) => frame.evaluate(() => localStorage.clear())),
    ]);
    return { page, close: () => this.#takeBack() };
  }

  async #start() {
    const { site, hosts } = this.#servers;
    // Playwright fills in what is left out here from the options of the running test.
    const context = await this.#browser.newContext({ baseURL: site.base, permissions: undefined, hasTouch: false, isMobile: false });
    const keeper = await context.newPage();
    // The frame gives access to the storage of the site's origin, and lends modules to its pages.
    await keeper.goto(hosts.show(`<!doctype html><link rel="icon" href="data:,"><iframe hidden src="${site.base}package.json"></iframe>`));
    for (const frame of keeper.frames()) await holdModules(frame, site.base, this.#dist);

    const kept = { context, keeper, testsLeft: TESTS_PER_PROFILE };
    onCall(context, LASTING_METHODS, () => (kept.testsLeft = 0));
    onCall(context.clock, LASTING_CLOCK_METHODS, () => (kept.testsLeft = 0));
    return kept;
  }

  async #takeBack() {
    const { context, keeper } = this.#kept;
    this.#kept.testsLeft -= 1;
    if (this.#kept.testsLeft <= 0) {
      this.#kept = null;
      await context.close();
    } else {
      await Promise.all(context.pages().filter((page) => page !== keeper).map((page) => page.close()));
      await Promise.all([context.unrouteAll({ behavior: "ignoreErrors" }), context.clearPermissions()]);
    }
    this.#isLent = false;
  }
}

/** A new page that can reach `opener`. */
async function openFrom(opener) {
  const [page] = await Promise.all([opener.waitForEvent("popup"), opener.evaluate(() => void open())]);
  return page;
}

function onCall(object, methods, notify) {
  for (const name of methods) {
    const method = object[name].bind(object);
    object[name] = (...values) => {
      notify();
      return method(...values);
    };
  }
}
