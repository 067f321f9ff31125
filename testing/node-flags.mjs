/**
 * Tests run much code only a few hundred times, so optimizing it costs more than it saves. With a higher threshold,
 * they need a seventh less processor time, and busy loops are still optimized.
 */
const optimizeLater = ["--interrupt-budget=1000000", "--wasm-tiering-budget=100000000"];
/** A larger heap needs fewer garbage collections, and helper threads only compete with other tests. */
const collectLess = [
  "--initial-old-space-size=700",
  "--min-semi-space-size=32",
  "--max-semi-space-size=32",
  "--no-memory-reducer",
  "--no-flush-bytecode",
  "--single-threaded-gc",
];

/** Flags for the Node processes of tests, and for the demo's story. Later versions of Node don't have all of them. */
export const nodeFlags = process.versions.node.startsWith("20.") ? [...optimizeLater, ...collectLess] : [];
