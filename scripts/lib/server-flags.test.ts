import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { toRepoPath } from "./paths.ts";
import { serverEnvironment, serverFlags } from "./server-flags.mjs";

it("`npm start` uses the same Node flags and variables as the demo and the benchmark", () => {
  const { scripts } = JSON.parse(readFileSync(toRepoPath("package.json"), "utf8"));
  const environment = Object.entries(serverEnvironment).map(([name, value]) => `${name}=${value}`);
  expect(scripts.start).toBe(
    ["exec env", ...environment, "node", ...serverFlags, "scripts/start.mjs"].join(" "),
  );
});
