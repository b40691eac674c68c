// Firefox for the smoke suite. Playwright needs a patched Firefox, so Puppeteer drives the stock one over WebDriver BiDi.
import puppeteer from "puppeteer-core";

const PREFERENCES = {
  // Without a GPU, frames are much of the work.
  "layout.frame_rate": 10,
  // No process or page is prepared for a tab that may never open.
  "dom.ipc.processPrelaunch.enabled": false,
  "browser.newtab.preload": false,
};

export async function launch(executablePath, viewport) {
  const browser = await puppeteer.launch({ browser: "firefox", executablePath, defaultViewport: viewport, extraPrefsFirefox: PREFERENCES });
  return {
    close: () => browser.close(),
    async newPage() {
      const page = await browser.newPage();
      const errors = [];
      page.on("pageerror", (error) => errors.push(error.message));
      page.on("console", (message) => message.type() === "error" && errors.push(message.text()));
      return {
        goto: (url) => page.goto(url),
        evaluate: (expression) => page.evaluate(expression),
        click: (x, y) => page.mouse.click(x, y),
        takeErrors: async () => errors.splice(0),
        screenshot: (path) => page.screenshot({ path }),
        close: () => page.close(),
      };
    },
  };
}
