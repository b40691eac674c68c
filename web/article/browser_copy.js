// The browser's copies of learners' attempts, which its tabs share.
//
// A platform reads its stored values only when a tab opens. Without a copy, an older tab would overwrite what a newer
// one has saved, and the answers that could not be saved would be gone when the learner opens the activity again.
// The copies are in IndexedDB, because Moodle clears local storage at every sign-in (`core/storage_validation`).
// @ts-check

/** @typedef {import("./attempt.js").Copy} Copy */

const NAME = "logarium.scorm";
const STORE = "attempts";
const COPIES_MAX = 200;
/** The article waits for its copy, but not for ever. */
const OPEN_TIMEOUT_MS = 5000;

/**
 * @template Result
 * @param {IDBRequest<Result>} request
 * @returns {Promise<Result>}
 */
function resultOf(request) {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

/**
 * Commits a transaction, and returns whether it was stored.
 * @param {IDBTransaction} transaction
 * @returns {Promise<boolean>}
 */
function commit(transaction) {
  return new Promise((resolve) => {
    transaction.oncomplete = () => resolve(true);
    transaction.onabort = () => resolve(false);
    transaction.commit();
  });
}

/** @returns {Promise<IDBDatabase>} */
function openDatabase() {
  const request = indexedDB.open(NAME);
  request.onupgradeneeded = () => request.result.createObjectStore(STORE, { keyPath: "id" });
  return Promise.race([resultOf(request), new Promise((_, reject) => setTimeout(reject, OPEN_TIMEOUT_MS))]);
}

export class BrowserCopies {
  /** Whether the browser has accepted the latest copy. */
  isKept = false;
  /** Called with each copy that another tab has written. @type {(copy: Copy) => void} */
  onCopy = () => {};
  /** @type {IDBDatabase | null} */
  #database = null;
  /** @type {BroadcastChannel | null} */
  #tabs = null;

  constructor() {
    try {
      this.#tabs = new BroadcastChannel(NAME);
      this.#tabs.onmessage = ({ data }) => this.onCopy(data);
    } catch {
      // A browser that refuses storage to a frame may refuse channels too.
    }
  }

  /**
   * Chooses this visit's copy and stores it in one transaction, so that tabs which open together choose the same.
   * @template {{ copy: Copy, replacedId?: string }} Choice
   * @param {(copies: Copy[]) => Choice} choose It gets the latest copy first, and none if the browser refuses storage.
   */
  async claim(choose) {
    let choice;
    try {
      this.#database = await openDatabase();
      const store = this.#store("readwrite");
      /** @type {Copy[]} */
      const copies = await resultOf(store.getAll());
      copies.sort((one, other) => other.openedAt - one.openedAt);
      choice = choose(copies);
      for (const { id } of copies.slice(COPIES_MAX - 1)) store.delete(id);
      if (choice.replacedId) store.delete(choice.replacedId);
      store.put(choice.copy);
      this.isKept = await commit(store.transaction);
    } catch {
      this.isKept = false;
    }
    return choice ?? choose([]);
  }

  /**
   * Passes a copy to the other tabs, and stores it.
   * @param {Copy} copy
   */
  async write(copy) {
    try {
      this.#tabs?.postMessage(copy);
      const store = this.#store("readwrite");
      store.put(copy);
      this.isKept = await commit(store.transaction);
    } catch {
      this.isKept = false;
    }
  }

  /** Reads the copies again, because a page in the back-forward cache receives no messages. */
  async catchUp() {
    try {
      for (const copy of await resultOf(this.#store("readonly").getAll())) this.onCopy(copy);
    } catch {
      this.isKept = false;
    }
  }

  /** @param {IDBTransactionMode} mode */
  #store(mode) {
    if (!this.#database) throw new Error("The browser refuses storage.");
    return this.#database.transaction(STORE, mode).objectStore(STORE);
  }
}
