// Runs the suites of this folder against the built module in Node: what needs no page.
// Elements and the app are tested in a browser instead.
import { readFile, readdir } from "node:fs/promises";
import { setFlagsFromString } from "node:v8";

import { setting } from "../node/setting.mjs";
import { findSuites, runSuites } from "../node/suites.mjs";

setFlagsFromString("--wasm-tiering-budget=30000000");

const dist = setting("LOGARIUM_DIST");
const [version] = await readdir(`${dist}/assets`);
const bytes = await readFile(`${dist}/assets/${version}/main.wasm`);

await runSuites(findSuites(new URL("suites/", import.meta.url), process.argv.slice(2)), { bytes, dist });
