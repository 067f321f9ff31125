import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";

const inRepo = (name: string): string => fileURLToPath(new URL(`../${name}`, import.meta.url));

/** Runs before the first test that needs the built app. Does nothing if the build is up to date. */
export function setup(): void {
  execFileSync(process.execPath, [inRepo("scripts/build.ts")], { stdio: "inherit" });
}

/** @throws in a test that could run with an outdated build, or if there is none. */
export function builtProgram(name: "main" | "snapkeep" | "snapkeep-admin"): string {
  if (process.env.TEST_WITHOUT_BUILD !== undefined)
    throw new Error("This test uses the built app. Add its file to `needBuild` in vitest.config.ts.");
  const file = inRepo(`dist/${name}.mjs`);
  if (!existsSync(file)) throw new Error(`${file} is missing. Run \`npm run build\` first.`);
  return file;
}
