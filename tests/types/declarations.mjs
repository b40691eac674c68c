// Turns the schemas of the API's data into TypeScript declarations.
import { compile } from "json-schema-to-typescript";

import { ref, tidy, walk } from "./schema.mjs";

/** Returns the generated part of `logarium.d.ts`. */
export async function declarations({ inputs, outputs, views }) {
  // A type that goes both ways is declared as an input, in which fields that have a default are optional.
  const definitions = { ...tidy(outputs).definitions, ...tidy(inputs).definitions, View: structuredClone(views) };
  matchApi(definitions);
  keepDocumented(definitions);
  walk({ definitions }, simplify);
  const options = { bannerComment: "", additionalProperties: false, unreachableDefinitions: true, style: { printWidth: 120 } };
  const text = await compile({ type: "object", definitions }, "Root", options);
  return text
    .replace("export interface Root {}\n", "")
    .replace(/^ \* This interface was referenced by .*\n.*\n/gm, "")
    .replace(/^ +\* @(min|max)Items .*\n/gm, "")
    .replace(/^ +\*\n(?= +\*\/)/gm, "")
    .replace(/\/\*\*\n *\* (.*)\n *\*\//g, "/** $1 */")
    .replace(/\n+(?=\/\*\*)/g, "\n\n")
    .trimStart();
}

/** What the derives cannot know about the values that JavaScript gets. */
function matchApi({ Event, LogRecord, RecordOrigin }) {
  const sentence = { type: "string", description: "The event in plain English. The wording may change between releases." };
  // Optional, so that a program can build an event with `sentence` alone.
  const description = { type: "string", description: "The same text as `sentence`. The API always sets it." };
  const common = { type: "object", properties: { ...Event.properties, sentence, description }, required: [...Event.required, "sentence"] };
  for (const key of ["type", "properties", "required", "anyOf"]) delete Event[key];
  Event.allOf = [common, ref("EventKind")];
  // These fields are absent together, and some of them can also be null.
  Object.assign(LogRecord.properties, structuredClone(RecordOrigin.properties));
}

/** Where the documented declarations differ from the Rust types. Programs that follow them must keep compiling. */
function keepDocumented({ Preload, TransactionEvent }) {
  Preload.required = ["partition"];
  TransactionEvent.oneOf.push(ref("GroupEvent"));
}

/** Rewrites one schema so that its declaration is short and keeps its documentation. */
function simplify(schema) {
  // A `$ref` with a description of its own would be declared again under a numbered name.
  if (schema.$ref) schema.tsType = schema.$ref.split("/").pop();
  if (Object.keys(schema).join() === "description") schema.tsType = "unknown";
  delete schema.$ref;
  // Required fields come first, in their Rust order.
  if (schema.properties) {
    const required = Object.fromEntries((schema.required ?? []).map((name) => [name, null]));
    schema.properties = { ...required, ...schema.properties };
  }
  // The values of a union cannot have doc comments, so the union lists them.
  if (schema.oneOf?.every((value) => "const" in value)) {
    const values = schema.oneOf.map((value) => `- \`${value.const}\`: ${value.description}`);
    schema.description = [schema.description, ...values].join("\n");
    schema.enum = schema.oneOf.map((value) => value.const);
    delete schema.oneOf;
  }
}
