// What an ordinary visitor does on each kind of page. A visit has `open(page, base)`, which resolves when the page is
// live, and `use(page, mark)`, which calls `mark(input)` before each input.
//
// Elements are found by CSS selectors, because a search by role is a long task of its own.
const LIVE = ".figure[data-view] [role=treeitem]";
/** The playground's list of views, and that of a lesson or of the reference build. */
export const VIEW_LIST = ":is(.play-views, .more-views) select";
/** Long enough for a lesson to prepare its next step. */
const READING_MS = 1_500;

/** Resolves when the page's simulation responds to input. */
const whenLive = (page) => page.locator(LIVE).first().waitFor({ state: "attached" });

/** Goes to every view that is offered. */
async function changeViews(page, mark) {
  const show = async (title, choose) => {
    await mark(`${title} view`);
    await choose();
    await page.locator(`.figure[data-view=${title.toLowerCase()}] .picture-svg text`).first().waitFor({ state: "attached" });
    await page.waitForTimeout(500);
  };
  const more = page.locator(VIEW_LIST);
  for (const option of await more.locator("option:not([value=''])").all()) {
    const view = await option.getAttribute("value");
    await show(view, () => more.selectOption(view));
  }
  for (const tab of await page.locator(".view-tabs button").all()) {
    await show(await tab.getAttribute("data-tab"), () => tab.click());
  }
}

/** Presses the button through a lesson's main path, with a pause before each press. */
async function takeSteps(page, mark, pauseMs) {
  // At a higher speed, a frame has more to do.
  for (let press = 0; press < 3; press += 1) await page.keyboard.press("]");
  const button = page.locator(".step-next");
  for (let label = await button.textContent(); !label.startsWith("Wrap up"); label = await button.textContent()) {
    await page.waitForTimeout(pauseMs);
    await mark(`"${label}"`);
    await button.click();
    await page.locator('.step:not([data-state="running"])').waitFor();
  }
}

/** Opens a tab of the home page. */
async function openTab(page, mark, title) {
  await mark(`the ${title} tab`);
  await page.locator("[role=tab]", { hasText: title }).click();
  await whenLive(page);
}

/** Watches the picture for so many seconds, and presses its buttons with these names at even intervals. */
async function watchAndPress(page, mark, seconds, names) {
  const pauseMs = (seconds * 1_000) / (names.length + 1);
  for (const name of names) {
    await page.waitForTimeout(pauseMs);
    await mark(`"${name}"`);
    const byText = page.locator(".picture-control button", { hasText: name });
    const button = page.locator(`.picture-control button[aria-label^="${name}" i]`).or(byText).first();
    // A button may travel with its card, and a visitor does not wait for it to hold still.
    await button.click({ force: true });
  }
  await page.waitForTimeout(pauseMs);
}

/** Lets the playground run for a while, and then switches a producer's library twice. */
async function switchLibraries(page, mark) {
  for (const library of ["librdkafka", "Java"]) {
    await page.waitForTimeout(6_000);
    await page.locator('[data-control="producer:mobile-app/library"] button').click();
    await mark(`the switch to ${library}`);
    await page.locator("[role^=menuitem]", { hasText: library }).first().click();
  }
  await page.waitForTimeout(3_000);
}

/** Tries both ends of a goal's slider. */
async function moveSlider(page, mark) {
  for (const key of ["End", "Home"]) {
    await page.waitForTimeout(READING_MS);
    await mark(`the slider's ${key} key`);
    await page.locator(".slider input").press(key);
    await page.waitForTimeout(3_000);
  }
}

const simulationAt = (route) => async (page, base) => {
  await page.goto(base + route);
  await whenLive(page);
};

async function keyMap(page, base) {
  await page.goto(base);
  await page.locator("[role=treeitem]").first().waitFor({ state: "attached" });
}

const tabVisit = (title, buttons) => ({
  open: keyMap,
  async use(page, mark) {
    await openTab(page, mark, title);
    await watchAndPress(page, mark, 14, buttons);
  },
});

/** The visits of the playground, a goal and the home page, by name. */
export const PAGES = {
  playground: {
    open: simulationAt("#/play?scenario=order-story"),
    use: (page, mark) => watchAndPress(page, mark, 16, ["Send: mobile-app", "Add a partition: orders", "Add a consumer: shipping"]),
  },
  "playground-views": { open: simulationAt("#/play?scenario=shop"), use: changeViews },
  "playground-switches": { open: simulationAt("#/play?scenario=order-story"), use: switchLibraries },
  "goal-slider": { open: simulationAt("#/learn/segments-and-index?step=sparser"), use: moveSlider },
  "transactions-tab": tabVisit("Transactions", ["Commit: Producer", "Send fare: Producer", "Off"]),
  "rebalances-tab": tabVisit("Rebalances", ["Add a consumer", "Crash: Consumer A", "KIP-848"]),
};

/** A lesson's main path without a pause, so that no step has been prepared. */
export const hurriedLesson = (slug) => ({
  open: simulationAt(`#/learn/${slug}`),
  use: (page, mark) => takeSteps(page, mark, 0),
});

/** A lesson's main path with time to read, and then its other views. */
export const readLesson = (slug) => ({
  open: simulationAt(`#/learn/${slug}`),
  async use(page, mark) {
    await takeSteps(page, mark, READING_MS);
    await changeViews(page, mark);
  },
});
