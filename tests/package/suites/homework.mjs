// `logarium bundle article.md` writes an offline page, and with --scorm a package that scorm-again grades.
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

import { strFromU8, unzipSync } from "fflate";

import { serveHosts } from "../../browser/server.mjs";

export const name = "homework";

const RUNTIME = createRequire(import.meta.url).resolve("scorm-again/scorm12");
const fence = (text) => `\`\`\`logarium\n${text}\n\`\`\`\n`;
const ARTICLE = `# Reading & writing

![A log](<pictures/a log.svg>) <!-- hunter2 -->

<logarium-widget practice="A8" />

<div style="height: 3000px"></div>

${fence(`sequence # hunter2
producer p idempotence=off | on
p drop-response; send payments alice
goal "Charge #1 only once."
expect duplicated=0`)}
<logarium-widget src="quiz.toml"></logarium-widget>
`;

const scoreIs = (frame, text) => frame.getByRole("region", { name: "Score" }).getByText(text, { exact: true }).waitFor();
const stored = (page) => page.evaluate(() => JSON.parse(JSON.stringify(globalThis.API.cmi)));

export async function run({ browser, project, logarium, write, read, test }) {
  const bundle = (...args) => {
    const { status, stderr } = logarium("bundle", ...args);
    assert.equal(status, 0, stderr);
  };
  write("homework/pictures/a log.svg", '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="20"/>');
  write("homework/quiz.toml", readFileSync(new URL("../../../static/examples/my-lesson.toml", import.meta.url)));
  // As Windows PowerShell saves it.
  write("homework/reading.md", Buffer.from(`\uFEFF${ARTICLE.replaceAll("\n", "\r\n")}`, "utf16le"));

  await test("an article plays from a file without a request, with its image and a shipped lesson", async () => {
    write("homework/plain.md", '---\ntitle: "Week 1"\n---\n<img alt="A log" src="pictures/a%20log.svg">\n\n<logarium-widget lesson="share-the-work" lesson-act="scale"></logarium-widget>\n\n<logarium-widget lesson="keys-incident"></logarium-widget>\n');
    bundle("homework/plain.md");
    const [page, unexpected, address] = [await browser.newPage(), [], pathToFileURL(join(project, "homework/plain.html")).href];
    page.on("request", (request) => /^(data|blob):/.test(request.url()) || request.url() === address || unexpected.push(request.url()));
    page.on("console", (message) => unexpected.push(message.text()));
    page.on("pageerror", (error) => unexpected.push(error.message));
    await page.goto(address);
    await scoreIs(page, /^0 of (\d) right, \1 to go$/);
    assert.deepEqual([await page.title(), await page.getByAltText("A log").evaluate((image) => image.naturalWidth), unexpected], ["Week 1", 40, []]);
    assert.match(await page.getByRole("contentinfo").textContent(), /trademark of the Apache Software Foundation/);
    assert.doesNotMatch(await page.getByRole("main").textContent(), /title:/, "the front matter is not shown");
    await page.close();
  });

  await test("what cannot be bundled is named with its line, and nothing is written", () => {
    const cases = [
      ['![](gone.png)\n![](https://course.example/a.png)\n<logarium-widget lesson="nope"></logarium-widget>', /bad\.md:1: Cannot read gone\.png.*bad\.md:2: An offline page cannot load.*bad\.md:3: .*no built-in lesson "nope"/s],
      [fence("topic\ntopic orders partitons=3"), /^bad\.md:3:/],
    ];
    for (const [text, message] of cases) {
      write("bad.md", text);
      const { status, stderr } = logarium("bundle", "bad.md");
      assert.match(stderr, message);
      assert.deepEqual([status, existsSync(join(project, "bad.html"))], [1, false]);
    }
    write("bad.html", "Mine");
    assert.match(logarium("bundle", "bad.md").stderr, /exists and is not a bundle/);
    assert.equal(read("bad.html"), "Mine");
  });

  await test("a package reports from nested frames, resumes in a popup, and says when saving fails", async () => {
    bundle("homework/reading.md", "--scorm");
    const html = strFromU8(unzipSync(readFileSync(join(project, "homework/reading.zip")))["index.html"]);
    assert.doesNotMatch(/<main>.*?<\/main>/s.exec(html)[0], /hunter2/);
    const [server, context] = [await serveHosts(), await browser.newContext({ reducedMotion: "reduce" })];
    try {
      const [page, address] = [await context.newPage(), server.show(html)];
      const framed = (source) => `<iframe width="900" height="700" src="${source}"></iframe>`;
      await page.goto(server.show("<!doctype html><title>Platform</title>"));
      await page.addScriptTag({ path: RUNTIME });
      const cmi = await firstVisit(page, framed(server.show(framed(address))));
      await secondVisit(page, address, cmi);
    } finally {
      await Promise.all([context.close(), server.close()]);
    }
  });
}

function startPlatform(page, cmi) {
  return page.evaluate((cmi) => (globalThis.API = new globalThis.Scorm12API({ logLevel: 5 })).loadFromJSON({ cmi }), cmi);
}

async function firstVisit(page, frames) {
  await startPlatform(page, {});
  await page.evaluate((frames) => (document.body.innerHTML = frames), frames);
  const frame = page.frameLocator("iframe").frameLocator("iframe");
  await scoreIs(frame, "0 of 3 right, 3 to go");
  await frame.getByText("Your first answer counts.").waitFor();
  await frame.locator("[practice]").getByLabel("Partitions", { exact: true }).fill("6");
  await page.keyboard.press("Enter");
  await scoreIs(frame, "1 of 3 right, 2 to go");
  await frame.locator("[figure]").getByRole("button", { name: "Show me" }).click();
  await scoreIs(frame, "1 of 3 right, 1 to go");
  await page.evaluate(() => document.body.replaceChildren());
  await page.waitForFunction(() => globalThis.API.isTerminated());
  const cmi = await stored(page);
  assert.deepEqual([cmi.core.lesson_status, cmi.core.exit, cmi.core.score], ["incomplete", "suspend", { raw: "33.33", min: "0", max: "100" }]);
  return cmi;
}

async function secondVisit(page, address, cmi) {
  await startPlatform(page, cmi);
  const [popup] = await Promise.all([page.waitForEvent("popup"), page.evaluate((address) => void open(address), address)]);
  await scoreIs(popup, "1 of 3 right, 1 to go");
  assert.ok(await popup.evaluate(() => scrollY > 3000));
  await popup.getByText("Earlier you got 0 of 1 right here.").waitFor();

  const commitGives = (result) => page.evaluate((result) => void (globalThis.API.LMSCommit = () => result), result);
  await commitGives("false");
  await popup.evaluate(() => addEventListener("logarium-complete", ({ detail }) => (globalThis.completed = detail)));
  const quiz = popup.locator("[lesson-text]");
  for (const name of ["Make a prediction", "They stay where they are", "Check my answer"]) await quiz.getByRole("button", { name }).click();
  await scoreIs(popup, "2 of 3 right");
  await popup.waitForFunction(() => globalThis.completed?.score === 1 && globalThis.completed.max === 1);
  await popup.getByText("Your progress could not be saved.").waitFor();
  await commitGives("true");
  await popup.getByRole("button", { name: "Save again" }).click();
  await popup.getByText("Your progress could not be saved.").waitFor({ state: "hidden" });
  const { core, interactions } = await stored(page);
  const reported = Object.values(interactions).map(({ id, type, student_response, result }) => [id.slice(0, -6), type, student_response, result]);
  assert.deepEqual(reported, [["widget1-point1", "performance", "", "correct"], ["widget2-point1", "performance", "", "wrong"], ["widget3-point1", "choice", "b", "correct"]]);
  assert.deepEqual([core.lesson_status, core.score.raw], ["completed", "66.67"]);
}
