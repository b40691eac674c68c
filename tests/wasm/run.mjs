// Runs the suites of this folder against the built module in Node: what needs no page.
// Elements and the app are tested in a browser instead.
import { readFile, readdir } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { setFlagsFromString } from "node:v8";

import { Report, setting, suites } from "../node/report.mjs";

setFlagsFromString("--wasm-tiering-budget=30000000");

const dist = setting("LOGARIUM_DIST");
const report = new Report();
const [version] = await readdir(`${dist}/assets`);
const bytes = await readFile(`${dist}/assets/${version}/main.wasm`);

for (const suite of await suites(fileURLToPath(new URL("suites", import.meta.url)), process.argv.slice(2))) {
  await suite.run({
    bytes,
    dist,
    test: (name, body) => report.test(`${suite.name}: ${name}`, body),
  });
}
report.finish();
