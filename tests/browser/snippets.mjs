// What an author does with a snippet from a site that is served locally.
import { expect } from "./fixtures.mjs";

/** The snippet with the address of the site that `page` shows in place of its placeholder. */
export function published(snippet, page) {
  const site = new URL(".", page.url());
  expect(snippet).not.toContain(site.host);
  return snippet.replaceAll("https://course.example/logarium/", site.href);
}
