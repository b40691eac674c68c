// `search()`. How well it ranks is tested natively, in the search crate.
import assert from "node:assert/strict";
import { pathToFileURL } from "node:url";

export const name = "search";

/** @param {{ dist: string, test: (name: string, body: () => void) => Promise<void> }} t */
export async function run(t) {
  /** @type {typeof import("../../../web/logarium.js")} */
  const { default: init, lessons, search } = await import(pathToFileURL(`${t.dist}/logarium.js`).href);
  await init();

  await t.test("a pasted log line leads to a step", () => {
    const [first] = search("[Producer clientId=pay-7] org.apache.kafka.common.errors.ProducerFencedException: There is a newer producer");
    assert.equal(first.lesson, "zombie-fencing");
    assert.ok(first.step && first.title);
  });

  await t.test("a symptom leads to different lessons of the course", () => {
    const found = search("duplicate messages after every rebalance").slice(0, 3).map(({ lesson }) => lesson);
    assert.ok(found.includes("revoked-or-lost"), `${found}`);
    assert.equal(lessons().filter(({ slug }) => found.includes(slug)).length, 3);
  });

  await t.test("a glossary entry has no lesson", () => {
    const term = search("tombstone").find(({ title }) => title === "Tombstone");
    assert.deepEqual(Object.keys(term ?? {}).sort(), ["detail", "title"]);
  });

  await t.test("any string is a query, and nothing else is", () => {
    for (const query of ["", "qqq", "\ud800", "7 ".repeat(1e6)]) assert.deepEqual(search(query), []);
    for (const query of [undefined, null, 7, ["lag"]]) {
      assert.throws(() => search(/** @type {any} */ (query)), { code: "query.invalid", path: "query" });
    }
  });
}
