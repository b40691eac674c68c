// Drives the lesson page and measures it, for the specs about lessons.
import { expect } from "./fixtures.mjs";

/** The two windows in which a lesson must fit. */
export const LAPTOP = { width: 1366, height: 680 };
export const PHONE = { width: 375, height: 700 };

export const step = (page) => page.getByRole("region", { name: "Lesson step" });
// The same, for loops: a search by role computes the role of every element in the picture.
const STEP = '[aria-label="Lesson step"]';
export const nextButton = (page) => page.locator(".step-next");

/** Waits for two frames: one to apply what was asked for, and one to paint it. */
export const painted = (page) => page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));

/** Opens a lesson; `address` is its slug, with a query if needed. */
export async function openLesson(page, address) {
  await page.goto(`#/learn/${address}`);
  await page.locator(".lesson .figure svg text").first().waitFor({ state: "attached" });
}

/** Sets the highest speed with the keyboard. */
export async function speedUp(page) {
  for (let press = 0; press < 5; press += 1) await page.keyboard.press("]");
}

/** Waits until the step has played to its end, and returns the page's state: `resting`, `question` or `end`. */
export async function settled(page) {
  await page.locator(`${STEP}:not([data-state="running"])`).waitFor();
  await painted(page);
  return page.locator(STEP).getAttribute("data-state");
}

/** Presses the step's button, and waits until the next step or question is there. */
export async function pressNext(page) {
  await nextButton(page).click();
  await painted(page);
  await expect(nextButton(page)).not.toHaveAttribute("aria-busy");
}

/** Presses the step's button until the page is in this state. */
export async function advanceTo(page, state) {
  for (let current; (current = await page.locator(STEP).getAttribute("data-state")) !== state; ) {
    expect(current, `the lesson ended before any ${state}`).not.toBe("end");
    await pressNext(page);
  }
}

/**
 * Expects a page and a picture without flaws, once every panel has loaded. A panel that arrives resizes the figure, and
 * the picture follows a frame later, so a single measurement could fall between the two.
 */
export async function expectNoFlaws(page, { message, textMayScroll } = {}) {
  await expect.poll(async () => [...(await pictureFlaws(page)), ...(await layoutFlaws(page, { textMayScroll }))], message).toEqual([]);
}

/** What does not fit on the page, as sentences. */
export function layoutFlaws(page, { size = page.viewportSize(), textMayScroll = false } = {}) {
  return page.evaluate(({ size, textMayScroll }) => {
    if (innerWidth !== size.width || innerHeight !== size.height) return [`the window is ${innerWidth} x ${innerHeight}`];
    const flaws = [];
    const root = document.documentElement;
    if (root.scrollHeight > innerHeight || root.scrollWidth > innerWidth) flaws.push("the page scrolls");
    for (const name of ["h1", ".step-text", ".step-next", ".figure", ".time"]) {
      const element = document.querySelector(`.lesson ${name}`);
      const box = element.getBoundingClientRect();
      const isInside = box.top >= 0 && box.left >= 0 && box.bottom <= innerHeight + 0.5 && box.right <= innerWidth + 0.5;
      const isOnTop = element.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));
      if (!isInside || !isOnTop || box.height < 14) flaws.push(`${name} is not on screen`);
    }
    const text = document.querySelector(".step-text");
    if (!textMayScroll && text.scrollHeight > text.clientHeight + 1) {
      flaws.push(`the text scrolls by ${text.scrollHeight - text.clientHeight} px`);
    }
    for (const element of document.querySelectorAll("html, body, #app, main, .lesson, .lesson *:not(svg, svg *, select, input)")) {
      // Text for screen readers has a box of one pixel.
      if (element.clientHeight <= 1 || element.closest(".hidden-visually, [role=tree], .drawer-panel, .drawer-latest, .strip-rows")) continue;
      const { overflowX, overflowY } = getComputedStyle(element);
      const cuts = (overflow, excess) => ["hidden", "clip"].includes(overflow) && excess > 1;
      if (cuts(overflowX, element.scrollWidth - element.clientWidth) || cuts(overflowY, element.scrollHeight - element.clientHeight)) {
        flaws.push(`${element.className || element.localName} cuts off its content`);
      }
    }
    return flaws;
  }, { size, textMayScroll });
}

/** What is wrong with the rendered picture and with the words that name things in it, as sentences. */
export function pictureFlaws(page) {
  return page.evaluate(() => {
    if (document.querySelector(".lesson .part-waiting")) return ["a panel or a view has not loaded"];
    const svg = document.querySelector(".lesson .picture-svg");
    const frame = svg.closest(".figure").getBoundingClientRect();
    const isInside = (box) => box.left >= frame.left - 1 && box.right <= frame.right + 1 && box.top >= frame.top - 1 && box.bottom <= frame.bottom + 1;
    const flaws = [];
    const texts = [...svg.querySelectorAll("text")].filter((text) => text.textContent.trim()).map((text) => {
      const { left, right, top, bottom, height } = text.getBoundingClientRect();
      // A line's box is taller than its letters.
      return { left, right, top: top + height * 0.22, bottom: bottom - height * 0.22, words: text.textContent, size: parseFloat(getComputedStyle(text).fontSize) };
    });
    texts.forEach((one, index) => {
      if (one.size < 12) flaws.push(`"${one.words}" is under 12 px`);
      if (!isInside(one)) flaws.push(`"${one.words}" is clipped`);
      for (const other of texts.slice(index + 1)) {
        const width = Math.min(one.right, other.right) - Math.max(one.left, other.left);
        const height = Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top);
        if (width > 1 && height > 1) flaws.push(`"${one.words}" overlaps "${other.words}"`);
      }
    });
    for (const part of svg.querySelectorAll('[class*="fill-"]')) {
      if (getComputedStyle(part).fill === "none") flaws.push(`the page has no rule for ${part.getAttribute("class")}`);
    }
    for (const { dataset } of document.querySelectorAll(".step [data-show]")) {
      const named = [...svg.querySelectorAll("[data-names]")].filter((item) => item.dataset.names.split(" ").includes(dataset.show));
      if (!named.some((item) => isInside(item.getBoundingClientRect()))) flaws.push(`${dataset.show} is not in the picture`);
    }
    return flaws;
  });
}
