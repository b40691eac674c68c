// The Share dialog's buttons that save a web page or a SCORM package. This script is published by itself, so it must
// share no state with the site's scripts.
// @ts-check
import { offlinePage, readRuntime, widgetArticle } from "./page.js";
import { formerIdAttribute, releasedText } from "./released_ids.js";
import { scormPackage } from "./scorm_package.js";

const KEEP_URL_MS = 60_000;
/** In characters. File systems allow 255 bytes. */
const NAME_LENGTH_MAX = 50;
let isWorking = false;

/** @param {HTMLElement} button Its `data-save` holds the kind of file, the title, the widget's attributes, the page's own text and the figure's source. */
export async function savePage(button) {
  const status = button.closest(".share-offer")?.querySelector("[role=status]");
  if (isWorking || !status) return;
  isWorking = true;
  const { isScorm, title, attributes, text, source } = JSON.parse(button.dataset.save ?? "");
  const kind = isScorm ? "package" : "page";
  status.textContent = `Making the ${kind} …`;
  try {
    if (isScorm && source) {
      const own = Object.fromEntries(attributes);
      attributes.push(...formerIdAttribute(own, "", new Map([[own.figure, releasedText(source, true)]])));
    }
    const article = { ...widgetArticle(title, attributes), languages: { used: [text.language], text } };
    const runtime = readRuntime(await selfContainedPage());
    // The development server has the zip library only after it has made the self-contained page.
    const content = isScorm ? scormPackage(await import("./fflate.js"), runtime, article) : offlinePage(runtime, article);
    const file = new Blob([content], { type: isScorm ? "application/zip" : "text/html" });
    const name = stem(article.title) + (isScorm ? "-scorm.zip" : ".html");
    offer(name, file);
    status.textContent = `Saved ${name} (${(file.size / 1e6).toFixed(1)} MB).`;
  } catch (error) {
    status.textContent = `Cannot make the ${kind}. ${error instanceof Error ? error.message : error}`;
  } finally {
    isWorking = false;
  }
}

/** @param {string} title */
function stem(title) {
  const words = [...title.toLowerCase()].slice(0, NAME_LENGTH_MAX).join("").match(/[\p{L}\p{M}\p{N}]+/gu);
  return words?.join("-") ?? "figure";
}

async function selfContainedPage() {
  if (document.getElementById("logarium-files")) return document.body.innerHTML;
  /** @returns {never} */
  const fail = () => {
    throw new Error("Check the connection and try again.");
  };
  const response = await fetch("embed.html", { cache: "no-cache" }).catch(fail);
  if (!response.ok) throw new Error(`The server answered ${response.status} for embed.html, which only a full copy of Logarium has.`);
  return response.text().catch(fail);
}

/**
 * @param {string} download The file's name.
 * @param {Blob} content
 */
function offer(download, content) {
  const href = URL.createObjectURL(content);
  Object.assign(document.createElement("a"), { href, download }).click();
  setTimeout(() => URL.revokeObjectURL(href), KEEP_URL_MS);
}
