// The front matter of articles.
import assert from "node:assert/strict";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

export const name = "front matter";

const BODY = "# Heading\n\n```logarium\nkeys a\n```\n";

export async function run({ project, logarium, write, read, test }) {
  const { readArticle } = await import(pathToFileURL(join(project, "node_modules/logarium/cli/article.js")));
  const parse = (start) => readArticle("a.md", Buffer.from(`${start}\n${BODY}`));

  await test("it is read as YAML or TOML, and hidden", async () => {
    const cases = [
      ["---\ntitle: 'Kafka''s groups'\nlang: de # German\n---", "Kafka's groups", "de"],
      ["---\n# a comment\ntitle: Week 3\n---", "Week 3"],
      ['---\n\n"title": "\\"Caf\\u00e9\\""\n...', '"Café"'],
      ["---\ntitle: >\n  Two\n  lines\n---", "Two lines"],
      ["---\ntitle: 1.10\nlang: no\ndate: !expr Sys.Date()\n---", "1.10", "no"],
      ["---\nauthor:\n  title: Dr\ntitle: ~\n---"],
      ["---\n---"],
      ['+++\n# a comment\ntitle = "Caf\\u00e9" # short\n[extra]\nlang = "de"\n+++', "Café"],
    ];
    for (const [start, title, lang] of cases) {
      const { frontMatter, html } = await parse(start);
      assert.deepEqual([frontMatter.title, frontMatter.lang, frontMatter.problems], [title, lang, []], start);
      assert.match(html(), /^<h1>Heading/, start);
    }
  });

  await test("text between two rules stays text", async () => {
    for (const start of ["---\nWelcome\n\n---", "---\n\n# Slide\n\nNote: *this*\n\n```logarium\nkeys a\n```\n\n---"]) {
      const { frontMatter, html } = await parse(start);
      assert.deepEqual(frontMatter.problems, []);
      assert.match(html(), /Welcome|Slide/);
    }
  });

  await test("a bundle gets its title and language", () => {
    write("matter.md", `---\ntitle: 'Kafka''s groups'\nlang: de # German\n---\n${BODY}`);
    assert.equal(logarium("bundle", "matter.md").status, 0);
    assert.match(read("matter.html").slice(0, 2000), /<html lang="de".*<title>Kafka(&#39;|')s groups</s);
  });

  await test("a mistake is reported with its line", () => {
    const cases = [
      ["---\nlang: de\ntitle: Week 3: Groups\n---", /^invalid\.md:3: The front matter is not valid YAML: .*\n {2}hint: .*quotes/],
      ["---\ntitle:Week\n---", /^invalid\.md:2: .*name: value/],
      ["---\ntitle: *missing\n---", /^invalid\.md:2: .*missing/],
      ["+++\n\ntitle = Week\n+++", /^invalid\.md:3: The front matter is not valid TOML/],
    ];
    for (const [index, [start, message]] of cases.entries()) {
      write("invalid.md", `${start}\n${BODY}`);
      const { status, stderr } = logarium(index === 0 ? "bundle" : "check", "invalid.md");
      assert.match(stderr, message);
      assert.equal(status, 1);
    }
  });
}
