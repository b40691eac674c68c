// `<logarium-widget>`: the element itself, before and around the wasm that fills it.
// Stage, clock and controls are drawn by wasm; here are attributes, life cycle, messages and the crash card.
import { files } from "./build.js";
import { LogariumError, guard, instanceWith, loadText, onCrash } from "./instance.js";
import { misspelledAttributes } from "./widget/element_attributes.js";
import { readHeight, reserve } from "./widget/element_box.js";
import { reclaimChildren } from "./widget/element_children.js";
import { preloadFigure } from "./widget/element_figure.js";
import { storyIn, watchFragments } from "./widget/element_fragments.js";
import { containInput } from "./widget/element_input.js";
import { loadCatalog, pageEntries } from "./widget/element_language.js";
import { hasFigure, loadLessonFile, watchInlineLesson } from "./widget/element_lesson.js";
import { Memory } from "./widget/element_memory.js";
import { Poster } from "./widget/element_poster.js";
import { Readiness, contentKey, isKeysOnly } from "./widget/element_ready.js";
import { watchScale } from "./widget/element_scale.js";
import { followScheme } from "./widget/element_scheme.js";
import { watchSlide } from "./widget/element_slide.js";
import { adoptStyles, restoreStyles } from "./element_styles.js";
import { Successor } from "./widget/element_successor.js";
import { loadNextWhenIdle, stopWatchingNear, watchNear } from "./element_watch.js";
import { presentWidget } from "./widget/present.js";
import { defineNotice, isTooOld } from "./support.js";

// The site loads this file on demand. A direct import would become a shared chunk, which every visit preloads.
export { presentPage } from "./widget/present.js";

const TEXTS = ["figure", "lesson", "lesson-act", "lesson-text", "scenario", "src", "practice", "client", "compare", "controls", "lock", "panels", "text", "theme", "view", "keys", "topic", "steps", "layers", "language", "messages"];
const NUMBERS = ["partitions", "seed", "t", "speed", "until"];
const FLAGS = ["autoplay", "loop"];
// These are also the names of methods.
const METHOD_NAMES = ["focus", "link", "step"];
const ATTRIBUTES = [...TEXTS, ...NUMBERS, ...FLAGS, ...METHOD_NAMES, "height"];

// Without a DOM (Node) the module still loads: there is a class, but no element to define.
const Base = globalThis.HTMLElement ?? class {};

class LogariumWidget extends Base {
  static observedAttributes = ATTRIBUTES;

  #parts = null;
  #handle = null;
  #mounting = null;
  #waiting = [];
  #problems = [];
  #link = null;
  #file = {};
  #changed = false;
  #stopWatching = [];
  #stopFollowingScheme = () => {};
  #ready = new Readiness();
  #content = null;
  #isWanted = false;
  #wasReady = false;
  #isCatchingUp = false;
  #successor = null;
  #memory = new Memory(this, () => this.#tell((handle) => handle.answers()));

  constructor() {
    super();
    for (const name of Object.keys(this)) this.#upgrade(name);
  }

  // Resolves with the element when it can be used, and rejects if it cannot. Reading it starts the loading.
  get ready() {
    this.#catchUp();
    this.#want();
    return this.#ready.promise;
  }

  connectedCallback() {
    // Later, so that the attributes and children that follow in the same script count.
    if (this.#isWanted) queueMicrotask(() => this.#want());
    if (this.#stopWatching.length > 0) return this.#followScheme();
    reclaimChildren(this);
    this.#build();
    this.#checkAttributes();
    if (!this.#link) this.#parts.poster.show();
    this.#stopWatching = [this.#memory.watch(), watchScale(this, this.#parts), watchSlide(this), watchFragments(this, this.#parts.root), watchNear(this, () => this.#mount(this.#link)), onCrash(() => this.#crashed()), () => this.#stopFollowingScheme()];
    this.#followScheme();
    this.#stopWatching.push(watchInlineLesson(this, (before, after) => this.attributeChangedCallback("script", before, after)));
  }

  adoptedCallback() {
    if (this.#parts) restoreStyles(this.#parts.shadow);
  }

  // Moving an element in the document takes it out and puts it back: what is gone for good is decided later.
  async disconnectedCallback() {
    await null;
    await null;
    if (this.isConnected || this.#stopWatching.length === 0) return;
    this.#stopWatching.forEach((stop) => stop());
    this.#stopWatching = [];
    this.#wasReady = false;
    this.#unmount();
  }

  // Several attributes that change together are one change.
  attributeChangedCallback(name, before, after) {
    if (before === after || !this.#parts) return;
    // A story stays open, so that it can play the step.
    if (name === "step" && after && this.#ready.state === "ready" && storyIn(this.#parts.root)) this.#content = contentKey(this);
    // At once, so that `await widget.ready` on the next line waits for the new content.
    if (this.#ready.state === "failed" || contentKey(this) !== this.#content) this.#ready.restart();
    if (!this.#changed) {
      this.#changed = true;
      queueMicrotask(() => this.#applyAttributes());
    }
  }

  play() {
    this.#needSimulation("play");
    this.#whenReady((handle) => handle.play());
  }

  pause() {
    this.#needSimulation("pause");
    this.#whenReady((handle) => handle.pause());
  }

  // Seconds of simulated time, as in the attribute `t`.
  seek(seconds) {
    this.#needSimulation("seek");
    if (!(typeof seconds === "number" && seconds >= 0 && seconds < Infinity)) {
      throw new LogariumError("time.out_of_range", "The time must be a number of seconds, 0 or more.", { path: "seconds" });
    }
    this.#whenReady((handle) => handle.seek(seconds));
  }

  next() {
    this.#needSimulation("next");
    this.#whenReady((handle) => handle.turn(true));
  }

  previous() {
    this.#needSimulation("previous");
    this.#whenReady((handle) => handle.turn(false));
  }

  present() {
    const turn = (forward) => this.#whenReady((handle) => {
      const before = forward && this.#parts.root.querySelector(".widget-figure .time") && handle.link();
      handle.turn(forward);
      if (!before || before !== handle.link()) return;
      // A figure opens at its end, where playing rewinds it.
      handle.play();
      handle.pause();
    });
    this.#whenReady(() => presentWidget(this, this.#parts.box, turn));
  }

  reset() {
    this.#whenReady((handle) => handle.reset());
  }

  step() {
    this.#needSimulation("step");
    return this.#now((handle) => handle.step());
  }

  stepBack() {
    this.#needSimulation("stepBack");
    return this.#now((handle) => handle.step_back());
  }

  act(command) {
    this.#needSimulation("act");
    const text = JSON.stringify(command);
    return this.#now((handle) => handle.act(text ?? "null"));
  }

  snapshot() {
    this.#needSimulation("snapshot");
    return this.#now((handle) => handle.snapshot());
  }

  #needSimulation(method) {
    if (!isKeysOnly(this)) return;
    throw new LogariumError("widget.no_simulation", `${method}() needs a simulation, but view="keys" alone does not run a simulation.`, {
      hint: "Add a lesson, scenario or link attribute.",
    });
  }

  // A method sees the attributes that were changed before it in the same turn.
  #catchUp() {
    if (!this.#changed) return;
    this.#isCatchingUp = true;
    try {
      this.#applyAttributes();
    } finally {
      this.#isCatchingUp = false;
    }
  }

  // A move gives the element other ancestors.
  #followScheme() {
    this.#stopFollowingScheme();
    this.#stopFollowingScheme = followScheme(this, this.#parts.box);
  }

  #reserveHeight() {
    const problem = reserve(this, this.#parts.box);
    if (problem) this.#failed(new LogariumError("widget.attribute", problem, { path: "height" }), false);
  }

  // A name that a child of the host page set before the class was known must reach the setter.
  #upgrade(name) {
    if (!(name in LogariumWidget.prototype)) return;
    const value = this[name];
    delete this[name];
    Reflect.set(this, name, value);
  }

  #build() {
    if (this.#parts) return;
    const shadow = this.shadowRoot ?? this.attachShadow({ mode: "open" });
    const frame = shadow.appendChild(document.createElement("div"));
    frame.className = "widget-frame";
    const box = frame.appendChild(document.createElement("div"));
    box.className = "widget-box";
    const messages = box.appendChild(document.createElement("div"));
    messages.className = "widget-messages";
    messages.lang = "en";
    messages.setAttribute("role", "alert");
    const progress = box.appendChild(document.createElement("div"));
    progress.className = "widget-progress";
    progress.hidden = true;
    const root = box.appendChild(document.createElement("div"));
    root.className = "widget";
    containInput(root, files.url("index.html").href);
    root.addEventListener("click", ({ target }) => target.closest("[data-present]") && this.present());
    const fallback = box.appendChild(document.createElement("slot"));
    this.#parts = { shadow, frame, box, messages, progress, root, fallback, poster: new Poster(this, fallback) };
  }

  async #mount(link = null) {
    if (this.#handle || this.#mounting) return;
    const mounting = (this.#mounting = {});
    const { shadow, root, progress } = this.#parts;
    const resume = contentKey(this) === this.#content ? link : null;
    this.#link = resume;
    this.#content = contentKey(this);
    this.#isWanted = false;
    this.#ready.restart();
    stopWatchingNear(this);
    if (this.#successor) return this.#mountSuccessor();
    progress.hidden = false;
    try {
      // The poster is small, and would otherwise have to share the connection with the module.
      if (!resume) await this.#parts.poster.showAndPreload();
      const parts = hasFigure(this) || this.hasAttribute("src") ? ["widget", "figure"] : ["widget"];
      const reading = loadLessonFile(this);
      reading.then((file) => preloadFigure(this, file), () => {});
      const [glue, file] = await Promise.all([instanceWith(parts), reading, adoptStyles(shadow, loadText)]);
      if (this.#mounting !== mounting) return;
      this.#file = file;
      const host = {
        emit: (kind, detail) => this.#heard(mounting, kind, detail),
        catalog: loadCatalog,
        saved: (text) => {
          this.#link = text;
        },
      };
      root.replaceChildren();
      const answers = this.#memory.open(this.#attributes(null));
      this.#handle = guard(() => glue.mount_widget(root, this.#attributes(resume), host, resume ? null : answers));
    } catch (error) {
      if (this.#mounting === mounting) this.#cannotShow(error);
    }
  }

  // The cause may be a deploy: this build's files are gone, or it cannot read the new lessons. The new build takes over.
  async #cannotShow(error) {
    const mounting = this.#mounting;
    const isPagesFault = error.path === "src" || /^(widget|figure)\./.test(error.code);
    const tag = files.updates && !isPagesFault ? await files.updates.loadSuccessor() : null;
    if (mounting !== this.#mounting) return;
    if (!tag) return this.#failed(error);
    this.#successor = new Successor(this, tag, ATTRIBUTES);
    this.#remount();
  }

  #mountSuccessor() {
    const { box, root, fallback, poster } = this.#parts;
    poster.remove();
    root.style.display = "none";
    fallback.hidden = true;
    const ready = () => this.#ready.state === "ready" || this.#becameReady();
    this.#handle = this.#successor.mount(root, ready, (error) => {
      box.classList.add("failed");
      fallback.hidden = false;
      this.#waiting = [];
      this.#ready.reject(new LogariumError(error.code, error.message, error));
    });
  }

  #unmount() {
    this.#memory.close();
    const handle = this.#handle;
    const wasLoading = Boolean(this.#mounting) && this.#ready.state === "pending";
    this.#handle = null;
    this.#mounting = null;
    if (handle) {
      this.#link = guard(() => handle.link()) ?? this.#link;
      guard(() => handle.free());
    }
    if (!this.#parts) return;
    this.#parts.root.replaceChildren();
    this.#parts.poster.remove();
    this.#parts.fallback.hidden = false;
    this.#parts.progress.hidden = true;
    // Whoever is waiting for this load also waits for the next one.
    this.#isWanted ||= wasLoading;
    this.#ready.restart();
  }

  // What wasm tells. A page hears it after the stack has unwound, so that it may call back at once.
  #heard(mounting, kind, detail) {
    if (mounting !== this.#mounting) return;
    queueMicrotask(() => {
      if (this.#changed) this.#applyAttributes();
      if (mounting !== this.#mounting) return;
      if (kind === "ready") this.#becameReady();
      if (kind === "error") {
        const cause = detail.figure ?? detail;
        const error = new LogariumError(cause.code, cause.message, cause);
        return detail.fatal ? this.#cannotShow(error) : this.#failed(error, false);
      }
      this.#dispatch(kind, detail);
    });
  }

  #becameReady() {
    const { progress, fallback, poster, root } = this.#parts;
    poster.remove(root);
    progress.hidden = true;
    fallback.hidden = true;
    const waiting = this.#waiting;
    this.#waiting = [];
    this.#wasReady = true;
    this.#memory.markUsed();
    this.#ready.resolve(this);
    waiting.forEach((call) => this.#tell(call));
    loadNextWhenIdle();
  }

  #dispatch(kind, detail) {
    const dispatch = () => this.dispatchEvent(new CustomEvent(`logarium-${kind}`, { detail, bubbles: true, composed: true }));
    // Events arrive after the method that caused them has returned.
    if (this.#isCatchingUp) queueMicrotask(dispatch);
    else dispatch();
  }

  // A problem is told in the widget, in the console and to the page; the teacher's text stays if nothing else can be shown.
  #failed(error, isFatal = true) {
    const { code = "logarium.failed", message, path, hint, problems } = error;
    const canRetry = isFatal && ["file.unreachable", "file.missing"].includes(code);
    if (isFatal) {
      if (!canRetry) this.#parts.poster.remove();
      this.#parts.progress.hidden = true;
      this.#parts.box.classList.add("failed");
      this.#waiting = [];
      this.#ready.reject(new LogariumError(code, message, { path, hint, problems }));
      if (this.#handle) loadNextWhenIdle();
    }
    this.#problems.push(...(problems ? message.split("\n") : [message]));
    this.#showProblems();
    if (canRetry) this.#parts.messages.lastChild.append(" ", button("Try again", () => this.#retry()));
    console.error(`<logarium-widget>: ${message}`, this);
    this.#dispatch("error", { code, message, path, hint, ...(problems && { problems }) });
  }

  #showProblems() {
    const lines = this.#problems.map((message) => {
      const line = document.createElement("p");
      line.className = "widget-message";
      line.textContent = message;
      return line;
    });
    this.#parts.messages.replaceChildren(...lines);
    // Messages must be readable even where the styles could not be loaded.
    if (lines.length > 0) adoptStyles(this.#parts.shadow, loadText).catch(() => {});
  }

  #refuseUnknownAttributes() {
    for (const { name, likely } of misspelledAttributes(this, ATTRIBUTES)) {
      const hint = `Did you mean ${likely}?`;
      const message = `There is no attribute "${name}". ${hint}`;
      this.#failed(new LogariumError("widget.unknown_attribute", message, { path: name, hint }), false);
    }
  }

  #attributes(link) {
    const values = { ...this.#file, ...pageEntries(this) };
    for (const name of ATTRIBUTES) if (this.hasAttribute(name)) values[name] = this.getAttribute(name);
    // Going on after a crash, or after having been out of the document.
    if (link) values.resume = link;
    return values;
  }

  #checkAttributes() {
    this.#problems = [];
    this.#parts.box.classList.remove("failed");
    this.#refuseUnknownAttributes();
    this.#reserveHeight();
    this.#showProblems();
  }

  #applyAttributes() {
    if (!this.#changed) return;
    this.#changed = false;
    this.#checkAttributes();
    if (this.#ready.state === "ready") this.#tell((handle) => handle.set_attributes(this.#attributes(null)));
    else if (this.#mounting || (this.#content !== null && this.isConnected)) this.#remount();
    else {
      this.#link = null;
      this.#parts.poster.show();
    }
  }

  #retry() {
    this.#checkAttributes();
    this.#remount(this.#link);
  }

  #remount(link = null) {
    this.#unmount();
    this.#mount(link);
  }

  #tell(call) {
    if (!this.#handle) return undefined;
    try {
      return guard(() => call(this.#handle));
    } catch (error) {
      // A trap shows its own card.
      if (error.code !== "logarium.crashed") this.#failed(error, false);
      return undefined;
    }
  }

  #whenReady(call) {
    this.#catchUp();
    if (this.#ready.state === "ready") this.#tell(call);
    else if (this.#ready.state === "pending") this.#waiting.push(call);
    this.#want();
  }

  // Loads without waiting to be near the viewport.
  #want() {
    if (this.#ready.state !== "pending") return;
    if (this.isConnected && this.#parts) this.#mount(this.#link);
    else this.#isWanted = true;
  }

  #now(call) {
    this.#catchUp();
    if (!this.#wasReady) {
      throw new LogariumError("widget.not_ready", "The widget is not ready yet.", {
        hint: "Wait for the logarium-ready event, or await `widget.ready`.",
      });
    }
    // While other content loads, there is nothing to act on.
    return this.#handle && this.#ready.state !== "pending" ? guard(() => call(this.#handle)) : null;
  }

  // The memory of a lost instance went with it: there is nothing to free, only to draw the card.
  #crashed() {
    if (!this.#mounting || this.#successor) return;
    this.#memory.markUsed();
    this.#handle = null;
    this.#mounting = null;
    this.#waiting = [];
    this.#wasReady = false;
    this.#parts.progress.hidden = true;
    this.#parts.poster.remove();
    this.#parts.root.replaceChildren(this.#crashCard());
    const message = "Logarium stopped because of an internal error.";
    this.#ready.reject(new LogariumError("logarium.crashed", message));
    this.#dispatch("error", { code: "logarium.crashed", message, path: undefined, hint: this.#link ?? undefined });
  }

  #crashCard() {
    const card = document.createElement("section");
    card.className = "widget-crash";
    card.lang = "en";
    card.setAttribute("role", "alert");
    const title = document.createElement("h2");
    title.textContent = "Logarium stopped";
    const text = document.createElement("p");
    text.textContent = "This is a bug in Logarium, not in your cluster. The link below restores your last state.";
    const link = document.createElement("input");
    link.readOnly = true;
    link.value = this.#link ?? "";
    link.hidden = !this.#link;
    link.setAttribute("aria-label", "Link to where you were");
    link.addEventListener("focus", () => link.select());
    const goOn = button("Start again from here", () => this.#remount(this.#link));
    goOn.hidden = !this.#link;
    card.append(title, text, link, goOn, button("Start over", () => this.#remount()));
    return card;
  }

  // The method `link()` of the contract; the attribute of the same name is `getAttribute("link")`.
  link() {
    this.#needSimulation("link");
    this.#catchUp();
    if (this.#ready.state !== "ready") return this.#link;
    return guard(() => this.#handle.link());
  }
}

function button(label, action) {
  const element = document.createElement("button");
  element.type = "button";
  element.textContent = label;
  element.addEventListener("click", action);
  return element;
}

// Properties mirror attributes.
function mirror(name, read, write) {
  const property = name.replace(/-(.)/g, (_, letter) => letter.toUpperCase());
  Object.defineProperty(LogariumWidget.prototype, property, {
    configurable: true,
    enumerable: true,
    get() {
      return read(this, name);
    },
    set(value) {
      write(this, name, value);
    },
  });
}

// Reading the property gives the method. Frameworks assign to a property if there is one, so a string sets the attribute.
function mirrorBesideMethod(name) {
  const own = Object.hasOwn(LogariumWidget.prototype, name) ? LogariumWidget.prototype[name] : null;
  mirror(name, () => own ?? Base.prototype[name], (element, _, value) => {
    if (typeof value === "function") Object.defineProperty(element, name, { value, configurable: true, writable: true });
    else setText(element, name, value);
  });
}

const setText = (element, name, value) => (value === null || value === undefined ? element.removeAttribute(name) : element.setAttribute(name, value));

// Defines the element, once, where there is a DOM.
export function defineWidget() {
  const tag = files.updates?.tag ?? "logarium-widget";
  if (!globalThis.customElements || customElements.get(tag)) return;
  if (isTooOld()) return defineNotice();
  for (const name of TEXTS) mirror(name, (element) => element.getAttribute(name), setText);
  for (const name of NUMBERS) {
    mirror(name, (element) => (element.hasAttribute(name) ? Number(element.getAttribute(name)) : null), setText);
  }
  for (const name of FLAGS) {
    mirror(name, (element) => element.hasAttribute(name), (element, _, value) => element.toggleAttribute(name, Boolean(value)));
  }
  METHOD_NAMES.forEach(mirrorBesideMethod);
  mirror("height", readHeight, setText);
  customElements.define(tag, LogariumWidget);
}
