import { defineConfig } from "vitest/config";

const test = {
  include: ["testing/nth-fault/nth-fault.soak.ts"],
  setupFiles: ["testing/each-file.ts"],
  fsModuleCache: true,
  testTimeout: 2 * 3_600_000,
  hookTimeout: 240_000,
};

export default defineConfig({
  test: {
    projects: [
      { test: { ...test, name: "sqlite", env: {}, globalSetup: ["testing/bundled-programs.ts"] } },
      { test: { ...test, name: "postgresql", env: {}, globalSetup: ["testing/on-postgresql.ts"] } },
    ],
  },
});
