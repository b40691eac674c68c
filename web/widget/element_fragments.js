// Lets a deck of reveal.js play a story. Each later step becomes an empty fragment of the slide, so the deck's keys,
// remotes and swipes go through the steps before they leave the slide.
// @ts-check

import { slideOf } from "./element_slide.js";

/** @typedef {HTMLElement & { next(): void, previous(): void }} Widget */

/**
 * The number of the step on screen and the number of steps, if a widget shows steps without questions or goals.
 * @param {HTMLElement} root
 */
export function storyIn(root) {
  return root.querySelector("[data-story]")?.getAttribute("data-story")?.split("/").map(Number);
}

/**
 * Keeps a story and its slide's fragments at the same step.
 * @param {Widget} widget
 * @param {HTMLElement} root The element that the story is rendered into.
 * @returns {() => void} Stops watching.
 */
export function watchFragments(widget, root) {
  const slide = slideOf(widget);
  if (!slide) return () => {};
  /** @type {HTMLElement[]} */
  let fragments = [];
  /** The step that the story has been sent to, until it has arrived there. */
  let target = 0;

  const story = () => storyIn(root) ?? [1, 1];
  const stepOfDeck = () => 1 + fragments.filter((fragment) => fragment.classList.contains("visible")).length;

  const followDeck = () => {
    const wanted = stepOfDeck();
    const from = target || story()[0];
    if (wanted === from) return;
    target = wanted;
    for (let step = from; step < wanted; step++) widget.next();
    for (let step = from; step > wanted; step--) widget.previous();
  };
  const deck = new MutationObserver(followDeck);

  const followStory = () => {
    const [step, count] = story();
    if (fragments.length !== count - 1) {
      fragments.forEach((fragment) => fragment.remove());
      fragments = Array.from({ length: count - 1 }, () => newFragment());
      widget.after(...fragments);
      fragments.forEach((fragment) => deck.observe(fragment, { attributeFilter: ["class"] }));
      target = 0;
    }
    if (step === target) target = 0;
    if (target === 0) fragments.forEach((fragment, index) => fragment.classList.toggle("visible", index < step - 1));
  };
  const own = new MutationObserver(followStory);
  own.observe(root, { subtree: true, childList: true, attributeFilter: ["data-story"] });

  return () => {
    own.disconnect();
    deck.disconnect();
    fragments.forEach((fragment) => fragment.remove());
  };
}

function newFragment() {
  const fragment = document.createElement("span");
  fragment.className = "fragment";
  fragment.hidden = true;
  return fragment;
}
