// The files that are generated from the Rust types, and what they should contain.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";

import { setting } from "../node/setting.mjs";
import { declarations } from "./declarations.mjs";
import { lessonSchema, scenarioSchema } from "./file_schemas.mjs";

const DECLARATIONS = "web/logarium.d.ts";
const MARKER = "// Everything below is generated from the Rust types by `cargo xtask types`. Do not edit it.";

/** The text of each file, by its path in the repository. */
export async function generatedFiles() {
  const schemas = JSON.parse(execFileSync(setting("LOGARIUM_SCHEMAS"), { encoding: "utf8" }));
  const [handWritten, generated] = readFileSync(DECLARATIONS, "utf8").split(MARKER);
  if (generated === undefined) throw new Error(`${DECLARATIONS} has lost this line: ${MARKER}`);
  const json = ({ definitions, ...root }) => `${JSON.stringify({ ...root, definitions }, null, 2)}\n`;
  return {
    [DECLARATIONS]: `${handWritten}${MARKER}\n\n${await declarations(schemas)}`,
    "static/lesson.schema.json": json(lessonSchema(schemas)),
    "static/scenario.schema.json": json(scenarioSchema(schemas)),
  };
}
