// Starts the Chromium in which pages are tested and measured. It knows nothing of the site.
import { chromium } from "playwright-core";

import { setting } from "../node/setting.mjs";

const DISABLED_FEATURES = [
  // Every window would draw the popups of an address bar and keep a spare process: more work than loading the app.
  "WebUIOmniboxPopup", "WebUIOmniboxAimPopup", "SpareRendererForSitePerProcess",
  // This list takes the place of Playwright's, so it repeats what driving a page relies on, and what would call out.
  "AvoidUnnecessaryBeforeUnloadCheckSync", "DestroyProfileOnBrowserClose", "HttpsUpgrades", "PaintHolding",
  "AimEnabled", "LensOverlay", "MediaRouter", "NetworkTimeServiceQuerying", "OptimizationHints", "PreconnectToSearch",
];

// No network of the browser's own, and no GPU.
export const FLAGS = [
  "--disable-gpu", "--disable-quic", "--no-first-run",
  "--disable-background-networking", "--disable-component-update", "--disable-sync",
  `--disable-features=${DISABLED_FEATURES}`,
];

// Playwright starts it without a sandbox, so that it runs as root too.
export function launch() {
  return chromium.launch({ executablePath: setting("LOGARIUM_CHROMIUM"), args: FLAGS });
}
