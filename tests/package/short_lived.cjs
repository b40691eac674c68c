// Loaded into each Node process of the teacher's machine. A command ends before most of its optimized wasm code would
// run, so V8 is told to optimize only the hottest functions. `NODE_OPTIONS` does not accept the flag itself.
require("node:v8").setFlagsFromString("--wasm-tiering-budget=100000000");
