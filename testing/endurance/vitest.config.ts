import { defineConfig } from "vitest/config";
import { nodeFlags } from "../node-flags.ts";

export default defineConfig({
  test: {
    include: ["testing/endurance/endurance.soak.ts"],
    setupFiles: ["testing/each-file.ts"],
    execArgv: nodeFlags,
    fsModuleCache: true,
    testTimeout: 2 * 3_600_000,
    hookTimeout: 240_000,
  },
});
