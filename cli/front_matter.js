// Reads the YAML or TOML front matter of an article.
// @ts-check
import { loadToml, loadYaml } from "./libraries.js";

/**
 * @typedef {import("./problems.js").Problem} Problem
 * @typedef {{ fields?: unknown, error?: { reason: string, line: number } }} Parsed An error's line is counted in the block.
 */

/**
 * @typedef {object} FrontMatter
 * @property {number} length How many characters it takes at the start of the article.
 * @property {string} [title]
 * @property {string} [lang]
 * @property {Problem[]} problems
 */

/** Pandoc also ends YAML with three dots. */
const YAML_BLOCK = /^---[ \t]*\n((?:[^\n]*\n)*?)(?:---|\.\.\.)[ \t]*(?=\n|$)/;
const TOML_BLOCK = /^\+\+\+[ \t]*\n((?:[^\n]*\n)*?)\+\+\+[ \t]*(?=\n|$)/;
/** A name and its separator, after any comments and blank lines. */
const FIRST_FIELD = /^(?:[ \t]*(?:#.*)?\n)*[ \t]*["']?[\w.-]+["']? *[:=]/;
const FENCE = /^(```|~~~)/m;
/** @type {FrontMatter} */
const NONE = { length: 0, problems: [] };

/**
 * @param {string} source With line feeds only.
 * @returns {Promise<FrontMatter>}
 */
export async function readFrontMatter(source) {
  const isToml = source.startsWith("+++");
  const [whole, block] = (isToml ? TOML_BLOCK : YAML_BLOCK).exec(source) ?? [];
  if (whole === undefined) return NONE;
  const { fields, error } = await (isToml ? parseToml(block) : parseYaml(block));
  if (isTable(fields)) return { length: whole.length, ...knownFields(fields) };

  // Three dashes may also be a rule, or the start of a slide.
  const isMarkdown = !isToml && (!FIRST_FIELD.test(block) || FENCE.test(block));
  if (isMarkdown) return NONE;
  const { reason, line } = error ?? { reason: "Expected lines of the form name: value", line: 1 };
  const message = `The front matter is not valid ${isToml ? "TOML" : "YAML"}: ${reason}.`;
  const hint = `Put a value that contains punctuation in quotes, as in title${isToml ? " =" : ":"} "Week 3: Groups".`;
  return { length: whole.length, problems: [{ severity: "error", line: line + 1, message, hint }] };
}

/**
 * @param {string} block
 * @returns {Promise<Parsed>}
 */
async function parseYaml(block) {
  const yaml = await loadYaml();
  try {
    // The failsafe schema keeps a title such as 1.10 as it is written.
    return { fields: yaml.parse(block, { schema: "failsafe", customTags: ["null"], merge: true, logLevel: "error" }) ?? {} };
  } catch (error) {
    const { message, linePos } = /** @type {import("yaml").YAMLError} */ (error);
    return { error: { reason: message.replace(/ at line \d.*/s, ""), line: linePos?.[0].line ?? 1 } };
  }
}

/**
 * @param {string} block
 * @returns {Promise<Parsed>}
 */
async function parseToml(block) {
  const toml = await loadToml();
  try {
    return { fields: toml.parse(block) };
  } catch (error) {
    const { message, line } = /** @type {import("smol-toml").TomlError} */ (error);
    return { error: { reason: message.replace(/^Invalid TOML document: |\n.*/gs, ""), line } };
  }
}

/**
 * @param {unknown} value
 * @returns {value is Record<string, unknown>}
 */
function isTable(value) {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** @param {Record<string, unknown>} fields */
function knownFields(fields) {
  /** @type {Problem[]} */
  const problems = [];
  const textOf = (/** @type {string} */ name) => {
    const value = fields[name] ?? "";
    if (typeof value !== "object") return String(value).replace(/[ \p{Cc}]+/gu, " ").trim() || undefined;
    problems.push({ severity: "warning", line: 1, message: `The front matter's ${name} is ignored, because it is not text.`, hint: "Put it in quotes." });
    return undefined;
  };
  return { title: textOf("title"), lang: textOf("lang"), problems };
}
