// A course page on another origin, with widgets in a text column.
import { test as base } from "./fixtures.mjs";

export { expect } from "./fixtures.mjs";

/** `await course(html)` opens the page and returns the locator of its first widget, once that is ready. */
export const test = base.extend({
  course: ({ page, host, baseURL }, use) =>
    use(async (html, { width = 640, head = "", waits = true } = {}) => {
      await page.goto(host(`<!doctype html><html lang="en"><meta name="viewport" content="width=device-width"><title>Course</title>
        <style>body { margin: 0 auto; width: ${width}px; font-family: serif }</style>${head}
        <script>
          heard = [];
          for (const kind of ["step", "predict", "complete", "error"]) addEventListener("logarium-" + kind, ({ detail }) => heard.push({ kind, ...detail }));
          nextFrame = ((ask) => () => new Promise(ask))(requestAnimationFrame.bind(window));
        </script>
        <body><main><h1>Course</h1>${html}</main><script type="module" src="${baseURL}logarium.js"></script></body></html>`));
      await page.waitForFunction(() => customElements.get("logarium-widget"));
      const widget = page.locator("logarium-widget").first();
      if (waits) await widget.evaluate((element) => element.ready.then(() => null));
      return widget;
    }),
});

/** The events of steps, predictions and errors that the page has heard. */
export const heard = (page) => page.evaluate(() => globalThis.heard);

/** The simulated time of a widget, in milliseconds. */
export const timeOf = (widget) => widget.evaluate((element) => element.snapshot().time);
