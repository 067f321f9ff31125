/**
 * Tests run much code only a few hundred times, so optimizing it costs more than it saves. With a higher threshold,
 * they need a seventh less processor time, and busy loops are still optimized.
 */
const optimizeLater = [
  "--invocation-count-for-maglev=3000",
  "--invocation-count-for-turbofan=22000",
  "--wasm-tiering-budget=100000000",
];
/** A larger heap needs fewer garbage collections, and helper threads only compete with other tests. */
const collectLess = [
  "--initial-old-space-size=700",
  "--min-semi-space-size=32",
  "--max-semi-space-size=32",
  "--no-memory-reducer",
  "--no-flush-bytecode",
  "--single-threaded-gc",
];

/**
 * Flags for the Node processes of tests, and for the demo's story. Node refuses a flag that its V8 doesn't have, so later
 * versions get none.
 */
export const nodeFlags: string[] = process.versions.node.startsWith("26.")
  ? [...optimizeLater, ...collectLess]
  : [];

/** The run's compile cache, for a process that doesn't inherit the environment. */
export const compileCache = { NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE };
