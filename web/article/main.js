// Starts a bundled article: loads its widgets, adds up their scores, and reports to a learning platform.
// @ts-check
import { defineWidget } from "../element.js";
import { inlineLesson } from "../widget/element_lesson.js";
import { BrowserCopies } from "./browser_copy.js";
import { Platform, findApi } from "./platform.js";
import { Progress } from "./progress.js";
import { Reporter } from "./reporter.js";
import { ScoreBar, earlierResult, translate } from "./score_bar.js";
import { FORMER_ID, widgetContent } from "./widget_content.js";

/** @typedef {HTMLElementTagNameMap["logarium-widget"]} Widget */

const RETRY_MS = 30_000;
/** These events show that the learner is at this page. */
const INPUTS = ["pointerdown", "pointermove", "click", "keydown", "wheel", "scroll"];

const widgets = [...document.querySelectorAll("logarium-widget")];
const progress = new Progress(widgets.map(contentOf), widgets.map((widget) => widget.getAttribute(FORMER_ID)));
const reportsScore = document.documentElement.hasAttribute("data-reports-score");
const bar = new ScoreBar(update);
/** @type {Reporter | null} */
let reporter = null;
let isLoading = true;

start();

async function start() {
  const footer = /** @type {HTMLElement} */ (document.getElementById("logarium-footer"));
  footer.before(bar.root);
  widgets.forEach((widget, index) => (progress.results[index].lesson = widget.getAttribute("lesson") ?? ""));
  await update();
  const loaders = widgets.map((widget, index) => follow(widget, progress.results[index]));
  defineWidget();
  widgets[progress.results.findIndex(({ id }) => id === reporter?.location)]?.scrollIntoView();
  addEventListener("online", update);
  for (const input of INPUTS) addEventListener(input, () => reporter?.noteInput(), { capture: true, passive: true });
  setInterval(() => (reporter?.hasFailed ? update() : show()), RETRY_MS);
  addEventListener("pagehide", ({ persisted }) => (persisted ? reporter?.sync() : reporter?.finish()));
  addEventListener("beforeunload", (event) => hasUnsavedResults() && event.preventDefault());
  // Only a widget knows its points, so all of them load, also those that are off screen.
  for (const load of loaders) {
    await load();
    await new Promise((resolve) => setTimeout(resolve));
  }
  isLoading = false;
  new IntersectionObserver((entries) => {
    progress.hasSeenEnd ||= entries.some(({ isIntersecting }) => isIntersecting);
    update();
  }).observe(footer);
  update();
}

/** @param {Widget} widget */
function contentOf(widget) {
  const attributes = Object.fromEntries([...widget.attributes].map(({ name, value }) => [name, value]));
  return widgetContent(attributes, inlineLesson(widget) ?? "");
}

/**
 * Puts a widget where the learner left it, and records what happens in it. Returns a function that loads it.
 * @param {Widget} widget
 * @param {import("./progress.js").Result} result
 */
function follow(widget, result) {
  const writtenStep = widget.getAttribute("step");
  let isResuming = Boolean(result.step) && result.step !== writtenStep;
  if (isResuming) widget.setAttribute("step", result.step);
  // A shipped lesson may have changed since the step was stored.
  const startOver = () => {
    [isResuming, result.step] = [false, ""];
    if (writtenStep === null) widget.removeAttribute("step");
    else widget.setAttribute("step", writtenStep);
  };
  let earlier = result.decided > 0 ? earlierResult(result) : null;
  if (earlier) widget.after(earlier);
  const markLocation = () => {
    if (reporter) reporter.location = result.id;
  };
  for (const input of ["pointerdown", "keydown"]) widget.addEventListener(input, markLocation, { capture: true });
  widget.addEventListener("logarium-score", ({ detail }) => {
    if (isResuming && !result.canResume(detail)) return startOver();
    isResuming = false;
    result.update(detail);
    // Only now is it known which of the earlier results belong to points that the lesson still has.
    earlier?.replaceWith(...(result.decided > 0 ? [earlierResult(result)] : []));
    earlier = null;
    update();
  });
  widget.addEventListener("logarium-step", ({ detail }) => {
    if (result.marks === null) return;
    result.step = detail.step;
    update();
  });
  widget.addEventListener("logarium-ready", () => {
    result.isLoaded = true;
    update();
  });
  // A widget shows its own error.
  const opens = () => widget.ready.then(() => true, () => false);
  return async () => {
    if ((await opens()) || !isResuming) return;
    startOver();
    await opens();
  };
}

async function update() {
  // A platform may set up its API after it has opened the page.
  const apiWindow = reportsScore && !reporter && findApi(window);
  if (apiWindow) reporter = new Reporter(new Platform(apiWindow), progress, browserOf(apiWindow), show);
  await reporter?.sync();
  show();
}

/**
 * @param {import("./platform.js").ApiWindow} apiWindow
 * @returns {import("./reporter.js").Browser}
 */
function browserOf(apiWindow) {
  const copies = new BrowserCopies();
  addEventListener("pageshow", ({ persisted }) => persisted && copies.catchUp());
  const openedAt = (apiWindow.performance ?? performance).timeOrigin;
  return { copies, localStorage: () => localStorage, address: location.pathname, openedAt, now: () => Date.now() };
}

function show() {
  const canRetry = Boolean(reporter?.hasFailed && !reporter.mustReopen);
  bar.show(progress.total(), { note: note(), problem: problem(), canRetry });
}

/** Widgets store their own answers, except in a SCORM package. */
function hasUnsavedResults() {
  return reporter ? reporter.hasUnsavedResults : reportsScore && progress.results.some(({ decided }) => decided > 0);
}

function note() {
  if (!reporter) return reportsScore ? translate("No learning platform was found, so your score stays on this page.") : "";
  if (isLoading) return translate("Counting the points …");
  if (reporter.isPreview) return translate("This is a preview, so your answers are not saved.");
  if (reporter.isUnconfirmed && !problem()) return `${translate("The learning platform has not confirmed your latest answers.")} ${reopening()}`;
  if (reporter.higherScore !== null) return translate("Your earlier score of {percent}% is kept.", { percent: reporter.higherScore });
  const total = progress.total();
  return total?.max && !total.decided ? translate('Your first answer counts. Skipping or "Show me" loses the point.') : "";
}

function reopening() {
  return reporter?.hasCopy
    ? translate("Open the activity again in this browser, which has kept your answers.")
    : translate("Open the activity again, and repeat the answers that are missing there.");
}

function problem() {
  if (reporter?.mustReopen) return `${translate("This page has stopped saving, because you may have continued on another device.")} ${reopening()}`;
  if (reporter?.hasFailed) {
    const recovery = reporter.hasCopy
      ? translate("If this warning stays, sign in and open the activity again in this browser, which has kept your answers.")
      : translate("If this warning stays, sign in, open the activity again, and repeat the answers that are missing there.");
    return `${translate("Your progress could not be saved. Check that you are online.")} ${recovery}`;
  }
  return isLoading || progress.total() ? "" : translate("A figure did not open, so there is no total score. Tell the author of this page.");
}
