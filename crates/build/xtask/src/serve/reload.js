// Added to pages by `cargo xtask serve`: reloads the page when the site changes, and shows build errors on it.
// @ts-check

const version = new URL(import.meta.url).searchParams.get("version");

const banner = document.createElement("pre");
banner.role = "alert";
banner.tabIndex = 0;
// The site's policy forbids style elements and attributes, but not this.
banner.style.cssText = `position: fixed; inset: auto 0 0; z-index: 2147483647; max-height: 60vh; overflow: auto;
  margin: 0; padding: 16px; border-top: 4px solid #e5484d; background: #1c1517; color: #fff; font: 13px/1.4 monospace`;

/** @type {EventSource | undefined} */
let events;

/** @param {MessageEvent<string>} event */
function update(event) {
  /** @type {{ version: string, error: string | null }} */
  const status = JSON.parse(event.data);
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
}

document.addEventListener("visibilitychange", connect);
connect();
