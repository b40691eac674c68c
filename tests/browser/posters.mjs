// Measures a poster of the site, and the app that takes its place.
import { firstStepOf, hold } from "./downloads.mjs";
import { expect } from "./fixtures.mjs";

export const LESSON_PIECES = ["h1", ".lesson-crumb", ".step-meter", ".step-text", ".caption", ".step-next", ".time", ".poster-figure, .figure"];

export const poster = (page) => page.locator(".site-poster");
export const picture = (page) => page.locator(".site-poster .poster-figure > svg:first-child");

/** The text and the box of each piece, and the size that the picture was drawn for. */
export const measure = (root, pieces) =>
  root.evaluate((root, pieces) => {
    const piece = (selector) => {
      const element = root.querySelector(selector);
      const { x, y, width, height } = element.getBoundingClientRect();
      return [selector, { box: [x, y, width, height].map(Math.round), text: /time|figure/.test(selector) ? "" : element.textContent.trim() }];
    };
    const { width, height } = root.querySelector(".poster-figure > svg")?.viewBox.baseVal ?? root.querySelector(".figure").getBoundingClientRect();
    return { ...Object.fromEntries(pieces.map(piece)), drawnFor: [width, height].map(Math.round) };
  }, pieces);

/** Opens a lesson that this page has not opened yet, and expects it to come alive exactly in the place of its poster. */
export async function openThroughPoster(page, slug) {
  const release = await hold(page, new RegExp(`/lessons/prepared/${slug}\\.`));
  await page.goto(`#/learn/${firstStepOf(slug)}`);
  await picture(page).waitFor();
  await page.evaluate(() => document.fonts.ready.then(() => null));
  const before = await measure(poster(page), LESSON_PIECES);
  release();
  await expect(poster(page)).toHaveCount(0);
  const after = await measure(page.locator(".lesson"), LESSON_PIECES);
  // The build can only estimate how the lines of a command break, which decides the room for the picture.
  if (await page.locator(".step-command").count()) [before.drawnFor, after.drawnFor] = [before.drawnFor[0], after.drawnFor[0]];
  expect.soft(before, slug).toEqual(after);
}
