// `logarium copy` updates its own files and never destroys the user's.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { existsSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";

export const name = "copy";

export async function run({ project, logarium, write, read, test }) {
  await test("the site is copied next to the user's files, and the tag is printed", () => {
    write("public/kafka/notes.txt", "mine");
    const { status, stdout } = logarium("copy", "public/kafka");
    assert.equal(status, 0);
    assert.match(stdout, /<script type="module" src="kafka\/logarium\.js"><\/script>/);
    const list = (folder) => readdirSync(join(project, folder), { recursive: true });
    const expected = [...list("node_modules/logarium/dist"), ".logarium-files.json", "notes.txt"];
    assert.deepEqual(list("public/kafka").sort(), expected.sort());
  });

  await test("--widgets copies less than half, with the code and data of every widget", () => {
    assert.equal(logarium("copy", "small", "--widgets").status, 0);
    const size = (folder) => readdirSync(folder, { recursive: true }).reduce((sum, file) => sum + statSync(join(folder, file)).size, 0);
    const site = join(project, "node_modules/logarium/dist");
    assert.ok(size(join(project, "small")) < size(site) / 2);
    const needed = readdirSync(site, { recursive: true }).filter((file) => /^(assets|lessons|practice|scenarios|search|glossary|frame|index|logarium\.js)/.test(file));
    assert.deepEqual(needed.filter((file) => !existsSync(join(project, "small", file))), []);
  });

  await test("an update with --prune replaces and removes only unchanged files of the earlier copy", () => {
    const hash = createHash("sha256").update("old").digest("hex");
    const earlier = { "logarium.js": "old", "assets/old.js": "old", "edited.css": "mine", "../outside.txt": "old" };
    for (const [file, content] of Object.entries(earlier)) write(`public/kafka/${file}`, content);
    write("public/kafka/.logarium-files.json", JSON.stringify(Object.fromEntries(Object.keys(earlier).map((file) => [file, hash]))));
    assert.match(logarium("copy", "public/kafka", "--prune").stdout, /^Removed 1 file from earlier copies:\n {2}public\/kafka\/assets\/old\.js\n/);
    assert.equal(read("public/kafka/logarium.js"), read("node_modules/logarium/dist/logarium.js"));
    assert.ok(!existsSync(join(project, "public/kafka/assets/old.js")));
    assert.deepEqual(["kafka/edited.css", "kafka/notes.txt", "outside.txt"].map((file) => read(`public/${file}`)), ["mine", "mine", "old"]);
  });

  await test("--prune keeps the assets of the previous build, and of no older one", () => {
    const hash = createHash("sha256").update("old").digest("hex");
    const earlier = ["assets/previous/main.wasm", "assets/previous/styles/a.css", "assets/older/styles/a.css"];
    for (const file of earlier) write(`updated/${file}`, "old");
    write("updated/.logarium-files.json", JSON.stringify(Object.fromEntries(earlier.map((file) => [file, hash]))));
    const [current] = readdirSync(join(project, "node_modules/logarium/dist/assets"));
    // Copying the same build again is no update.
    for (let run = 0; run < 2; run += 1) {
      assert.equal(logarium("copy", "updated", "--prune").status, 0);
      assert.deepEqual(readdirSync(join(project, "updated/assets")).sort(), [current, "previous"].sort());
      assert.equal(read("updated/assets/previous/styles/a.css"), "old");
    }
    const listed = Object.keys(JSON.parse(read("updated/.logarium-files.json")));
    assert.deepEqual(listed.slice(-2), earlier.slice(0, 2));
  });

  const manifest = (folder) => JSON.parse(read(`${folder}/.logarium-files.json`));
  const script = '<script type="module" src="logarium/logarium.js"></script>';
  write("weeks/1.html", `${script}<logarium-widget lesson="hot-keys"></logarium-widget>`);
  write("weeks/2.html", `${script}<logarium-widget view="keys"></logarium-widget>`);

  await test("a second copy keeps and remembers the files of the first, until --prune lists and removes them", () => {
    const copyFor = (page, ...flags) => logarium("copy", "weeks/logarium", "--for", `weeks/${page}`, ...flags).stdout;
    const isThere = (file) => existsSync(join(project, "weeks/logarium", file));
    copyFor("1.html");
    const first = manifest("weeks/logarium");
    assert.match(copyFor("2.html"), /^Kept \d+ files .*--prune/);
    assert.deepEqual(manifest("weeks/logarium"), first);
    assert.ok(Object.keys(first).every(isThere));

    const listed = copyFor("2.html", "--prune").match(/(?<=^ {2}weeks\/logarium\/).*/gm);
    assert.deepEqual(listed.sort(), Object.keys(first).filter((file) => !isThere(file)).sort());
    assert.ok(listed.includes("lessons/index.json"));
  });

  await test("a copy for one page leaves a larger copy as it is", () => {
    const before = manifest("small");
    assert.equal(logarium("copy", "small", "--for", "weeks/2.html").status, 0);
    assert.deepEqual(manifest("small"), before);
    assert.equal(read("small/index.html"), read("node_modules/logarium/dist/index.html"));
  });

  await test("after an upgrade, a copy for one page also serves the pages of the earlier version", () => {
    const earlier = ["logarium.js", "assets/previous/simulator.wasm", "glossary.toml"];
    const hash = createHash("sha256").update("old").digest("hex");
    for (const file of earlier) write(`upgraded/${file}`, "old");
    write("upgraded/.logarium-files.json", JSON.stringify(Object.fromEntries(earlier.map((file) => [file, hash]))));
    assert.match(logarium("copy", "upgraded", "--for", "weeks/2.html").stdout, /^Copying more than you asked for/);
    assert.deepEqual(manifest("upgraded"), { ...manifest("small"), "assets/previous/simulator.wasm": hash });
  });

  await test("a file that the user made or changed stops the copy before anything is written", () => {
    for (const folder of ["own-site", "public/kafka"]) {
      write(`${folder}/index.html`, "my page");
      const { status, stderr } = logarium("copy", folder);
      assert.match(stderr, new RegExp(`Nothing was copied.*\n  ${folder}/index.html\n`));
      assert.deepEqual([status, read(`${folder}/index.html`)], [1, "my page"]);
    }
    assert.deepEqual(readdirSync(join(project, "own-site")), ["index.html"]);
  });

  await test("a file is not a folder", () => {
    const { status, stderr } = logarium("copy", "package.json");
    assert.deepEqual([status, stderr], [1, "logarium: Cannot copy to package.json: not a directory.\n"]);
  });
}
