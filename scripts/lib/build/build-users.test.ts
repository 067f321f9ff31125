import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { buildStartProgram, isInUse } from "./build-users.ts";

let dist: string;
beforeEach(() => {
  dist = mkdtempSync(path.join(tmpdir(), "snapkeep-dist-"));
  mkdirSync(path.join(dist, "one"));
});
afterEach(() => rmSync(dist, { recursive: true, force: true }));

it("a build is in use while a server runs from it, and not after its end", () => {
  const program = path.join(dist, "main.mjs");
  writeFileSync(program, buildStartProgram("one"));
  const usage = new URL("./build-users.ts", import.meta.url).href;
  writeFileSync(
    path.join(dist, "one", "main.mjs"),
    `import { isInUse } from ${JSON.stringify(usage)};\nprocess.stdout.write(String(isInUse(new URL(".", import.meta.url))));`,
  );
  expect(isInUse(path.join(dist, "one"))).toBe(false);
  expect(String(spawnSync(process.execPath, [program]).stdout)).toBe("true");
  expect(isInUse(path.join(dist, "one"))).toBe(false);
});
