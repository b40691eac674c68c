// What readers get from Share: no comments, no answers in an address, nothing broken, and a frame that works.
import { readFile } from "node:fs/promises";

import { expect, test } from "../fixtures.mjs";
import { closeShare, copyFrom, offer, openShare, saveFrom, share, snippet, unpackedWidget } from "../share_dialog.mjs";
import { published } from "../snippets.mjs";

const NOTED = `# Bobby failed this last year
topic # Bobby
p send orders alice
ask Does #1 move? # Bobby
right "It stays" # Bobby
wrong "It moves"
caption One key # Bobby`;
const EXERCISE = `group
topic orders partitions=2
group A,B
step Two members
ask "C joins. How many are idle?" idle=0 | 1
C join
ask "Why is that?"
right "A partition has one owner in a group"
wrong "The group is full" "${"A group can have many more members than its topics have partitions. ".repeat(3)}"
goal "Give every member a partition, without removing a member from the group."
hint "Count the partitions."
orders grow 3
expect idle=0`;
const STEPS_MAX = 30;

test.use({ viewport: { width: 1366, height: 768 }, reducedMotion: "reduce", permissions: ["clipboard-read", "clipboard-write"] });

async function shareText(page, text, place, route = "embed") {
  await page.goto(`#/${route}?figure=${encodeURIComponent(text)}&v=2`);
  await openShare(page, place);
}

/** How many pixels of the frame's page and of its exercise can be reached only by scrolling. */
const overflow = (frame) => frame.locator("html, .exercise").evaluateAll((boxes) => boxes.map((box) => box.scrollHeight - box.clientHeight));

test("no copy has a comment, and no address shows an answer", async ({ page, context }) => {
  test.slow();
  await shareText(page, NOTED, "person");
  const [forReaders, toEdit] = [await copyFrom(page, "Link for readers"), await copyFrom(page, "Link to edit")];
  const [iframe, jupyter] = [await snippet(page, "Iframe"), await snippet(page, "Jupyter")];
  await openShare(page, "wiki");
  const address = await copyFrom(page, "Address to embed");
  for (const text of [page.url(), forReaders, toEdit, iframe, jupyter, address]) expect(text).not.toMatch(/Bobby|stays/);

  const copies = [forReaders, iframe, jupyter, address].map(unpackedWidget);
  for (const form of ["Markdown", "HTML", "React"]) copies.push(await snippet(page, form));
  copies.push(String(await saveFrom(page, "person", "Save as web page")), String(await saveFrom(page, "slides", "SVG")));
  expect(copies.map((copy) => [copy.includes("Bobby"), copy.includes("Does #1 move?")])).toEqual(copies.map(() => [false, true]));

  // The author's own link keeps the comments, and a reader's way into the playground does not.
  await page.goto(published(address, page));
  await page.getByRole("button", { name: "It stays" }).click();
  await page.locator(".export summary").click();
  const [playground] = await Promise.all([context.waitForEvent("page"), page.getByRole("button", { name: "Open in playground" }).click()]);
  expect(playground.url()).not.toContain("stays");
  await expect(playground.getByLabel("Figure text")).toHaveValue(/^topic\np send orders alice\nask Does #1 move\?\n/);
  await playground.close();
  await page.goto(toEdit);
  await expect(page.getByLabel("Figure text")).toHaveValue(NOTED);
});

test("a frame's address takes plain parameters too, and says when it was cut off", async ({ page }) => {
  await shareText(page, "keys alice,bob", "wiki");
  const address = published(await copyFrom(page, "Address to embed"), page);
  await page.goto(`${address}&theme=dark`);
  await expect(page.locator("logarium-widget[theme=dark] .picture-svg")).toContainText("alice");
  await page.goto(address.slice(0, -30));
  await expect(page.getByRole("alert")).toHaveText(/incomplete/);
});

for (const width of [375, 640]) {
  test(`the copied iframe fits every step, remembers answers and saves pictures (${width} px)`, async ({ page: author, stage, host }) => {
    test.slow();
    await shareText(author, EXERCISE, "platform");
    const iframe = published(await copyFrom(author, "Iframe"), author);
    const { page } = await stage.blank({ viewport: { width, height: 900 }, hasTouch: width === 375, isMobile: width === 375 });
    await page.goto(host(`<!doctype html><meta name="viewport" content="width=device-width"><body style="margin: 0">${iframe}`));
    const frame = page.frameLocator("iframe");
    const button = (name) => frame.getByRole("button", { name, exact: true });
    const rests = () => expect(frame.locator(".exercise")).not.toHaveAttribute("data-state", "running");
    for (const name of ["Next", "1", "Next", "The group is full", "Next", "Hint", "Show me"]) {
      await button(name).click();
      await rests();
      expect(await overflow(frame), `after ${name}`).toEqual([0, 0]);
    }

    await page.reload();
    await expect(frame.locator(".exercise-score")).toHaveText("1 of 3 right");
    await frame.locator(".export summary").click();
    const [download] = await Promise.all([page.waitForEvent("download"), button("Save as PNG").click()]);
    expect((await readFile(await download.path())).toString("latin1", 1, 4)).toBe("PNG");
  });
}

test("the copied iframe fits every step of a lesson on a phone", async ({ page, host }) => {
  test.slow();
  await page.goto("#/embed?lesson=eager-rebalance");
  await openShare(page, "platform");
  const iframe = published(await copyFrom(page, "Iframe"), page);
  await page.setViewportSize({ width: 375, height: 900 });
  await page.goto(host(`<!doctype html><body style="margin: 0">${iframe}`));
  const frame = page.frameLocator("iframe");
  const widget = frame.locator("logarium-widget");
  await widget.evaluate((element) => element.ready.then(() => element.addEventListener("logarium-complete", () => (element.isComplete = true))));
  for (let turn = 0; turn < STEPS_MAX && !(await widget.evaluate((element) => element.isComplete)); turn += 1) {
    await expect(frame.locator(".step-buttons")).toBeInViewport({ ratio: 1 });
    expect(await overflow(frame)).toEqual([0]);
    await widget.evaluate((element) => element.next());
  }
});

test("a frame without an origin saves pictures if it may download", async ({ page, host, baseURL }) => {
  await page.goto(host(`<iframe sandbox="allow-scripts allow-downloads" width="640" height="500" src="${baseURL}frame.html?figure=keys+alice"></iframe>`));
  const frame = page.frameLocator("iframe");
  await frame.locator(".export summary").click();
  const [download] = await Promise.all([page.waitForEvent("download"), frame.getByRole("button", { name: "Save as SVG" }).click()]);
  expect(await readFile(await download.path(), "utf8")).toMatch(/alice[^]*@font-face/);
});

test("embed.html shows the file that src names", async ({ page }) => {
  await page.goto("embed.html?src=examples/my-lesson.toml");
  await expect(page.locator("logarium-widget .picture-svg")).toBeVisible();
  await expect(page.locator(".widget-message")).toHaveCount(0);
});

const BROKEN = [
  ["a question whose choices lack the answer", "embed", '# Note\ngroup\ntopic t partitions=1\ngroup A\nask "Idle?" idle=5 | 6\nB join', /Line 5/],
  ["a question without a right choice", "embed", 'topic\np send t a\nask "Why?"\nwrong "No"\nwrong "Never"', /Line 3.*no right choice/],
  ["a script with an error in the playground", "play", "topic\ntopic t partitons=3", /Line 2.*partitions/],
];
for (const [name, route, text, error] of BROKEN) {
  test(`readers are not offered ${name}`, async ({ page, axe, log }) => {
    await shareText(page, text, "person", route);
    for (const place of ["person", "platform", "page", "wiki"]) {
      await openShare(page, place);
      await expect(share(page).locator(".share-offers").getByRole("alert")).toHaveText(error);
      await expect(share(page).locator(".share-offer h3")).toHaveText(["Link to edit"]);
    }
    await axe();
    log.take();
  });
}

test("readers are not offered a lesson that does not exist", async ({ page, log }) => {
  await page.goto("#/embed?lesson=none-such");
  await expect(share(page).locator(".share-offers").getByRole("alert")).toContainText("none-such");
  await expect(share(page).locator(".share-offer")).toHaveCount(0);
  log.take();
});

test("Share remembers its language, which a saved page's own words follow", async ({ page }) => {
  test.slow();
  await shareText(page, "keys alice,bob", "person");
  await share(page).getByRole("combobox", { name: "Language" }).selectOption("de");
  await closeShare(page);
  const saved = String(await saveFrom(page, "person", "Save as web page"));
  await expect(share(page).getByRole("combobox", { name: "Language" })).toHaveValue("de");
  expect(/<h1.*?>(.*?)</.exec(saved)[1]).toBe("Kafka-Abbildung");
  expect(/<footer id="logarium-footer".*?<\/footer>/.exec(saved)[0]).toMatch(/lang="de">Erstellt mit Logarium\. Apache Kafka ist/);
});

test("a package is called graded homework only if something is graded", async ({ page }) => {
  for (const [text, description] of [["keys alice,bob", /reports completion/], [NOTED, /graded homework/]]) {
    await shareText(page, text, "platform");
    await expect(offer(page, "A package that needs no hosting")).toContainText(description);
    await closeShare(page);
  }
});
