// Added to pages by `cargo xtask serve`: reloads the page when the site changes, and shows build errors on it.
// On waiting.html it also shows the progress of the first build.
// @ts-check

const version = new URL(import.meta.url).searchParams.get("version");

const banner = document.createElement("pre");
banner.role = "alert";
banner.tabIndex = 0;
// The site's policy forbids style elements and attributes, but not this.
banner.style.cssText = `position: fixed; inset: auto 0 0; z-index: 2147483647; max-height: 60vh; overflow: auto;
  margin: 0; padding: 16px; border-top: 4px solid #e5484d; background: #1c1517; color: #fff; font: 13px/1.4 monospace`;

/** @typedef {{ title: string, state: string, fraction: number | null, detail: string }} Step */
/** @typedef {{ version: string, error: string | null, steps: Step[] }} Status */

const list = document.getElementById("build-steps");
const summary = document.getElementById("build-summary");
/** @type {ReturnType<typeof addRow>[]} */
const rows = [];

/** @param {string} title */
function addRow(title) {
  const item = document.createElement("li");
  const label = document.createElement("label");
  const bar = Object.assign(document.createElement("progress"), { ariaLabel: title });
  const detail = Object.assign(document.createElement("div"), { className: "detail" });
  label.append(title, bar);
  item.append(label, detail);
  list?.append(item);
  return { item, bar, detail };
}

/**
 * Sets the sentence that screen readers announce. It changes with each step, not with each crate.
 * @param {string} text
 */
function summarize(text) {
  if (summary && summary.textContent !== text) summary.textContent = text;
}

/** @param {Status} status */
function showProgress({ steps, error }) {
  steps.forEach((step, index) => {
    const { item, bar, detail } = (rows[index] ??= addRow(step.title));
    item.className = step.state;
    detail.textContent = step.detail;
    if (step.fraction === null) bar.removeAttribute("value");
    else bar.value = step.fraction;
  });
  const done = steps.filter((step) => step.state === "done").length;
  const hasFailed = error !== null && !steps.some((step) => step.state === "running");
  summarize(
    hasFailed ? "The build failed. Fix the error and save, or restart the server." : `Steps done: ${done} of ${steps.length}.`,
  );
}

/** @type {EventSource | undefined} */
let events;

/** @param {MessageEvent<string>} event */
function update(event) {
  /** @type {Status} */
  const status = JSON.parse(event.data);
  if (list) showProgress(status);
  if (status.version !== version) {
    events?.close();
    location.reload();
  } else if (status.error === null) {
    banner.remove();
  } else {
    if (banner.textContent !== status.error) banner.textContent = status.error;
    if (!banner.isConnected) document.body.append(banner);
  }
}

// A browser opens at most six connections to a server, so hidden tabs give theirs up. They catch up when shown.
function connect() {
  events?.close();
  if (document.hidden) return;
  events = new EventSource(new URL("events", import.meta.url));
  events.addEventListener("message", update);
  events.addEventListener("error", () => summarize("The server has stopped. Check its terminal."));
}

document.addEventListener("visibilitychange", connect);
connect();
