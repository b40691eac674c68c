// ESLint's settings. `cargo xtask test scripts` runs ESLint, and then `tsc` with tsconfig.json.
import js from "@eslint/js";
import { defineConfig, globalIgnores } from "eslint/config";
import globals from "globals";
import typescript from "typescript-eslint";

// Scripts from before the project used ESLint and `tsc`. Do not add to this list.
const EXEMPT = [
  "tests/bench/run.mjs",
  "tests/bench/wasm.mjs",
  "tests/browser/chromium.mjs",
  "tests/browser/server.mjs",
  "tests/browser/stage.mjs",
  "tests/browser/suites/assign.mjs",
  "tests/browser/suites/embed_page.mjs",
  "tests/browser/suites/first_page.mjs",
  "tests/browser/suites/keys.mjs",
  "tests/browser/suites/runner.mjs",
  "tests/browser/suites/single_file.mjs",
  "tests/browser/suites/stage.mjs",
  "tests/browser/suites/widget.mjs",
  "tests/wasm/run.mjs",
  "tests/wasm/suites/api.mjs",
  "tests/wasm/suites/determinism.mjs",
  "tests/wasm/suites/module.mjs",
  "web/element.js",
  "web/element_styles.js",
  "web/element_watch.js",
  "web/embed.js",
  "web/instance.js",
  "web/logarium.d.ts",
  "web/logarium.js",
  "web/main.js",
];

// `tsc` checks a JavaScript file only if the file asks for it, which lets new scripts import exempt ones.
const requireTypeCheck = {
  meta: { messages: { missing: "Add a `// @ts-check` line before the code, so that tsc checks this file." } },
  create: (context) => ({
    Program(program) {
      const comments = context.sourceCode.getCommentsBefore(program.body[0] ?? program);
      if (!comments.some(({ type, value }) => type === "Line" && value.trim() === "@ts-check")) {
        context.report({ loc: { line: 1, column: 0 }, messageId: "missing" });
      }
    },
  }),
};

export default defineConfig(
  // The check of released behavior keeps its own style.
  globalIgnores(["target", "dist", "tests/browser/artifacts", "tests/released/check.mjs", ...EXEMPT]),
  js.configs.recommended,
  { files: ["**/*.{ts,mts}"], extends: [typescript.configs.recommended] },
  {
    languageOptions: { globals: globals.browser },
    rules: { eqeqeq: ["error", "smart"], "no-var": "error", "prefer-const": "error" },
  },
  {
    files: ["{web,crates,static,cli}/**/*.{js,mjs}"],
    plugins: { logarium: { rules: { "require-type-check": requireTypeCheck } } },
    rules: { "logarium/require-type-check": "error" },
  },
  { files: ["cli/**"], languageOptions: { globals: globals.node } },
  {
    // Tests run in Node and send functions to the page, so they see the globals of both.
    files: ["tests/**", "*.mjs"],
    languageOptions: { globals: globals.node },
    // Playwright requires a fixture without dependencies to take `{}`.
    rules: { "no-empty-pattern": ["error", { allowObjectPatternsAsParameters: true }] },
  },
);
