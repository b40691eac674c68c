// Starts the app on index.html and draws the crash card. Everything else is Rust.
import { loadTheRest } from "./loading/background.js";
import { isPublishedSite } from "./build.js";
import { afterPoster } from "./loading/downloads.js";
import { scriptFailure, showLaterFailure, showStartFailure } from "./loading/failure_card.js";
import { instanceWith, onCrash } from "./instance.js";
import { drawSeeds, showPosters } from "./loading/site_poster.js";
import { isTooOld } from "./support.js";

const root = document.getElementById("app");

if (!["", "#", "#/"].includes(location.hash)) document.getElementById("first-words")?.remove();

onCrash((message) => showCrash(message));

// Previews are real widgets; the element is loaded when a page asks for it.
root.addEventListener("logarium-define-widget", () => withScript(import("./element.js"), (script) => script.defineWidget()));

// A Present button names a widget by its id, or lies in the lesson page or the playground.
root.addEventListener("click", ({ target }) => {
  const saver = target.closest("[data-save]");
  if (saver) return withScript(import("./article/download.js"), (script) => script.savePage(saver));
  const button = target.closest("[data-present]");
  if (button?.dataset.present) document.getElementById(button.dataset.present).present?.();
  else if (button) withScript(import("./element.js"), (script) => script.presentPage(button.closest(".lesson, .play")));
});

// A link for readers replaces the whole site, so the page loads again whenever one is opened or left.
const isReaderLink = () => location.hash.startsWith("#/read/");
const isForReaders = isReaderLink();
addEventListener("hashchange", () => (isForReaders || isReaderLink()) && location.reload());

if (!isTooOld()) isForReaders ? startReader() : start();

function startReader() {
  import("./reader.js").then(({ showFigure }) => showFigure(root)).catch((error) => showStartFailure(error.hint ? error : scriptFailure(error)));
}

async function start() {
  try {
    drawSeeds();
    if (isPublishedSite) {
      applyStoredTheme();
      showPosters(root);
      await afterPoster();
    }
    const glue = await instanceWith(["shell"]);
    glue.start(root);
    loadTheRest(glue);
  } catch (error) {
    showStartFailure(error);
  }
}

// The app does the same when it starts, but a poster is shown before that.
function applyStoredTheme() {
  try {
    document.documentElement.dataset.theme = localStorage.getItem("logarium.theme") ?? "auto";
  } catch {
    // A sandboxed frame has no storage.
  }
}

// Runs `use` with a script that is loaded on demand.
function withScript(loading, use) {
  return loading.then(use, (cause) => showLaterFailure(scriptFailure(cause)));
}

// The instance is lost. The app left its last share link on the root, so that nothing but the moment is lost with it.
function showCrash(message) {
  const hash = root.dataset.link || location.hash || "#/";
  const link = new URL(hash, location.href).href;
  const card = element("section", "crash");
  card.setAttribute("role", "alert");
  const field = element("input");
  field.readOnly = true;
  field.value = link;
  field.setAttribute("aria-label", "Link to where you were");
  field.addEventListener("focus", () => field.select());
  const again = element("button", "button primary", "Start again from here");
  again.addEventListener("click", () => reload(hash));
  const home = element("button", "button", "Go to the home page");
  home.addEventListener("click", () => reload("#/"));
  const buttons = element("p", "button-row");
  buttons.append(again, home);
  card.append(
    element("h1", "", "Logarium stopped because of an internal error"),
    element("p", "", "This link restores your last state. You can save it, add it to a bug report, or continue from it."),
    field,
    buttons,
    element("pre", "", message),
  );
  const main = element("main");
  main.append(card);
  // A new root: the lost instance must not touch what is shown now.
  const fresh = element("div");
  fresh.id = "app";
  fresh.append(main);
  document.getElementById("app").replaceWith(fresh);
  again.focus();
}

function reload(hash) {
  history.replaceState(null, "", hash);
  location.reload();
}

function element(name, className = "", text = "") {
  const made = document.createElement(name);
  made.className = className;
  made.textContent = text;
  return made;
}
