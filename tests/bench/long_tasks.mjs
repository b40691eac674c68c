// Judges a visit by its longest task. The limit is absolute, because it is what a person notices.
import { print } from "./compare.mjs";
import { tracedTasks } from "./trace.mjs";

const TASK_MS_MAX = 50;

const summary = (tasks) => `${tasks.filter(({ ms }) => ms > TASK_MS_MAX).length} over ${TASK_MS_MAX} ms`;

/** Makes the visit on this checkout's site and on the reference's, and prints its line. A miss sets the exit status. */
export async function judgeTasks(what, browser, [ownBase, referenceBase], visit) {
  const own = await tracedTasks(browser, ownBase, visit);
  const [{ ms, input }] = own;
  const reference = await tracedTasks(browser, referenceBase, visit);
  const details = `${summary(own)}; reference ${reference[0].ms.toFixed(2)} and ${summary(reference)}; ratio ${(ms / reference[0].ms).toFixed(2)}`;
  const isMet = ms <= TASK_MS_MAX;
  if (!isMet) process.exitCode = 1;
  print(isMet ? "met" : "MISSED", `longest task in ms, ${what}`, { time: ms, note: `after ${input}` }, details);
}
