// The text of a valid lesson file as it may be published, without the values of unknown configs.
// @ts-check

// Strings are matched so that entries inside them are passed over. One pattern serves TOML and JSON.
const STRINGS = [/"""(?:\\.|[^\\])*?"{3,5}/, /'''.*?'{3,5}/, /"[^"\\]*(?:\\.[^"\\]*)*"/, /'[^']*'/];
const STRING = STRINGS.map(({ source }) => source).join("|");
const KEY = /"[\w.-]+"|'[\w.-]+'|(?<![\w.-])[\w.-]+/;
const ENTRY_OR_STRING = new RegExp(`(${KEY.source})(\\s*[=:]\\s*)(?:${STRING}|[\\w.+-]+)|${STRING}`, "gs");

/**
 * Replaces the values of the configs with these names, in a text without comments. A name without a dot is left alone,
 * because it may also be a field of the lesson.
 * @param {string} text
 * @param {string[]} names
 */
export function withoutValues(text, names) {
  return text.replace(ENTRY_OR_STRING, (whole, /** @type {string | undefined} */ key, separator) => {
    const bare = key?.replace(/^["']|["']$/g, "") ?? "";
    const isListed = names.some((name) => name.includes(".") && (bare === name || bare.endsWith(`.${name}`)));
    return isListed ? `${key}${separator}"(not stored)"` : whole;
  });
}
