/**
 * Flags for the Node processes of tests. These run much code only a few hundred times, so optimizing it costs more
 * than it saves. With a higher threshold, they need a seventh less processor time, and busy loops are still optimized.
 * Later versions of Node don't have the first flag.
 */
export const nodeFlags = process.versions.node.startsWith("20.")
  ? ["--interrupt-budget=1000000", "--wasm-tiering-budget=100000000"]
  : [];
