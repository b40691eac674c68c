// What the package holds, its imports in Node, and when npm does and does not build it.
import assert from "node:assert/strict";
import { existsSync, readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

export const name = "install";

// Compressing these is most of the work of packing. The other cases use a tarball of the whole site.
const LEFT_OUT = "bundler embed.html logarium.html";

const USES_BOTH_IMPORTS = `
  import init, { partition, Simulation } from "logarium";
  import initPartitioner, * as small from "logarium/partitioner";
  await Promise.all([init(), initPartitioner()]);
  const simulation = new Simulation("grow-the-topic");
  simulation.advance(3000);
  console.log(JSON.stringify([
    simulation.snapshot().topics[0].name,
    partition("java", "abc", 12),
    small.partition("java", "abc", 12),
    small.explain("java", "abc", 12).partition,
    ...small.partitionMany("java", ["abc"], 12),
    small.clients().some(({ id }) => id === "librdkafka"),
  ]));`;

export async function run({ machine, project, read, test }) {
  const node = (folder, script) => machine.succeed(folder, ["node", "--input-type=module", "--eval", script]);
  const importsWork = (folder) => assert.deepEqual(JSON.parse(node(folder, USES_BOTH_IMPORTS)), ["events", 3, 3, 3, 3, true]);
  const manifest = JSON.parse(read("node_modules/logarium/package.json"));

  await test("the package holds the site, the command, its libraries and the licenses, and no install script", () => {
    const expected = ["CHANGELOG.md", "LICENSE-APACHE", "LICENSE-MIT", "NOTICE", "README.md", "cli", "dist", "node_modules", "package.json", "web"];
    assert.deepEqual(readdirSync(join(project, "node_modules/logarium")).sort(), expected);
    assert.match(read("node_modules/logarium/dist/licenses.txt"), /^\* markdown-it /m);
    assert.doesNotMatch(read("package-lock.json"), /hasInstallScript/);
  });

  await test("every file that the package exports exists", () => {
    const files = Object.values(manifest.exports).flatMap((target) => (typeof target === "string" ? target : Object.values(target)));
    const missing = files.filter((file) => !file.includes("*") && !existsSync(join(project, "node_modules/logarium", file)));
    assert.deepEqual(missing, []);
  });

  await test("both imports work in Node", () => importsWork(project));

  await test("an uncaught error in Node is not buried under minified code", () => {
    for (const entry of ["logarium", "logarium/partitioner"]) {
      const script = `import init, { partition } from "${entry}"; await init(); partition("jav", "abc", 12);`;
      const { stderr } = machine.run(project, ["node", "--input-type=module", "--eval", script]);
      const quoted = stderr.search(/^\w+( \[LogariumError\])?: .*jav/m);
      assert.ok(quoted >= 0 && quoted < 1500, stderr);
    }
  });

  await test("the command, the package and the API have one version", () => {
    const ofApi = node(project, `import init, { version } from "logarium"; await init(); console.log(version().logarium)`);
    assert.equal(ofApi, `${manifest.version}\n`);
    assert.equal(machine.succeed(project, ["npx", "--offline", "logarium", "--version"]), ofApi);
  });

  const checkout = machine.checkout("unbuilt", { tools: false });

  await test("a git URL is built once, in npm's own clone", () => {
    // The real build needs this machine's own environment, and longer than any command limit.
    const isReal = process.env.LOGARIUM_PACKAGE_BUILD === "real";
    const source = isReal ? machine.checkout("complete", { tools: true }) : checkout;
    const options = isReal ? { env: process.env, timeout: 0 } : { env: { ...machine.envWithCargo, LEFT_OUT } };
    const folder = machine.project("from-git");
    const [documented] = readFileSync(join(source, "docs/reference/command-line.md"), "utf8").match(/npm install [^`]*(?= git\+file:)/);
    machine.succeed(folder, [...documented.split(" "), `git+${pathToFileURL(source)}`], options);
    assert.deepEqual(machine.takeBuilds(), isReal ? [] : ["xtask build"]);
    assert.ok(!existsSync(join(source, "dist")));
    assert.match(machine.succeed(folder, ["npx", "--offline", "logarium", "copy", "site"]), /^Copied \d+ files/);
    importsWork(folder);
  });

  await test("a developer's npm commands start no build", () => {
    for (const args of [["install"], ["ci"], ["pack", "--ignore-scripts"]]) {
      machine.succeed(checkout, ["npm", ...args], { env: machine.envWithCargo });
    }
    assert.deepEqual(machine.takeBuilds(), []);
  });

  await test("packing without Rust says what to install", () => {
    const { status, stderr } = machine.run(checkout, ["npm", "pack"]);
    assert.notEqual(status, 0);
    assert.match(stderr, /Install Rust from/);
  });
}
