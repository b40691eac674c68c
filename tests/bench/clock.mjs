// @ts-check
import { existsSync, readFileSync } from "node:fs";

const FILE = "/proc/thread-self/schedstat";

/** The main thread's CPU time, or else wall time. The process's would include V8's compiler threads. */
export const threadMs = () => (existsSync(FILE) ? Number.parseInt(readFileSync(FILE, "utf8"), 10) / 1e6 : performance.now());
