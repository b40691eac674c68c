// Loads the libraries that only some commands need. The package has them inside it, but a checkout may not.
// @ts-check
import { Failure, errorCode } from "./errors.js";

export const loadBidi = () => import("bidi-js").catch(explainMissing);

export const loadFflate = () => import("fflate").catch(explainMissing);

export const loadParse5 = () => import("parse5").catch(explainMissing);

export const loadMarkdownIt = () => import("markdown-it").catch(explainMissing);

export const loadYaml = () => import("yaml").catch(explainMissing);

export const loadToml = () => import("smol-toml").catch(explainMissing);

export const loadSirv = () => import("sirv").catch(explainMissing);

export const loadTinyglobby = () => import("tinyglobby").catch(explainMissing);

export const loadResvg = () => import("@resvg/resvg-wasm").catch(explainMissing);

/**
 * @param {unknown} error
 * @returns {never}
 */
function explainMissing(error) {
  if (errorCode(error) !== "ERR_MODULE_NOT_FOUND") throw error;
  throw new Failure("A library is missing. Run `npm ci` in Logarium's repository, and pack it again if you installed a tarball.");
}
