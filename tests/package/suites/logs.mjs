// `logarium logs`.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";

export const name = "logs";

const INCIDENT = new URL("../../../crates/diagnostics/client_logs/tests/incidents/slow-java36-eager/", import.meta.url);

export async function run({ machine, project, bin, logarium, read, write, test }) {
  const log = (file) => readFileSync(new URL(file, INCIDENT));
  write("incident/one.txt", log("invoicing-1.log"));
  write("incident/old/two", gzipSync(log("invoicing-2.log")));

  await test("a folder gives the cause, its lines and the owners", () => {
    const { status, stdout } = logarium("logs", "incident");
    assert.match(stdout, /^Group invoicing: .*#\/learn\/.*incident\/old\/two:\d+: consumer poll timeout.*Last owners:/s);
    assert.equal(status, 0);
  });

  await test("a glob and standard input give JSON and a picture", () => {
    const args = ["logs", "incident/*.txt", "-", "--group", "invoicing", "--json", "-o", "incident.svg"];
    const [{ main, member }] = JSON.parse(machine.run(project, [bin, ...args], { input: log("broker.log") }).stdout).incidents;
    assert.deepEqual([main, member], ["poll-timeout", "invoicing-2"]);
    assert.match(read("incident.svg"), /<svg.*invoicing-2/s);
  });

  await test("a missing file and a file without Kafka lines fail with a message", () => {
    const [missing, other] = [logarium("logs", "missing.log"), logarium("logs", "package.json")];
    assert.match(missing.stderr, /Cannot read missing\.log/);
    assert.match(other.stdout, /Paste/);
    assert.deepEqual([missing.status, other.status], [1, 1]);
  });
}
