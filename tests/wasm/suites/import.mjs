// `importScenario` on the files of tests/data/imports. What each paste builds is tested natively, in the import crate.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { pathToFileURL } from "node:url";

export const name = "import";

const FOLDER = new URL("../../data/imports/", import.meta.url);

/** @param {string} file */
const bytes = (file) => readFileSync(new URL(file, FOLDER));

/** @param {{ dist: string, test: (name: string, body: () => void) => Promise<void> }} t */
export async function run(t) {
  /** @type {typeof import("../../../web/logarium.js")} */
  const { default: init, importScenario, LogariumError, Simulation } = await import(pathToFileURL(`${t.dist}/logarium.js`).href);
  await init();

  /** @param {string} file */
  function running(file) {
    const simulation = new Simulation(importScenario(bytes(file)).scenario);
    simulation.advance(2000);
    return simulation;
  }

  await t.test("every file gives a scenario that runs, without secrets, however it is saved", () => {
    for (const file of readdirSync(FOLDER)) {
      const imported = importScenario(bytes(file));
      assert.doesNotMatch(JSON.stringify(imported), /PLACEHOLDER/, file);
      const text = bytes(file).toString();
      assert.equal(/secret/i.test(imported.notes.join()), text.includes("PLACEHOLDER"), file);
      const utf16 = Buffer.from(`\ufeff${text.replaceAll("\n", "\r\n")}`, "utf16le");
      for (const input of [text, utf16]) assert.deepEqual(importScenario(input).scenario, imported.scenario, file);
      running(file).free();
    }
  });

  await t.test("scenario files are read as people write them", () => {
    assert.deepEqual(running("number-in-configs.toml").snapshot().producers[0].configs, { "enable.idempotence": "true", "linger.ms": "5" });
    assert.equal(running("decimal-duration.toml").traceHash(), running("comments.json").traceHash());
  });

  await t.test("skipped lines are among the notes", () => {
    assert.match(importScenario("acks=1\nlinger.ms=\\\n5\nlingre.ms=5").notes.join("\n"), /line 4: lingre\.ms/);
  });

  await t.test("input that cannot be read names the cause", () => {
    /** @type {[any, string, RegExp][]} */
    const cases = [
      ["", "import.empty", /empty/],
      ["Dear team,", "import.unreadable", /Line 1/],
      [Uint8Array.of(80, 75, 3, 4, 0, 0), "file.not_text", /binary/],
      [Buffer.from("acks=1\n# Zürich", "latin1"), "file.not_text", /Line 2 is not valid UTF-8/],
      [Buffer.from("acks=1", "utf16le"), "file.not_text", /without a byte order mark/],
      [new Uint8Array(5 << 20), "file.too_large", /limit/],
      ['name = "x"\n[[topic]]\nname = "t"\nreplication_factor = 2', "scenario.topic_refused", /line 2/],
      [null, "input.invalid", /string or a Uint8Array/],
    ];
    for (const [input, code, message] of cases) {
      assert.throws(() => importScenario(input), LogariumError);
      assert.throws(() => importScenario(input), { code, message });
    }
  });
}
