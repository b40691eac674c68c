// `failures --init`, `--exclude` and `logarium.toml`, for a repository whose only client cannot be read.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";

export const name = "answers";

const CODE = 'use rdkafka::producer::FutureProducer;\nlet out = config.set("acks", "all").create();\n';
const OPTIONS = ["--runs", "3", "--workers", "1", "--fail-on", "lost"];

export async function run({ machine, project, bin, logarium, write, test }) {
  const search = (...args) => logarium("failures", "depot", ...OPTIONS, ...args);
  const saved = () => readFileSync(join(project, "depot/logarium.toml"), "utf8");
  const answer = (about, value) => write("depot/logarium.toml", saved().replace(new RegExp(`(^about = "${about}".*?^value = )""`, "ms"), `$1"${value}"`));
  write("depot/src/out.rs", CODE);

  await test("--init asks, keeps answers and comments, and the answers hold from any working directory", () => {
    assert.equal(search().status, 3);
    assert.equal(search("--init").status, 0);
    answer("unread", "producer");
    const before = `# Asked the platform team.\n${saved()}`.replaceAll("\n", "\r\n");
    write("depot/logarium.toml", before);
    assert.match(search("--init").stdout, /Which library does the producer in depot\/src\/out\.rs:2 use\?/);
    assert.ok(saved().startsWith(before));
    answer("library", "librdkafka");
    answer("library.version", "2.8.0");
    answer("configs", "acks=all");
    write("depot/src/out.rs", `\n\n${CODE}`);
    const { status, stdout } = machine.run(join(project, "depot"), [bin, "failures", ".", ...OPTIONS]);
    assert.equal(status, 0, stdout);
  });

  await test("--exclude says what it leaves out, and which patterns match nothing", () => {
    write("depot/demo/producer.properties", "acks=0\n");
    const { status, stdout } = search("--exclude", "demo/**", "--exclude", "*.rb", "--verbose");
    assert.match(stdout, /^Excluded: depot\/demo\/\nNo path matches: \*\.rb\n/);
    assert.equal(status, 0);
  });

  await test("a stale answer is reported with its line and blocks a pass", () => {
    write("depot/src/out.rs", CODE.replace("all", "1"));
    const { status, stdout } = search("--exclude", "demo", "--json");
    const { line } = JSON.parse(stdout).questions[0].stale;
    assert.deepEqual([status, ...saved().split("\r\n").slice(line - 1, line + 1)], [3, "[[answer]]", 'file = "src/out.rs"']);
  });

  await test("--init needs a folder, and leaves a file with a mistake as it is", () => {
    assert.equal(logarium("failures", "depot/src/out.rs", "--init").status, 2);
    write("depot/logarium.toml", "exlude = []\n");
    assert.match(search("--init").stderr, /logarium\.toml:1: .*Did you mean "exclude"/);
    assert.equal(saved(), "exlude = []\n");
    const cyrillic = Buffer.from("# \xc8\xe2\xe0\xed\n", "latin1");
    write("depot/logarium.toml", cyrillic);
    assert.match(search("--init").stderr, /not valid UTF-8/);
    assert.deepEqual(readFileSync(join(project, "depot/logarium.toml")), cyrillic);
  });
}
