// What the site does once its first screen is there: load the rest, and keep a copy for offline use.
// @ts-check
import { isPublishedSite, parts, tabs } from "../build.js";
import { savesData, whenQuiet } from "./downloads.js";
import { loadText } from "../instance.js";
import { loadInBackground } from "./parts.js";

/** @param {{ load_part(name: string): Promise<void> }} glue */
export async function loadTheRest(glue) {
  if (savesData()) return;
  try {
    await whenQuiet();
    await Promise.all(Object.keys(tabs).map((lesson) => loadText(`assets/posters/tab/${lesson}.json`, "low")));
    for (const part of ["home", "lesson_page", "tab", "tools", "labs"]) {
      // A part's own file is its largest, so it comes last.
      const files = (parts[part] ?? []).toSorted((one, other) => Number(one === `${part}.wasm`) - Number(other === `${part}.wasm`));
      // One file at a time, so that whatever the user asks for next shares the connection with one at most.
      for (const file of files) await whenQuiet().then(() => loadInBackground(file));
      await glue.load_part(part);
    }
    await whenQuiet();
    // A sandboxed frame throws when it reads this property.
    if (isPublishedSite) await navigator.serviceWorker?.register("./sw.js");
  } catch {
    // A page that needs a missing part asks for it again, and shows the error.
  }
}
