// The widget as a compact figure: its size, and the attributes that say what it shows.
import { expect, heard, test, timeOf } from "../course_page.mjs";
import { seal } from "../links.mjs";

const tag = (attributes) => `<logarium-widget ${attributes}></logarium-widget>`;
const heightOf = async (locator) => (await locator.boundingBox()).height;
// After a setting, the previous result takes its line from the picture.
const stageSize = (widget) => widget.locator(".picture-svg, .previous").evaluateAll((all) => {
  const boxes = all.map((node) => node.getBoundingClientRect());
  return { width: Math.max(...boxes.map((box) => box.width)), height: boxes.reduce((sum, box) => sum + box.height, 0) };
});

test.describe("widget", () => {
  for (const width of [640, 343]) {
    test(`zombie-fencing fits a column of ${width} px at every step`, { tag: width === 640 ? "@steps" : [] }, async ({ course, axe }) => {
      const widget = await course(tag('lesson="zombie-fencing" speed="100"'), { width });
      const frame = await widget.boundingBox();
      expect(frame.height).toBeLessThanOrEqual(680);
      await widget.locator(".picture-svg text").first().waitFor();
      await axe();
      const next = widget.locator(".step-next");
      for (let isLast = false; !isLast; ) {
        isLast = (await next.innerText()) === "Start again";
        await expect(async () => {
          // In a narrow column, the room for a reply or for large choices comes out of the picture.
          const lent = width < 560 && (await widget.locator(".goal, .question-choices").count()) > 0 ? 36 : 0;
          const size = await stageSize(widget);
          expect(size.width).toBe(width - 2);
          expect(size.height).toBeLessThanOrEqual(400);
          expect(size.height).toBeGreaterThanOrEqual(400 - lent);
        }).toPass({ timeout: 20_000 });
        const outside = await widget.locator(".time > :visible, .step-buttons, .picture-control").evaluateAll((all, frame) => all.filter((node) => {
          const { left, right, bottom } = node.getBoundingClientRect();
          // The next step may have removed a control since it was found.
          return node.isConnected && (left < frame.x || right > frame.x + frame.width || bottom > frame.y + frame.height);
        }).map((node) => node.className), frame);
        expect(outside).toEqual([]);
        expect(await heightOf(widget)).toBe(frame.height);
        await next.click();
      }
      await expect(widget.locator("[part=log], [part=strip], .drawer, .setting")).toHaveCount(0);
    });
  }

  test("the height is reserved before anything loads", { tag: "@downloads" }, async ({ page, log, course }) => {
    const cases = [['lesson="zombie-fencing"', 680], ['lesson="zombie-fencing" steps="none"', 452], ['view="keys"', 402], ['scenario="grow-the-topic" height="360"', 360], ['lesson="zombie-fencing" height="fill"', 600]];
    const widgets = cases.map(([attributes]) => `<div style="height: ${attributes.includes("fill") ? "600px" : "auto"}">${tag(attributes)}</div>`);
    await course(`<div style="height: 4000px"></div>${widgets.join("")}`, { waits: false });
    const heights = () => page.locator("logarium-widget").evaluateAll((all) => all.map((one) => one.offsetHeight));
    expect(await heights()).toEqual(cases.map(([, height]) => height));
    expect(log.requestsFor(".wasm")).toEqual([]);
    for (const widget of await page.locator("logarium-widget").all()) {
      await widget.scrollIntoViewIfNeeded();
      await widget.locator(".picture-svg text").first().waitFor();
      expect(await heightOf(widget.locator(".widget-body"))).toBe(await heightOf(widget));
    }
    expect(await heights()).toEqual(cases.map(([, height]) => height));
    await expect(page.locator("logarium-widget[steps=none] [part=steps]")).toHaveCount(0);
  });

  test("view=keys works by itself, and has no simulation", { tag: "@downloads" }, async ({ log, course }) => {
    const widget = await course(tag('view="keys" keys="alice,bob,carol" topic="orders" client="java" partitions="3"'));
    await expect(widget.locator('[data-id^="key:"]')).toHaveCount(3);
    await widget.evaluate((element) => (element.partitions = 5));
    await expect(widget.locator('[data-id="partition:orders-4"]')).toBeVisible();
    const thrown = await widget.evaluate((element) => ["play", "pause", "seek", "step", "stepBack", "act", "snapshot", "link"].map((method) => {
      try {
        return element[method](1);
      } catch (error) {
        return `${error.name} ${error.code}`;
      }
    }));
    expect(new Set(thrown)).toEqual(new Set(["LogariumError widget.no_simulation"]));
    expect(log.requestsFor(".toml")).toEqual([]);
  });

  test("a scenario opens in the view that suits it, and view and focus can change", { tag: "@attributes" }, async ({ page, course }) => {
    await course(["zombie-fencing", "eager-rebalance", "one-key-two-libraries-both"].map((name) => tag(`scenario="${name}" t="3" height="280"`)).join(""));
    const views = () => page.locator(".figure").evaluateAll((all) => all.map((figure) => figure.dataset.view));
    await expect.poll(views).toEqual(["transaction", "group", "topic"]);
    const widget = page.locator("logarium-widget").last();
    await widget.evaluate((element) => Object.assign(element, { view: "keys", focus: "billing-job", height: 452 }));
    await expect(widget.locator('[data-view=keys] [data-names~="producer:billing-job"]').first()).toBeVisible();
    expect(await widget.evaluate((element) => [typeof element.focus, typeof element.step, element.getAttribute("focus")])).toEqual(["function", "function", "billing-job"]);
    expect(await timeOf(widget)).toBe(3000);
  });

  test("keys and topic replace those of one-key-two-libraries", { tag: "@attributes" }, async ({ course }) => {
    const widget = await course(tag('lesson="one-key-two-libraries" keys="ann,ben" topic="clicks"'));
    await expect(widget.locator('[data-id^="key:"]')).toHaveCount(2);
    await expect(widget.locator('[data-id="partition:clicks-0"]')).toBeVisible();
    expect(await widget.evaluate((element) => element.snapshot().topics[0].name)).toBe("clicks");
  });

  test("step opens zombie-fencing at the end of that step", { tag: "@attributes" }, async ({ course }) => {
    const widget = await course(tag('lesson="zombie-fencing" step="charged-twice"'));
    await expect(widget.locator("[part=steps]")).toHaveAttribute("data-step", "charged-twice");
    expect(await timeOf(widget)).toBe(7_000);
  });

  test("without its text, the play button leads through zombie-fencing", async ({ page, course }) => {
    const widget = await course(tag('lesson="zombie-fencing" lesson-act="first-call" steps="none" speed="100"'));
    await widget.getByRole("button", { name: "Play", exact: true }).click();
    await expect.poll(() => heard(page)).toContainEqual({ kind: "step", step: "commit-first", done: true });
  });

  test("t is the same as seek(t)", { tag: "@engine" }, async ({ page, course }) => {
    await course(tag('scenario="grow-the-topic" t="1.25"') + tag('scenario="grow-the-topic"'));
    const [opened, sought] = await page.locator("logarium-widget").evaluateAll(async (widgets) => {
      widgets[1].seek(1.25);
      await widgets[1].ready;
      return widgets.map((widget) => widget.snapshot());
    });
    expect(opened.brokers).not.toEqual([]);
    expect(opened).toEqual(sought);
  });

  test("until plays from t and stops, and loop starts again", { tag: "@player" }, async ({ course }) => {
    const widget = await course(tag('scenario="grow-the-topic" t="0.5" until="2" speed="10"'));
    await expect.poll(() => timeOf(widget)).toBe(2000);
    await widget.getByRole("button", { name: "Play", exact: true }).waitFor();
    const earliest = await widget.evaluate(async (element) => {
      element.loop = true;
      const times = [];
      const wraps = () => times.filter((time, index) => time < times[index - 1]).length;
      for (await globalThis.nextFrame(); wraps() === 0; await globalThis.nextFrame()) times.push(element.snapshot().time);
      return [Math.min(...times), Math.max(...times)];
    });
    expect(earliest[0]).toBeGreaterThanOrEqual(500);
    expect(earliest[1]).toBe(2000);
  });

  test("theme=auto follows the page's own switch, not the system", { tag: "@theme" }, async ({ page, course }) => {
    await page.emulateMedia({ colorScheme: "dark" });
    const head = "<style>html { background: white } html.night { background: #111 } html.declared { color-scheme: dark }</style>";
    const widget = await course(tag('view="keys" theme="auto"'), { head });
    for (const [name, color] of [["", "rgb(255, 255, 255)"], ["night", "rgb(23, 27, 30)"], ["", "rgb(255, 255, 255)"], ["declared", "rgb(23, 27, 30)"]]) {
      await page.evaluate((name) => (document.documentElement.className = name), name);
      await expect(widget.locator(".widget-body")).toHaveCSS("background-color", color);
    }
  });

  test("it prints as a still", async ({ page, course }) => {
    const widget = await course(tag('lesson="zombie-fencing"'));
    await page.emulateMedia({ media: "print" });
    await expect(widget.locator(".picture-svg text").first()).toBeVisible();
    await expect(widget.locator("button:visible")).toHaveCount(0);
  });

  test("the cluster view fits, and leaves the wheel to the page", async ({ page, course }) => {
    const widget = await course(`${tag('scenario="key-to-partition" view="cluster"')}<div style="height: 3000px"></div>`);
    const figure = widget.locator(".figure");
    await expect(figure.locator('[data-id="broker:1"]')).toBeVisible();
    expect(await figure.evaluate((node) => node.scrollHeight - node.clientHeight)).toBe(0);
    await figure.click();
    await page.mouse.wheel(0, 20);
    await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0);
  });

  test("a prediction of one-key-two-libraries is answered in a sandboxed frame", async ({ page, host, baseURL }) => {
    await page.goto(host(`<!doctype html><html lang="en"><title>Course</title>
      <script>heard = []; addEventListener("message", ({ data }) => heard.push({ type: data.type, height: data.height, ...data.detail }))</script>
      <iframe title="Logarium" sandbox="allow-scripts" width="640" height="700" src="${baseURL}embed.html?lesson=one-key-two-libraries&lesson-act=one-service"></iframe>`));
    const frame = page.frameLocator("iframe");
    await frame.getByRole("button", { name: "Make a prediction" }).click();
    await frame.getByRole("group", { name: "Your answer" }).getByRole("button").first().click();
    await frame.getByRole("button", { name: "Check my answer" }).click();
    await frame.getByRole("button", { name: "Continue" }).click();
    await frame.getByRole("button", { name: "Show me" }).click();
    for (const message of [{ type: "logarium-resize", height: 680 }, { type: "logarium-predict", prediction: "rewrite" }, { type: "logarium-step", step: "librdkafka", done: true }, { type: "logarium-complete", score: expect.any(Number), max: 2 }]) {
      await expect.poll(() => heard(page)).toContainEqual(expect.objectContaining(message));
    }
  });

  test("each mistake is reported in the widget, in the console and to the page", { tag: "@attributes" }, async ({ page, log, course }) => {
    const mistakes = [
      ['lesson="key-bytes" clinet="java"', /no attribute "clinet".*Did you mean client\?/],
      ['lesson="key-byte"', /no lesson "key-byte".*Did you mean "key-bytes"\?/],
      ['lesson="key-bytes" client="jvaa"', /jvaa/],
      ['lesson="key-bytes" speed="1000"', /speed="1000" is not a number from 0\.1 to 100/],
      ['lesson="key-bytes" controls="plya"', /"plya" is not a valid name in the controls attribute.*"play"/],
      ['link="abc"', /link/i],
      ["", /has nothing to show/],
      ['scenario="key-to-partition" view="kyes"', /no view "kyes".*"keys"/],
      ['scenario="grow-the-topic" focus="evnets"', /no topic, partition, group or producer "evnets".*"events"/],
      ['lesson="zombie-fencing" step="bounse"', /no step "bounse".*"bounce"/],
      ['lesson="zombie-fencing" lesson-act="wakes"', /has no act "wakes"/],
      ['scenario="key-bytes"', /no scenario "key-bytes"/],
      ['scenario="key-to-partition" step="one"', /shows no lesson/],
      ['scenario="key-to-partition" t="5" until="2"', /until .* must be later than t/],
      ['view="keys" height="tall"', /height="tall"/],
      ['view="keys" topic="my topic"', /"my topic" is not a topic name/],
    ];
    await course("", { waits: false });
    for (const [attributes, message] of mistakes) {
      await page.locator("main").evaluate((main, html) => (main.innerHTML = html), tag(attributes));
      await expect(page.locator(".widget-message").first()).toHaveText(message);
      await log.hear(new RegExp(`^console error: .*(?:${message.source})`, message.flags));
      expect((await heard(page)).at(-1)).toMatchObject({ kind: "error", message: expect.stringMatching(message), code: expect.stringMatching(/^[a-z]+\.[a-z_]+$/) });
    }
  });
});

test("a link's hand-built topic and producer have working switches", async ({ course }) => {
  const workload = { topic: "orders", keys: ["alice", "bob", "carol", "dave"], every: "1 s" };
  const built = [{ do: "create_topic", topic: "orders", partitions: 3 }, { do: "producer", name: "web", workload }];
  const commands = built.map((command, index) => ({ moment: { time: 1000 * (index + 1) }, command }));
  const link = seal(2, { scenario: { full: { name: "empty", cluster: { brokers: 3 } } }, commands, moment: { time: 8000 } });
  const widget = await course(tag(`link="${link}" view="keys" client="librdkafka" controls="client partitions"`));
  const setup = (element) => element.evaluate((it) => [it.snapshot().producers[0].client, it.snapshot().topics[0].partitions.length]);
  expect(await setup(widget)).toEqual(["librdkafka", 3]);
  await expect(widget.locator(".setting").filter({ hasText: "none" })).toHaveCount(0);
  await widget.evaluate((it) => it.setAttribute("partitions", "6"));
  await expect.poll(() => setup(widget)).toEqual(["librdkafka", 6]);
  const reopened = await course(tag(`link="${await widget.evaluate((it) => it.link())}"`));
  expect(await setup(reopened)).toEqual(["librdkafka", 6]);
});
