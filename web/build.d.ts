// The module `build.js`, which xtask writes for each kind of bundle.

/** Where the site's files come from. Paths are relative to the site, without the hash in `assets/HASH/`. */
export interface Files {
  text(path: string, priority?: RequestPriority): Promise<string>;
  module(path: string, priority?: RequestPriority): Promise<WebAssembly.Module>;
  /** The address of a file, against which the URLs inside it are resolved. */
  url(path: string): URL;
  /** Only where a later deploy can replace the files. */
  updates?: Updates;
  /** They are inside a page or a bundle, or in a partial copy, so there is no site to link to. */
  lacksSite?: boolean;
}

/** See `updates.js`. */
export interface Updates {
  /** Replaces the browser's cached copy of the entry script. True if the server has another build. */
  refresh(): Promise<boolean>;
  /** Loads that other build, and gives the tag of its widget; null if there is none. */
  loadSuccessor(): Promise<string | null>;
  /** The tag for this build's widget, if an outdated build has loaded it. */
  tag?: string;
}

export const files: Files;
/** The wasm files of each part of the module. Empty in a development build, which is not split. */
export const parts: Record<string, string[]>;
/** The lessons that have a poster. */
export const posters: string[];
/** The posters of incidents, one for each cause, as `SLUG/INDEX`. */
export const incidents: string[];
/** The paths of the files that each tab of the home page waits for, by the id of its view. */
export const tabs: Record<string, string[]>;
/** Whether this is the published `index.html`, which has a service worker and starts with only some of its styles. */
export const isPublishedSite: boolean;
