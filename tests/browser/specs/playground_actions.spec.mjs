// Every basic action takes at most two clicks in the topic view: by mouse, by keyboard and on a phone.
import { expect, test } from "../fixtures.mjs";
import { LAPTOP, PHONE } from "../lesson_page.mjs";
import { SHOP, card, clickItem, enterButton, enterItem, node, openPlayground, rest, status, unfoldTimeBar, useTool } from "../playground_page.mjs";

const byPointer = { open: clickItem, press: (_, button) => button.click() };
const WAYS = [
  ["mouse", { viewport: LAPTOP }, byPointer],
  ["keyboard", { viewport: LAPTOP }, { open: enterItem, press: enterButton }],
  ["phone", { viewport: PHONE, hasTouch: true, contextOptions: { reducedMotion: "reduce" }, colorScheme: "dark" }, byPointer],
];

/** The state of the run that the page has stored, 20 s on. */
const stateOf = (page) =>
  page.evaluate(async () => {
    const api = await import(new URL("logarium.js", location.href).href);
    await api.default();
    const run = api.Simulation.fromLink(localStorage.getItem("logarium.play"));
    run.seek(run.now + 20_000);
    return run.snapshot();
  });

for (const [name, options, way] of WAYS) {
  test.describe(name, () => {
    test.use(options);

    test(`the playground's actions take two clicks by ${name}`, { tag: name === "phone" ? ["@engine", "@moves", "@workbench"] : [] }, async ({ page, axe }) => {
      await openPlayground(page, SHOP);
      await unfoldTimeBar(page);
      await page.getByRole("combobox", { name: "Speed" }).selectOption({ label: "5×" });
      const press = (button) => way.press(page, card(page).getByRole("button", { name: button, exact: true }));
      const act = async (id, button) => {
        await way.open(page, id);
        await press(button);
        await expect(card(page)).toBeHidden();
      };
      const shows = (id, label) => expect(node(page, id)).toHaveAttribute("aria-label", label);

      await way.open(page, "producer:web-shop");
      await card(page).getByRole("combobox", { name: "Library" }).selectOption("librdkafka");
      await press("Close the card");
      await expect(card(page)).toBeHidden();
      await shows("producer:web-shop", /librdkafka/);
      await act("producer:checkout", "Send");
      await shows("producer:checkout", /1 sent/);
      await expect(status(page)).not.toContainText("Waiting for the result");
      for (const end of ["Commit", "Abort"]) {
        // The card stays open until the transaction ends.
        await way.open(page, "producer:checkout");
        await press("Begin");
        await expect(card(page)).toContainText("In a transaction");
        await press("Send");
        // An abort discards a record that has not left the producer.
        await expect(status(page)).toContainText(/offset/);
        await card(page).getByRole("button", { name: /^Rename/ }).focus();
        await press(end);
        await expect(card(page)).toBeHidden();
        await shows("producer:checkout", /sent/);
        // Opening a card pauses the run, which must not happen before the transaction has ended.
        await expect(status(page)).toContainText(new RegExp(end, "i"));
        await expect(status(page)).not.toContainText("Waiting for the result");
      }
      await act("consumer:consumer-1", "KIP-848");
      await act("topic:orders", "Add a consumer");
      await shows("consumer:consumer-3", /of group billing/);
      await act("consumer:consumer-3", "Crash");
      await shows("consumer:consumer-3", /Crashed/);
      await act("partition:orders-0", "Add a partition");
      await shows("topic:orders", /5 partitions/);
      await act("broker:1", "Kill");
      await shows("broker:1", /Down/);

      await rest(page);
      await way.open(page, "producer:checkout");
      await expect(card(page)).toBeInViewport({ ratio: 1 });
      await axe();
      await page.keyboard.press("Escape");
      await expect(card(page)).toBeHidden();
      expect(await page.evaluate(() => document.documentElement.scrollHeight - innerHeight + document.documentElement.scrollWidth - innerWidth)).toBe(0);

      const state = await stateOf(page);
      const records = state.topics.find((topic) => topic.name === "orders").partitions.flatMap((partition) => partition.aborted);
      expect(records.length).toBeGreaterThan(0);
      expect(state.groups[0].group_type).toMatch(/consumer/i);
      expect(state.transactions[0].state).toMatch(/abort/i);

      await useTool(page, "Undo");
      await shows("broker:1", /leader of [12] partition/);
      await page.keyboard.press("Control+Shift+Z");
      await shows("broker:1", /Down/);
    });
  });
}
