// A stand-in for the browser side of Moodle's SCORM 1.2 player, which follows the behavior of `scorm_12.js` and
// `request.js`. The functions use nothing outside themselves, so that a page can run their text.
// @ts-check

/**
 * Returns the API. It never reads the server again, and sends only the values that differ from the last commit, even
 * if that commit failed. A score that is set becomes a number, so it differs from the same stored text once.
 * @param {Record<string, string>} stored What the server holds when the player opens.
 * @param {(changes: Record<string, string>) => boolean} send Makes a request, and returns the result to report.
 */
export function moodleApi(stored, send) {
  const [status, totalTime] = ["cmi.core.lesson_status", "cmi.core.total_time"];
  /** @type {Record<string, string | number>} */
  const values = { [status]: "not attempted", [totalTime]: "00:00:00", "cmi.core.lesson_mode": "normal", ...stored };
  /** @type {Record<string, string | number>} */
  let sent = { ...values, [status]: stored[status] ?? "" };
  let sessionTime = "00:00:00";
  let isOpen = false;
  let interactionCount = Object.keys(stored).filter((name) => /^cmi\.interactions\.\d+\.id$/.test(name)).length;

  const commit = (/** @type {Record<string, string>} */ extra) => {
    const changes = Object.entries(values).filter(([name, value]) => value !== (sent[name] ?? ""));
    sent = { ...values };
    return send({ ...Object.fromEntries(changes.map(([name, value]) => [name, String(value)])), ...extra });
  };
  const set = (/** @type {string} */ name, /** @type {string} */ value) => {
    const isScore = name.startsWith("cmi.core.score.");
    const index = Number(/^cmi\.interactions\.(\d+)\./.exec(name)?.[1] ?? -1);
    if (isScore && !(/^[\d.]+$/.test(value) && Number(value) <= 100)) return false;
    if (name === status && !["passed", "completed", "failed", "incomplete", "browsed"].includes(value)) return false;
    if (value.length > 4096 || index > interactionCount) return false;
    if (index === interactionCount) interactionCount += 1;
    if (name === "cmi.core.session_time") sessionTime = value;
    else values[name] = isScore ? Number(value) : value;
    return true;
  };
  const get = (/** @type {string} */ name) => (name === "cmi.interactions._count" ? interactionCount : (values[name] ?? ""));
  const finish = () => {
    isOpen = false;
    if (values[status] === "not attempted") values[status] = "completed";
    const [before, added] = [values[totalTime], sessionTime].map((time) => Date.parse(`1970-01-01T${time}Z`));
    return commit({ [totalTime]: new Date(before + added).toISOString().slice(11, 19) });
  };
  return {
    LMSInitialize: () => String(!isOpen && (isOpen = true)),
    LMSGetLastError: () => (isOpen ? "0" : "301"),
    LMSGetValue: (/** @type {string} */ name) => (isOpen ? get(name) : ""),
    LMSSetValue: (/** @type {string} */ name, /** @type {string} */ value) => String(isOpen && set(name, value)),
    LMSCommit: () => String(isOpen && commit({})),
    LMSFinish: () => String(isOpen && finish()),
  };
}

/**
 * Returns a `send` for a browser. It makes a synchronous request, or a beacon, which reports success at once. Beacons
 * are used if that request throws, while the page is hidden, and from the first attempt to leave the page.
 * @param {string} address
 * @param {boolean} usesBeacons At the start.
 * @returns {(changes: Record<string, string>) => boolean}
 */
export function moodleRequests(address, usesBeacons) {
  for (const leaving of ["beforeunload", "pagehide"]) addEventListener(leaving, () => (usesBeacons = true));
  addEventListener("visibilitychange", () => (usesBeacons = document.hidden));
  const post = (/** @type {string} */ body) => {
    if (usesBeacons) return navigator.sendBeacon(address, body);
    try {
      const request = new XMLHttpRequest();
      request.open("POST", address, false);
      request.send(body);
      return request.status === 200 && request.responseText === "true";
    } catch {
      return navigator.sendBeacon(address, body);
    }
  };
  return (changes) => {
    const isAccepted = post(JSON.stringify(changes));
    fetch("/contents").catch(() => {});
    return isAccepted;
  };
}
