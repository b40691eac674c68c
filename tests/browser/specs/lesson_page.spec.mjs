// What a user can do on the lesson page: predictions, settings, the drawer, addresses, links and progress.
import { expect, test } from "../fixtures.mjs";
import { LAPTOP, PHONE, advanceTo, layoutFlaws, nextButton, openLesson, pressNext, settled, speedUp, step } from "../lesson_page.mjs";
import { copyLink, saveFrom } from "../share_dialog.mjs";

test.use({ viewport: LAPTOP, contextOptions: { reducedMotion: "reduce" } });

const button = (page, name) => page.getByRole("button", { name, exact: true });
const caption = (page) => page.locator(".caption");
const settings = (page) => page.getByRole("region", { name: "Settings and tools" });

/** Sets a setting by its label, whichever control it has. */
async function choose(page, label, value) {
  const row = settings(page).locator(".setting", { hasText: label }).first();
  if (await row.locator("select").count()) return row.locator("select").selectOption(value);
  if (await row.getByRole("radio").count()) return row.locator(`input[value="${value}"]`).check();
  await row.getByRole("textbox").fill(value);
  return row.getByRole("textbox").press("Enter");
}

const ASKS_A_NUMBER = `title = "How many?"
scenario.topic = [{ name = "orders", partitions = 3 }]
prediction = [{ id = "count", question = "How many?", compute = { what = "value", path = "topic/orders/partitions", at = "1 s", most = 30 } }]
step = [{ caption = "A topic." }, { id = "names", ask = "count", caption = "Its partitions." }]`;

test.describe("predictions", () => {
  test("a question replaces the text, refuses a bad number and shows its result after the step", async ({ page, axe }) => {
    // The course asks only for choices, but a teacher's file can ask for a number.
    await page.goto("#/open");
    await page.locator("input[type=file]").setInputFiles({ name: "mine.toml", mimeType: "text/plain", buffer: Buffer.from(ASKS_A_NUMBER) });
    await expect(step(page)).toBeVisible();
    await speedUp(page);
    await advanceTo(page, "question");
    await expect(caption(page)).toHaveCount(0);
    await expect(nextButton(page)).toHaveText("Skip the question");
    const field = step(page).getByRole("textbox");
    await field.fill("many");
    await field.press("Enter");
    await expect(step(page).getByRole("alert")).toHaveText("Type a whole number from 0 to 30.");
    await expect(field).toHaveValue("many");
    await axe();
    await field.fill("29");
    await field.press("Enter");
    await expect(step(page).locator(".verdict summary")).toHaveText(/^You said 29\. The answer is \d+\.$/);
    await expect(nextButton(page)).toBeFocused();
    await expect(step(page)).toHaveAttribute("data-step", "names");
  });

  test("a choice survives going back, and is stored in the released format", { tag: ["@player", "@steps"] }, async ({ page }) => {
    await openLesson(page, "key-bytes");
    await speedUp(page);
    await advanceTo(page, "question");
    await button(page, "Possibly to another partition").click();
    await button(page, "Previous step").click();
    await advanceTo(page, "question");
    await expect(button(page, "Possibly to another partition")).toHaveAttribute("aria-pressed", "true");
    await button(page, "Check my answer").click();
    await expect(step(page).locator(".verdict")).toBeVisible();
    await settled(page);
    const stored = (name) => page.evaluate((name) => JSON.parse(localStorage.getItem(`logarium.${name}`)), name);
    const { steps, answers } = (await stored("progress")).lessons["key-bytes"];
    expect([steps.includes("as-string"), Object.values(answers)]).toEqual([true, [["Possibly to another partition"]]]);
    expect(Object.values((await stored("verdicts"))["key-bytes"])).toEqual([{ Ok: ["Possibly to another partition"] }]);

    await page.reload();
    await button(page, "More settings").click();
    await expect(settings(page)).toContainText(`${steps.length} of 12 steps done`);
    await expect(settings(page).locator(".verdict")).toHaveCount(1);
    await button(page, "Start the lesson again").click();
    await expect.poll(async () => [(await stored("progress")).lessons, await stored("verdicts")]).toEqual([{ "key-bytes": { answers: {}, steps: ["as-integer"] } }, {}]);
  });
});

test.describe("text and picture", () => {
  test("one-key-two-libraries never keeps a caption that the settings have made false", { tag: "@player" }, async ({ page }) => {
    await openLesson(page, "one-key-two-libraries?step=java");
    await button(page, "More settings").click();
    const original = await caption(page).innerText();
    expect(original).toContain("Java");
    await expect(settings(page).locator(".setting", { hasText: /^(Partitions|Client)/ }), "the picture has these").toHaveCount(0);
    for (const count of ["4", "5", "6"]) {
      await page.getByRole("button", { name: "Increase Partitions" }).click();
      await expect(page.locator(".picture-stepper output")).toContainText(count);
    }
    await page.locator(".figure").getByRole("button", { name: "librdkafka" }).click();
    await expect(page.locator(".picture-svg")).toContainText("P5");
    await expect(caption(page)).toContainText("librdkafka");
    await expect(caption(page)).not.toContainText(/\b(3|three) partitions/i);
    await button(page, "Reset the settings").click();
    await expect(caption(page)).toHaveText(original, { useInnerText: true });
    await expect(page.locator(".picture-svg")).not.toContainText("P5");
  });

  test("a setting that the step does not follow marks the text and offers a way back", async ({ page }) => {
    await openLesson(page, "one-key-two-libraries?step=librdkafka");
    const original = await caption(page).innerText();
    await button(page, "More settings").click();
    await choose(page, "Compare with", "sarama");
    await expect(step(page).locator(".step-detour")).toContainText("the lesson's run");
    await expect(caption(page)).toHaveText(original, { useInnerText: true });
    await page.locator(".step-reset").press("Enter");
    await expect(caption(page)).toHaveText(original, { useInnerText: true });
    await expect(nextButton(page)).toBeFocused();
    await expect(settings(page).getByLabel("Compare with")).toHaveValue("");
  });

  test("words have the color of what they name, and highlight it on hover and on focus", async ({ page }) => {
    await openLesson(page, "key-to-partition");
    const words = caption(page).locator("[data-show]").first();
    const color = (locator) => locator.evaluate((element) => getComputedStyle(element).color);
    expect(await color(words)).not.toBe(await color(caption(page)));
    const ring = page.locator('.picture-svg [data-id^="ring:"]');
    await words.hover();
    await expect(ring.first()).toBeAttached();
    await page.mouse.move(0, 0);
    await expect(ring).toHaveCount(0);
    await words.focus();
    await expect(ring.first()).toBeAttached();
  });

  test("two settings are visible, and a refused value stays in its field", async ({ page }) => {
    await openLesson(page, "order-per-key?act=customer");
    expect(await page.locator(".setting:visible").count()).toBeLessThanOrEqual(2);
    await button(page, "More settings").click();
    const field = settings(page).getByRole("textbox").first();
    await field.fill("user-1..99999999");
    await field.press("Enter");
    await expect(settings(page).getByRole("alert")).toBeVisible();
    await expect(field).toHaveValue("user-1..99999999");
    await field.press("Escape");
    await expect(button(page, "More settings")).toBeFocused();
  });

  test("a term is explained without leaving the lesson", { tag: "@shell" }, async ({ page }) => {
    await openLesson(page, "create-and-describe?step=format");
    await caption(page).getByRole("link", { name: "controller" }).click();
    await expect(page.getByRole("dialog", { name: /Glossary: controller/i })).toBeVisible();
    await page.keyboard.press("Escape");
    await expect(step(page)).toHaveAttribute("data-step", "format");
  });
});

test.describe("drawer", () => {
  test("every tab opens while the picture and the button stay on screen", { tag: "@panels" }, async ({ page }) => {
    await openLesson(page, "commit-in-two-phases");
    for (const name of ["Events", "Terminal", "Code", "Metrics", "Inspector", "Fine print"]) {
      await button(page, name).click();
      await expect(page.getByRole("group", { name: `${name} panel` })).toHaveText(/\w{4}/);
      await expect.poll(() => layoutFlaws(page), name).toEqual([]);
    }
    await expect(page.locator(".drawer-panel")).toContainText("not affiliated");
    await page.locator(".drawer-panel").press("Escape");
    await expect(page.locator(".drawer-panel")).toHaveCount(0);
    await expect(button(page, "Fine print")).toBeFocused();
  });

  test("a step opens the terminal, which also takes the user's commands", { tag: "@panels" }, async ({ page }) => {
    await openLesson(page, "create-and-describe?step=format");
    await nextButton(page).click();
    const printed = page.getByRole("log", { name: "What was printed" });
    await expect(printed).toContainText("Kafka Server started");
    await page.getByLabel("Command line").fill("kafka-topics.sh --bootstrap-server localhost:19092 --create --topic mine");
    await page.getByLabel("Command line").press("Enter");
    await expect(printed).toContainText("Created topic mine.");
    // Enter continues an open here-document, and the file is still there for the next command.
    await page.getByLabel("Command line").pressSequentially("cat > names <<EOF\nmine\nEOF\n");
    await page.getByLabel("Command line").fill("$ kafka-topics.sh --bootstrap-server b:1 --list | grep -f names | tr a-z A-Z");
    await page.getByLabel("Command line").press("Enter");
    await expect(printed).toContainText("MINE");
  });

  test("the sizing lesson has its steppers in the picture, and the capstone counts its checks", { tag: "@broker-views" }, async ({ page }) => {
    await openLesson(page, "size-a-topic?step=rates");
    await expect(page.getByRole("group", { name: "Partitions (recreates topic)", exact: true }).getByRole("button").first()).toBeInViewport();
    await openLesson(page, "settlement-capstone?guided=1");
    await expect(page.locator(".act-counter")).toHaveText(/^0 of \d+ checks passed$/);
    await speedUp(page);
    while ((await step(page).getAttribute("data-act")) === "crash") await pressNext(page);
    await expect(page.locator(".act-counter")).toHaveText(/^1 of \d+ checks passed$/);
  });

  test("the line beside the drawer quotes no event before partitions are explained", async ({ page }) => {
    await openLesson(page, "what-is-kafka?step=spread");
    await expect(page.locator(".drawer-latest")).toContainText("read orders-");
    await openLesson(page, "what-is-kafka?step=problem");
    await expect(caption(page)).toContainText("A Kafka server is called a broker");
    await expect(page.locator(".drawer-latest")).toBeEmpty();
  });

  test("the lesson's own views are tabs, the rest are in one list, and the latest event is beside the drawer", { tag: "@broker-views" }, async ({ page }) => {
    await openLesson(page, "min-isr?step=stuck-30");
    const tabs = page.getByRole("group", { name: "View" }).getByRole("button");
    await expect(tabs).toHaveText(["Replication"]);
    await expect(page.locator(".drawer-latest")).toHaveText(/^[\d.]+ m?s · \w/);
    const more = page.getByRole("combobox", { name: "More views" });
    await more.selectOption("storage");
    await expect(page.locator(".figure")).toHaveAttribute("data-view", "storage");
    await tabs.click();
    await expect(more).toHaveValue("");
  });

  test("a phone reaches the drawer, the settings and the views from its header", { tag: ["@panels", "@steps"] }, async ({ page, axe }) => {
    await page.setViewportSize(PHONE);
    await openLesson(page, "min-isr?step=stuck-30");
    await expect(page.locator(".picture-svg")).toBeInViewport({ ratio: 1 });
    await button(page, "Panels").click();
    await expect(page.getByRole("group", { name: "Events panel" })).toBeInViewport({ ratio: 1 });
    await expect.poll(() => layoutFlaws(page, { textMayScroll: true })).toEqual([]);
    await button(page, "Panels").click();
    await page.getByRole("combobox", { name: "View" }).selectOption("topic");
    await expect(page.locator(".picture-svg")).toContainText("orders");
    await button(page, "Settings").click();
    await expect(page.locator(".setting").first()).toBeInViewport();
    await axe();
    await page.locator(".setting :is(input, select)").first().press("Escape");
    await expect(button(page, "Settings")).toBeFocused();
    await expect(nextButton(page)).toBeInViewport();
  });
});

test.describe("addresses and links", () => {
  test("an address opens a place, and names a place that does not exist", { tag: "@shell" }, async ({ page }) => {
    await openLesson(page, "min-isr?act=killed&step=kill-three&view=topic");
    await expect(step(page)).toHaveAttribute("data-step", "kill-three");
    await expect(button(page, "Topic")).toHaveAttribute("aria-pressed", "true");
    for (const option of ["act", "step", "view"]) {
      await page.goto(`#/learn/min-isr?${option}=<b>${option}`);
      await expect(page.getByRole("alert")).toContainText(`no ${option} "<b>${option}"`);
    }
    await page.getByRole("link", { name: "Open it from the start" }).click();
    await expect(step(page)).toHaveAttribute("data-act", "floor");
  });

  test("a copied link and the crash card's link restore the step, the view and the time", { tag: "@engine" }, async ({ page, context }) => {
    await context.grantPermissions(["clipboard-read", "clipboard-write"]);
    await openLesson(page, "commit-in-two-phases?step=epoch-bump");
    const shown = async () => [await caption(page).innerText(), await page.locator(".readout").innerText()];
    await page.getByRole("combobox", { name: "More views" }).selectOption("topic");
    const [link, before] = [await copyLink(page), await shown()];
    await expect(page.locator("#app")).toHaveAttribute("data-link", new URL(link).hash);
    await page.goto("#/glossary");
    await page.goto(link);
    await expect(step(page)).toHaveAttribute("data-step", "epoch-bump");
    await expect(button(page, "Topic")).toHaveAttribute("aria-pressed", "true");
    await expect.poll(shown).toEqual(before);
  });

  test("the picture is saved as a file that stands alone", async ({ page }) => {
    await openLesson(page, "commit-in-two-phases?step=epoch-bump");
    const text = (await saveFrom(page, "slides", "Save as SVG")).toString();
    expect(text).toMatch(/^<svg[^]*PrepareCommit/);
    expect(text).not.toContain("var(--");
  });

  test("the end leads to deeper acts, the fine print, the playground and the next lesson", async ({ page }) => {
    await openLesson(page, "commit-in-two-phases");
    await advanceTo(page, "end");
    await expect(step(page).getByRole("link", { name: "Open in playground" })).toHaveAttribute("href", /^#\/play\?link=./);
    await button(page, "Read the fine print").click();
    await expect(page.getByRole("group", { name: "Fine print panel" })).toBeVisible();
    const act = await step(page).getAttribute("data-act");
    await step(page).getByRole("list").getByRole("button").first().press("Enter");
    await expect(step(page)).not.toHaveAttribute("data-act", act);
    await expect(nextButton(page)).toBeFocused();
    await advanceTo(page, "end");
    const next = await step(page).getByRole("link", { name: /^Next: / }).innerText();
    await nextButton(page).click();
    await expect(page.getByRole("heading", { level: 1 })).toHaveText(next.replace("Next: ", ""));
  });

  test("the header reaches every page by keyboard, and the skip link keeps the page", { tag: "@shell" }, async ({ page, axe }) => {
    await page.goto("#/glossary");
    await expect(page.getByRole("contentinfo")).toContainText(/trademark of the Apache Software Foundation.*not affiliated/);
    await page.getByRole("link", { name: "Skip to the content" }).press("Enter");
    await expect(page.getByRole("main")).toBeFocused();
    await expect(page.getByRole("main")).toHaveCSS("outline-width", "0px");
    await expect(page.getByRole("heading", { level: 1 })).toHaveText("Glossary");
    const header = page.getByRole("banner");
    await button(page, "Tools").press("Enter");
    const addresses = await header.getByRole("link").evaluateAll((links) => links.map((link) => link.hash));
    expect(addresses).toEqual(["#/", "#/", "#/play", "#/practice", "#/check", "#/logs", "#/keys", "#/assign", "#/size", "#/embed", "#/docs", "#/model"]);
    await axe();
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    await expect(page.getByRole("heading", { level: 1 })).toHaveText("Check your setup");
    await expect(header.getByRole("link", { name: "Key lab" })).toBeHidden();
    await page.setViewportSize(PHONE);
    await button(page, "Tools").click();
    await expect(header.getByRole("link", { name: "Embed" })).toBeInViewport({ ratio: 1 });
  });
});

test("More beside a client setting finds a library that the lesson does not list", async ({ page }) => {
  // This view has no switch for the client, so the settings have it.
  await page.goto("#/learn/no-key-sticky?act=busy&view=storage");
  await settings(page).getByRole("button", { name: "More client libraries" }).click();
  await page.getByRole("textbox", { name: "Language or library" }).fill("aiokafka");
  await page.keyboard.press("Enter");
  await expect(settings(page).getByRole("combobox", { name: "Client library" })).toHaveValue("aiokafka");
});
