// The one stylesheet that all widgets of a page share, made from the site's own style files.
// No rule is written here.

const FILES = [
  "styles/tokens.css",
  "styles/base.css",
  "styles/controls.css",
  "styles/stage.css",
  "styles/figure.css",
  "styles/time_bar.css",
  "styles/panels.css",
  "styles/terminal.css",
  "styles/pages.css",
  "styles/steps.css",
  "styles/lab.css",
  "styles/size.css",
  "styles/assign.css",
  "styles/widget.css",
  "styles/practice.css",
];

let sheet = null;

// Gives a shadow root the shared stylesheet.
export async function adoptStyles(shadow, loadText) {
  sheet ??= make(loadText).catch((error) => {
    sheet = null;
    throw error;
  });
  const shared = await sheet;
  if (!shadow.adoptedStyleSheets.includes(shared)) shadow.adoptedStyleSheets.push(shared);
}

async function make(loadText) {
  const [fonts, ...texts] = await Promise.all(["styles/fonts.css", ...FILES].map((file) => loadText(file)));
  registerFonts(fonts);
  const shared = new CSSStyleSheet();
  const [tokens, ...rules] = texts.map((text) => inside(text));
  shared.replaceSync([settable(tokens), ...rules].join("\n"));
  return shared;
}

// `@font-face` has no effect inside a shadow root. Our own pages have the fonts already.
function registerFonts(rules) {
  if ([...document.fonts].some(({ family }) => family.includes("Logarium Inter"))) return;
  const fonts = new CSSStyleSheet();
  fonts.replaceSync(rules.replace(/url\(\.\.\/([^)]+)\)/g, (_, path) => `url("${new URL(`./${path}`, import.meta.url)}")`));
  document.adoptedStyleSheets.push(fonts);
}

// Rules for the page's root hold for the widget.
function inside(text) {
  return text.replace(/:root\[([^\]]*)\]/g, ":host([$1])").replace(/:root/g, ":host");
}

// Every token can be set from outside as `--logarium-NAME`.
function settable(tokens) {
  return tokens.replace(/--([a-z0-9-]+):\s*([^;]+);/g, "--$1: var(--logarium-$1, $2);");
}
