// Playwright's settings for `cargo xtask test hosts`. They are those of the browser tests, with time to install and build.
import browser from "../playwright.config.mjs";

export default { ...browser, testMatch: "*.spec.mjs", outputDir: "../artifacts/hosts", timeout: 600_000, use: { ...browser.use, ownProfile: true, downloads: true } };
