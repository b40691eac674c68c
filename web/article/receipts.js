// Watches the requests that a platform makes for a commit. Moodle reports success as soon as it has queued a beacon.
// @ts-check

/**
 * What became of one commit. It stays unknown if the platform makes no request that this page can see.
 * A beacon is never confirmed, because even a successful response may be the platform's login page. `isDoubted` marks
 * a beacon after a failure.
 * @typedef {{ start: number, end: number, outcome: "unknown" | "delivered" | "lost", isBeacon: boolean, isDoubted?: boolean }} Receipt
 * @typedef {Partial<Pick<typeof globalThis, "navigator" | "performance" | "PerformanceObserver" | "origin">>} WatchedWindow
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
   * @param {() => void} lost Called when a request shows that a commit was lost.
   */
  constructor(window, lost) {
    this.#window = window;
    if (!window.PerformanceObserver) return;
    this.#observer = new window.PerformanceObserver((list) => {
      if (this.#read(list.getEntries())) lost();
    });
    this.#observer.observe({ type: "resource" });
  }

  /**
   * Runs a commit. The first request that starts during it decides its receipt later.
   * @param {() => boolean} commit Returns whether the platform has reported success.
   */
  track(commit) {
    const now = () => this.#window.performance?.now() ?? 0;
    const start = now();
    const { isAccepted, isBeacon } = this.#watchBeacons(commit);
    /** @type {Receipt} */
    const receipt = { start, end: now(), outcome: isAccepted ? "unknown" : "lost", isBeacon };
    this.#recent = [...this.#recent, receipt].slice(-RECEIPTS_MAX);
    return receipt;
  }

  /**
   * Runs a commit, and notices at once whether it sends a beacon. The browser lists a request only when it has ended.
   * @param {() => boolean} commit Does not throw.
   */
  #watchBeacons(commit) {
    const navigator = this.#window.navigator;
    const send = navigator?.sendBeacon;
    if (!navigator || !send) return { isAccepted: commit(), isBeacon: false };
    let isBeacon = false;
    navigator.sendBeacon = (...request) => {
      isBeacon = true;
      return send.apply(navigator, request);
    };
    const isAccepted = commit();
    navigator.sendBeacon = send;
    return { isAccepted, isBeacon };
  }

  /** Reads the requests that have ended, without waiting for the observer. */
  refresh() {
    this.#read(this.#observer?.takeRecords() ?? []);
  }

  /**
   * Returns whether any commit was lost.
   * @param {PerformanceEntry[]} entries
   */
  #read(entries) {
    let isAnyLost = false;
    for (const request of /** @type {PerformanceResourceTiming[]} */ (entries)) {
      const receipt = this.#recent.findLast(({ start, end }) => start <= request.startTime && request.startTime <= end);
      // Moodle follows each commit with a request for its table of contents, which says nothing about the commit.
      const types = receipt?.isBeacon ? ["beacon"] : REQUEST_TYPES;
      if (receipt?.outcome !== "unknown" || !types.includes(request.initiatorType)) continue;
      // The browser hides the response of another origin, so the platform's word has to do.
      const isVisible = request.name.startsWith(`${this.#window.origin}/`);
      // A platform redirects to its login page when the session has expired. Only a beacon hides that from the API.
      const isRedirected = request.initiatorType === "beacon" && request.redirectEnd > 0;
      const hasFailed = isRedirected || request.responseStatus >= 400 || !(request.responseStatus || request.responseStart);
      receipt.outcome = isVisible && hasFailed ? "lost" : "delivered";
      isAnyLost ||= receipt.outcome === "lost";
    }
    return isAnyLost;
  }
}
