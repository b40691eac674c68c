// Judges whether another device may have saved since this page read the platform's values.
//
// SCORM 1.2 cannot read the server again, and the server keeps whatever it gets last. So the page can go only by signs.
// @ts-check

/** After so long without input, the learner may have been working elsewhere. */
export const IDLE_MS = 3 * 60_000;
/** For so long after input, the learner is taken to be still at this page. */
export const PRESENT_MS = 15_000;

export class Freshness {
  /** The attempt was still open in another browser when this page opened. */
  isOpenElsewhere = false;
  #now;
  #lastInput;
  #wasIdle = false;

  /** @param {() => number} now The time of day, which also advances while a device sleeps. */
  constructor(now) {
    this.#now = now;
    this.#lastInput = now();
  }

  noteInput() {
    this.#wasIdle = this.#hasBeenIdle();
    this.#lastInput = this.#now();
  }

  /**
   * Whether a page with these results may save.
   * @param {{ percent: number | null, isComplete: boolean }} results
   */
  allows({ percent, isComplete }) {
    // No device can have done better.
    if (isComplete && (percent === null || percent === 100)) return true;
    if (this.#hasBeenIdle()) return false;
    // A learner who finishes here without a break has left the other device.
    return isComplete || !this.isOpenElsewhere;
  }

  /**
   * Whether a page that may save may also repeat a failed save. A failure is a reason to try another device, and a
   * learner who has not finished will come back anyway.
   * @param {{ isComplete: boolean }} results
   */
  allowsRetry({ isComplete }) {
    return isComplete || this.#now() - this.#lastInput < PRESENT_MS;
  }

  #hasBeenIdle() {
    return this.#wasIdle || this.#now() - this.#lastInput >= IDLE_MS;
  }
}
