// `explainLogs` and `LogReader`, on the recorded incidents.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";

export const name = "logs";

const INCIDENTS = new URL("../../../crates/diagnostics/client_logs/tests/incidents/", import.meta.url);

const read = (path) => readFileSync(new URL(path, INCIDENTS), "utf8");

function logsOf(incident) {
  const files = readdirSync(new URL(incident, INCIDENTS)).filter((file) => file.endsWith(".log"));
  return files.map((file) => ({ name: file, text: read(`${incident}/${file}`) }));
}

export async function run({ dist, test }) {
  const { default: init, LogReader, explainLogs } = await import(pathToFileURL(`${dist}/logarium.js`).href);
  await init();

  await test("each incident has its true cause, member and owners", () => {
    for (const incident of readdirSync(INCIDENTS).filter((entry) => !entry.includes("."))) {
      const truth = JSON.parse(read(`${incident}/truth.json`));
      const [{ group, main, member, certain, owners }] = explainLogs(logsOf(incident)).incidents;
      assert.deepEqual([group, main, member, certain], [truth.group, truth.main, truth.member, true], incident);
      for (const [partition, owner] of Object.entries(owners)) assert.equal(owner, truth.owners[partition], incident);
    }
  });

  await test("a stream of gzip gives the same result, and a picture", () => {
    const files = logsOf("slow-java36-eager");
    const reader = new LogReader();
    assert.throws(() => reader.push("early"), { code: "logs.order" });
    for (const file of files) {
      const bytes = gzipSync(file.text);
      reader.beginFile(file.name);
      for (let start = 0; start < bytes.length; start += 500) reader.push(bytes.subarray(start, start + 500));
    }
    assert.deepEqual(reader.finish(), explainLogs(files));
    assert.match(reader.svg(), /<svg.*invoicing-2/s);
    assert.throws(() => reader.svg({ incident: 1 }), { code: "options.incident" });
    reader.free();
    assert.throws(() => reader.svg(), { code: "logs.freed" });
  });

  await test("a byte order mark chooses UTF-16, also inside gzip and in chunks of any size", () => {
    const files = logsOf("slow-java36-eager");
    const marked = (text) => Buffer.from(`\ufeff${text.replaceAll("\n", "\r\n")}`, "utf16le");
    for (const save of [marked, (text) => marked(text).swap16(), (text) => gzipSync(marked(text))]) {
      const reader = new LogReader();
      for (const file of files) {
        const bytes = save(file.text);
        reader.beginFile(file.name);
        reader.push(bytes.subarray(0, 1));
        for (let start = 1; start < bytes.length; start += 501) reader.push(bytes.subarray(start, start + 501));
      }
      assert.deepEqual(reader.finish(), explainLogs(files));
      reader.free();
    }
  });

  await test("a character stays whole where a long text is split", () => {
    const start = "\n[Consumer clientId=";
    for (const gap of [1, 2, 3, 4]) {
      const text = `${start.padStart(256 * 1024 - gap)}𝄞, groupId=g] consumer poll timeout has expired.`;
      assert.equal(explainLogs([{ name: "a", text }]).incidents[0].member, "𝄞");
    }
  });

  await test("other text gets a notice, and wrong or large input an error", () => {
    const { incidents, notices } = explainLogs([{ name: "a", text: "GET /health 200" }]);
    assert.deepEqual(incidents, []);
    assert.match(notices.join(), /Paste/);
    assert.throws(() => explainLogs("text"), { code: "input.invalid", path: "files" });
    assert.throws(() => explainLogs([{ name: "a" }]), { code: "input.invalid", path: "files[0]" });
    assert.throws(() => explainLogs(Array(1000).fill({ name: "a", text: "x".repeat(3e6) })), { code: "logs.too_large" });
  });
}
