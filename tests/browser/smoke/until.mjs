// Polling, the one way of waiting that both drivers of the smoke suite have.
import { setTimeout as sleep } from "node:timers/promises";

const PATIENCE_MS = 60_000;

/** Returns the first truthy result of `probe`. */
export async function until(what, probe) {
  for (const end = Date.now() + PATIENCE_MS; Date.now() < end; await sleep(100)) {
    const value = await probe();
    if (value) return value;
  }
  throw new Error(`Timed out waiting for ${what}`);
}
