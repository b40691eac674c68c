// Stories: steps that direct the picture, sliders and charts, and the keys of a deck.
import { expect, test } from "../course_page.mjs";

const STORY = `topic
topic orders partitions=1
step "One"
shop send orders alice
step "Two"
consumer billing reset=earliest
spotlight billing
step "Three"
view replication
shop send orders bob`;

const SLIDER = `topic until=20s at=14s
topic orders partitions=4
group name=billing members=1|..|6 processing=1s commit=after max.poll.records=1
shop send orders erin,alice,bob,frank rate=4/s count=48
chart group/billing/lag`;

const item = (widget, id) => widget.locator(`.picture-svg [data-id="${id}"]`);

test("a story changes its view, holds its height, and plays a step that a script sets", async ({ course, axe }) => {
  const widget = await course(`<logarium-widget figure='${STORY}'></logarium-widget>`);
  await expect(item(widget, "producer:shop")).toBeAttached();
  await expect(item(widget, "consumer:billing")).toHaveCount(0);
  const { height } = await widget.boundingBox();

  await widget.evaluate((element) => element.setAttribute("step", "step-3"));
  await expect(widget.locator(".exercise")).toHaveAttribute("data-state", "running");
  await expect(widget.locator(".exercise")).toHaveAttribute("data-state", "resting");
  await expect(widget.locator(".figure")).toHaveAttribute("data-view", "replication");
  await expect(item(widget, "broker:2")).toBeAttached();
  expect((await widget.boundingBox()).height).toBe(height);
  await axe();
});

test("without its card, the play button leads through a story, and an empty `controls` hides the rest", async ({ course }) => {
  const widget = await course(`<logarium-widget steps="none" speed="100" figure='${STORY}'></logarium-widget>`);
  await expect(item(widget, "producer:shop")).toBeAttached();
  await expect(widget.locator(".exercise")).toHaveCount(0);
  await widget.getByRole("button", { name: /^Play/ }).click();
  await expect(item(widget, "consumer:billing")).toBeAttached();

  await widget.evaluate((element) => element.setAttribute("controls", ""));
  await expect(widget.locator(".time")).toHaveCount(0);
});

test("a slider bends the chart while the pointer is down, and works by keyboard", async ({ page, course, axe }) => {
  const widget = await course(`<logarium-widget figure='${SLIDER}'></logarium-widget>`);
  const slider = widget.getByRole("slider", { name: /billing/ });
  await expect(item(widget, "chart")).toContainText("billing lag");
  const box = await slider.boundingBox();
  await page.mouse.move(box.x + 8, box.y + box.height / 2);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width - 4, box.y + box.height / 2, { steps: 12 });
  await expect(item(widget, "consumer:consumer-6")).toBeAttached();
  await expect(widget.locator('.picture-svg [data-id^="chart:earlier"]').first()).toBeAttached();
  await page.mouse.up();
  expect(await slider.boundingBox()).toEqual(box);

  await slider.press("ArrowLeft");
  await expect(slider).toHaveAttribute("aria-valuetext", "5");
  await expect(item(widget, "consumer:consumer-6")).toHaveCount(0);
  await expect(item(widget, "chart:earlier-6 consumers:label")).toContainText("with 6 consumers");
  await axe();
});

test("on a slide, each later step is a fragment that the deck and the story keep in step", async ({ page, course }) => {
  const slide = `<section><logarium-widget speed="100" text="normal" figure='${STORY}'></logarium-widget></section>`;
  await course(`<div class="reveal"><div class="slides" style="height: 700px">${slide}</div></div>`);
  const text = page.locator(".exercise-text");
  const fragments = page.locator("section > .fragment");
  const reveal = (count) => fragments.evaluateAll((all, count) => all.forEach((it, index) => it.classList.toggle("visible", index < count)), count);
  await expect(fragments).toHaveCount(2);

  for (const [count, words] of [[1, "Two"], [2, "Three"], [0, "One"], [2, "Three"], [1, "Two"]]) {
    await reveal(count);
    await expect(text).toHaveText(words);
  }
  await page.getByRole("button", { name: "Back", exact: true }).click();
  await expect(page.locator("section > .fragment.visible")).toHaveCount(0);
});
