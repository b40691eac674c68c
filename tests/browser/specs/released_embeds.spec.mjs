// Embeds that were written when their lesson opened with another act.
import { expect, heard, test, timeOf } from "../course_page.mjs";
import { seal, unpack } from "../links.mjs";

const SEND = { do: "send", producer: "orders-service", topic: "events" };
// The hash of the scenario size-a-topic as release 136f00f had it.
const SIZING_HASH = 4021794184;

const tag = (attributes) => `<logarium-widget ${attributes}></logarium-widget>`;
const shown = async (widget) => JSON.parse(unpack(await widget.evaluate(async (element) => (await element.ready).link())));
const act = (widget, command) => widget.evaluate((element, command) => element.act(command), command);

async function reattach(element) {
  const parent = element.parentNode;
  element.remove();
  await globalThis.nextFrame();
  parent.append(element);
  await element.ready;
}

test("attributes open the act that they fit, at the start and when they are set later", async ({ page, course }) => {
  const widget = await course(tag('lesson="first-offset" client="librdkafka"'));
  expect(await shown(widget)).toMatchObject({ act: "two-groups", settings: { client: "librdkafka" } });
  await widget.evaluate((element) => void Object.assign(element, { lesson: "cooperative-rebalance", client: null }));
  expect(await shown(widget)).toMatchObject({ act: "keep-reading" });
  await widget.evaluate((element) => element.setAttribute("compare", "choice.assignor=eager"));
  expect(await shown(widget)).toMatchObject({ act: "join", settings: { compare: "choice.assignor=eager" } });
  await expect(widget.locator(".step")).toHaveAttribute("data-step", "stable");
  expect(await heard(page)).not.toContainEqual(expect.objectContaining({ kind: "error" }));
});

test("a late attribute keeps the time, and a topic's new name must be free", async ({ course }) => {
  const widget = await course(tag('lesson="first-offset"'));
  await widget.evaluate((element) => (element.seek(3), element.setAttribute("client", "librdkafka")));
  expect(await shown(widget)).toMatchObject({ act: "two-groups" });
  expect(await timeOf(widget)).toBe(3000);

  await widget.evaluate((element) => void Object.assign(element, { lesson: "server-side-assignors", client: null, topic: "payments" }));
  const { scenario } = await shown(widget);
  expect(scenario.full.topic.filter(({ name }) => name === "payments")).toHaveLength(1);
});

test("a command opens the act that it fits, unless somebody has acted or an act is named", async ({ course }) => {
  const widget = await course(tag('lesson="grow-the-topic"'));
  await act(widget, { do: "create_topic", topic: "other" });
  await expect(act(widget, SEND)).rejects.toThrow(/orders-service/);

  await widget.evaluate((element) => (element.reset(), element.seek(3)));
  await act(widget, SEND);
  expect(await shown(widget)).toMatchObject({ act: "to-six", commands: [{ command: SEND }] });
  expect(await timeOf(widget)).toBe(3000);

  await widget.evaluate((element) => element.setAttribute("lesson-act", "how-many"));
  expect(await shown(widget)).toMatchObject({ act: "how-many" });
  await expect(act(widget, SEND)).rejects.toThrow(/orders-service/);
});

test("a widget that returns to the document still changes its act, unless somebody had acted", async ({ course }) => {
  const widget = await course(tag('lesson="grow-the-topic"'));
  await widget.evaluate((element) => element.seek(3));
  await widget.evaluate(reattach);
  await act(widget, SEND);
  expect(await shown(widget)).toMatchObject({ act: "to-six", commands: [{ command: SEND }] });
  expect(await timeOf(widget)).toBe(3000);

  await widget.evaluate((element) => void (element.lesson = "first-offset"));
  expect(await shown(widget)).toMatchObject({ act: "retry" });
  await act(widget, { do: "create_topic", topic: "other" });
  await widget.evaluate(reattach);
  await expect(act(widget, { do: "send", producer: "shop", topic: "orders" })).rejects.toThrow(/shop/);
});

test("a released act keeps its workload, and a released link gets no needless notice", async ({ course }) => {
  const widget = await course(tag('lesson="eager-rebalance" lesson-act="join"'));
  const { topics } = await widget.evaluate((element) => (element.seek(30), element.snapshot()));
  const { partitions } = topics.find(({ name }) => name === "orders");
  expect(partitions.reduce((sum, partition) => sum + partition.log_end_offset, 0)).toBe(60);

  const link = seal(2, { engine: 2, scenario: { name: "size-a-topic" }, scenario_hash: SIZING_HASH });
  await widget.evaluate((element, link) => void Object.assign(element, { lesson: null, lessonAct: null, link }), link);
  expect(await shown(widget)).toMatchObject({ scenario: { name: "size-a-topic" } });
  await expect(widget.locator(".picture-svg")).toBeVisible();
  await expect(widget.getByText("may differ")).toHaveCount(0);
});

test("a widget opens every lesson that the search can return", async ({ page, course, baseURL }) => {
  test.slow();
  await course("", { waits: false });
  const { slugs, opened, found } = await page.evaluate(async (site) => {
    const api = await import(`${site}logarium.js`);
    await api.default();
    const entries = await (await fetch(`${site}search/entries.json`)).json();
    const [slugs, opened] = [[...new Set(entries.flatMap(({ target }) => target.lesson ?? target.step?.[0] ?? []))], []];
    addEventListener("logarium-ready", ({ detail }) => opened.push(detail.lesson));
    for (const lesson of slugs) {
      const widget = Object.assign(document.createElement("logarium-widget"), { lesson });
      document.querySelector("main").replaceChildren(widget);
      await widget.ready;
    }
    return { slugs, opened, found: api.search("incident shipped before paid")[0].lesson };
  }, baseURL);
  expect(opened).toEqual(slugs);
  expect(opened).toContain(found);
});
