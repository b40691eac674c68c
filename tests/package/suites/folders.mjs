// Folders, globs and standard input, and the exit codes of `failures` for a repository.
import assert from "node:assert/strict";
import { symlinkSync } from "node:fs";
import { join } from "node:path";

export const name = "folders";

export async function run({ machine, project, bin, lesson, logarium, write, test }) {
  const piped = (input, ...args) => machine.run(project, [bin, ...args], { input });
  const search = (...args) => logarium("failures", "shop", "--runs", "4", "--workers", "1", "--json", ...args);
  write("shop/.gitignore", "local.properties\n");
  write("shop/local.properties", "acks=0\nclient.id=PLACEHOLDER\n");
  write("shop/README.md", "Try Kafka with acks=0.\n");
  write("shop/server.properties", "default.replication.factor=3\nmin.insync.replicas=2\n");
  write("shop/application.properties", "spring.kafka.producer.acks=all\n");
  symlinkSync("..", join(project, "shop/up"));
  symlinkSync("loop", join(project, "shop/loop"));

  await test("a repository is read without its docs and ignored files", () => {
    const { status, stdout } = search("--fail-on", "lost");
    const read = JSON.parse(stdout).files.filter((file) => file.status === "read").map((file) => file.name);
    assert.deepEqual([status, read], [0, ["shop/application.properties", "shop/server.properties"]]);
    assert.doesNotMatch(stdout, /PLACEHOLDER/);
  });

  await test("an unread file that configures Kafka gives exit code 3", () => {
    const script = "==> topics.sh <==\nkafka-topics.sh --create --topic carts\n";
    const { status, stdout, stderr } = piped(script, "failures", "shop/{app,ser}*", "-", "--runs", "4", "--fail-on", "lost");
    assert.match(stdout, /Not judged: lost.*to answer in logarium\.toml.*topics\.sh/s);
    assert.match(stderr, /Could not judge 1 kind that --fail-on lists: lost/);
    assert.equal(status, 3);
  });

  await test("--profile and --set change the setup", () => {
    write("shop/application-fast.properties", "spring.kafka.producer.acks=1\n");
    const { setup } = JSON.parse(search("--profile", "fast", "--set", "min.insync.replicas=1").stdout);
    const [acks, minimum] = ["acks", "min.insync.replicas"].map((config) => setup.find((row) => row.name === config));
    assert.deepEqual([acks.value, acks.file, minimum.value, minimum.origin], ["1", "shop/application-fast.properties", "1", "set"]);
    assert.equal(search("--set", "acks").status, 2);
  });

  await test("--runs is refused above the limit of the search", () => {
    const { status, stderr } = logarium("failures", "shop", "--runs", "100001");
    assert.match(stderr, /--runs takes a whole number from 1 to 100000, but got "100001"/);
    assert.equal(status, 2);
  });

  await test("a glob finds linked files once, and nothing hidden", () => {
    for (const file of ["a/one", "a/b/two", "a/.three", "a/node_modules/x/four", "week (1)/five"]) write(`globs/${file}.logarium`, "keys a\n");
    write("globs/a/notes.txt", "Not a figure\n");
    symlinkSync("..", join(project, "globs/a/b/up"));
    symlinkSync("../week (1)", join(project, "globs/a/week"));
    symlinkSync("../../week (1)/five.logarium", join(project, "globs/a/b/linked.logarium"));
    const cases = [
      ["globs/a/**/*.logarium", ["a/b/linked", "a/b/two", "a/one"]],
      ["globs/a/b/[!l]*.logarium", ["a/b/two"]],
      ["globs/a/w*", ["a/week/five"]],
      ["globs/a/w*/*.logarium", ["a/week/five"]],
      ["globs/week (1)/*", ["week (1)/five"]],
      ["globs/a/node_modules/*/", ["a/node_modules/x/four"]],
      ["globs/a/**", ["a/b/linked", "a/b/two", "a/one", "a/week/five"]],
    ];
    for (const [pattern, files] of cases) {
      const checked = [...logarium("check", pattern).stdout.matchAll(/^globs\/(.*)\.logarium: ok/gm)].map(([, file]) => file);
      assert.deepEqual(checked, files, pattern);
    }
    assert.ok(logarium("check", join(project, "globs/a/o*")).stdout.startsWith(join(project, "globs/a/one")));
  });

  await test("check takes them too", () => {
    write("term/week/one.toml", lesson);
    write("term/site.toml", 'theme = "plain"\n');
    const { status, stdout } = piped(lesson, "check", "term", "term/**/o?e.toml", "-");
    assert.match(stdout, /^term\/week\/one\.toml: ok.*\nstdin: ok.*\n$/);
    assert.equal(status, 0);
    assert.match(logarium("check", "term/*.md").stderr, /No file matches term\/\*\.md/);
  });
}
