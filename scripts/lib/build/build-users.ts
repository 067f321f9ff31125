import { readdirSync } from "node:fs";
import { isRunning } from "../../../testing/programs/is-running.ts";

const prefix = ".used-by-";

/** The program `dist/main.mjs`: it starts a build, and notes there that it uses it. */
export const buildStartProgram = (name: string): string => `// The latest build.
import { writeFileSync } from "node:fs";

try {
  writeFileSync(new URL("./${name}/${prefix}" + process.pid, import.meta.url), "");
} catch {
  // Without write access, there are no further builds here either.
}
await import("./${name}/main.mjs");
`;

/** Whether a server runs from a build. It still needs its files, for example to verify the next snapshot. */
export function isInUse(folder: string): boolean {
  return readdirSync(folder)
    .filter((name) => name.startsWith(prefix))
    .some((name) => isRunning(Number(name.slice(prefix.length))));
}
