// Gives the app fewer animation frames, because without a GPU they are much of a test's work.

/**
 * Runs in a page before its scripts. The app keeps its speed down to ten frames a second (`FRAME_MS_MAX`).
 *
 * - `sparse`: a loop that only animates gets about that many. Input ends a pause. There is none while the app works in
 *   slices or a test asks for frames of its own, so a test that watches a motion sees all of it.
 * - `fast`: every frame is a tenth of a second after the last, so playback takes a sixth of the time.
 */
export function paceFrames(pace) {
  const [FRAME_MS_MAX, PAUSE_MS, SLICE_MS, FULL_RATE_FRAMES] = [100, 75, 20, 1];
  const [request, cancel] = [requestAnimationFrame, cancelAnimationFrame];

  if (pace === "fast") {
    let [lastTime, count] = [0, 0];
    globalThis.requestAnimationFrame = (callback) => request((time) => {
      if (time !== lastTime) count += 1;
      lastTime = time;
      callback(count * FRAME_MS_MAX);
    });
    return;
  }

  // By our id: the callbacks that wait out a pause, and the browser's ids of those that wait for its next frame.
  const [paused, requested] = [new Map(), new Map()];
  let lastId = 0;
  let repeats = 0;
  let running = null;
  let timer;

  function resume() {
    clearTimeout(timer);
    for (const [id, callback] of paused) {
      requested.set(id, request((time) => {
        requested.delete(id);
        running = { callback, since: performance.now() };
        try {
          callback(time);
        } finally {
          running = null;
        }
      }));
    }
    paused.clear();
  }

  globalThis.requestAnimationFrame = (callback) => {
    const isLoop = callback === running?.callback;
    repeats = isLoop ? repeats + 1 : 0;
    paused.set((lastId += 1), callback);
    if (repeats > FULL_RATE_FRAMES && performance.now() - running.since < SLICE_MS) timer = setTimeout(resume, PAUSE_MS);
    else resume();
    return lastId;
  };

  globalThis.cancelAnimationFrame = (id) => {
    cancel(requested.get(id) ?? 0);
    requested.delete(id);
    paused.delete(id);
  };

  for (const type of ["click", "keydown", "input"]) {
    addEventListener(type, () => {
      repeats = 0;
      resume();
    }, { capture: true, passive: true });
  }
}

/**
 * Runs in a page before its scripts. The canvas's worker gets the changes of a moving picture once a second, and draws
 * them together, as it does when it falls behind. The SVG, which tests read, is not affected.
 */
export function batchDrawing() {
  const INTERVAL_MS = 1000;
  const { postMessage } = Worker.prototype;
  const waiting = [];
  const flush = () => waiting.splice(0).forEach((post) => post());
  Worker.prototype.postMessage = function (message, ...rest) {
    waiting.push(() => postMessage.call(this, message, ...rest));
    if (message?.[1] !== "changes") flush();
    else if (waiting.length === 1) setTimeout(flush, INTERVAL_MS);
  };
}
