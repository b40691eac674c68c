// Watches the requests that a platform makes for a commit. Moodle reports success as soon as it has queued a beacon.
// @ts-check

/**
 * What became of one commit. It stays unknown if the platform makes no request that this page can see.
 * @typedef {{ start: number, end: number, outcome: "unknown" | "delivered" | "lost" }} Receipt
 * @typedef {Partial<Pick<typeof globalThis, "performance" | "PerformanceObserver" | "origin">>} WatchedWindow
 */

const REQUEST_TYPES = ["xmlhttprequest", "fetch", "beacon"];
/** The number of recent commits whose requests are waited for. */
const RECEIPTS_MAX = 100;

export class Receipts {
  #window;
  #observer;
  /** @type {Receipt[]} */
  #recent = [];

  /**
   * @param {WatchedWindow} window The platform's.
   * @param {() => void} updated Called when requests have ended.
   */
  constructor(window, updated) {
    this.#window = window;
    if (!window.PerformanceObserver) return;
    this.#observer = new window.PerformanceObserver((list) => {
      this.#read(list.getEntries());
      updated();
    });
    this.#observer.observe({ type: "resource" });
  }

  /**
   * Runs a commit. The requests that start during it decide its receipt later.
   * @param {() => boolean} commit Returns whether the platform has reported success.
   */
  track(commit) {
    const now = () => this.#window.performance?.now() ?? 0;
    const start = now();
    const isAccepted = commit();
    /** @type {Receipt} */
    const receipt = { start, end: now(), outcome: isAccepted ? "unknown" : "lost" };
    this.#recent = [...this.#recent, receipt].slice(-RECEIPTS_MAX);
    return receipt;
  }

  /** Reads the requests that have ended, without waiting for the observer. */
  refresh() {
    this.#read(this.#observer?.takeRecords() ?? []);
  }

  /** @param {PerformanceEntry[]} entries */
  #read(entries) {
    for (const request of /** @type {PerformanceResourceTiming[]} */ (entries)) {
      const receipt = this.#recent.findLast(({ start, end }) => start <= request.startTime && request.startTime <= end);
      if (!receipt || receipt.outcome === "lost" || !REQUEST_TYPES.includes(request.initiatorType)) continue;
      // The browser hides the response of another origin, so the platform's word has to do.
      const isVisible = request.name.startsWith(`${this.#window.origin}/`);
      const hasFailed = request.responseStatus >= 500 || !(request.responseStatus || request.responseStart);
      receipt.outcome = isVisible && hasFailed ? "lost" : "delivered";
    }
  }
}
