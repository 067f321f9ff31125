import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { findProgram } from "./find-program.ts";

/** The only folder on the PATH. */
let folder = "";
const install = (name: string, script = "") =>
  writeFileSync(path.join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
const findAge = (fetch = false) => findProgram("age", { fetch, cacheFolder: path.join(folder, "cache") });

beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), "snapkeep programs-"));
  vi.stubEnv("PATH", folder);
  vi.stubEnv("AGE_BIN", "");
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

it.each([
  ["apt-get", "sudo apt-get install age"],
  ["dnf", "sudo dnf install age"],
  ["apk", "sudo apk add age"],
  ["brew", "brew install age"],
  ["another-manager", "go install filippo.io/age/cmd/age@latest"],
])("a system with %s is told to run %s", async (manager, command) => {
  install(manager);
  await expect(findAge()).rejects.toThrow(`age is missing. Run \`${command}\`, or set AGE_BIN to its path.`);
});

it("a source that fails is named with its own error", async () => {
  install("apt-get", "echo 'E: The mirror is down' >&2; exit 100");
  await expect(findAge(true)).rejects.toThrow("Tried the distribution's package age. E: The mirror is down");
});

it("the variable wins over the PATH, and a wrong one isn't replaced silently", async () => {
  install("age", "echo 1.1.1");
  install("newer", "echo 1.2.0");
  expect(await findAge()).toEqual({ path: path.join(folder, "age"), version: "1.1.1" });
  for (const value of ["newer", ` ${folder}/newer\r`]) {
    vi.stubEnv("AGE_BIN", value);
    expect(await findAge()).toEqual({ path: path.join(folder, "newer"), version: "1.2.0" });
  }
  vi.stubEnv("AGE_BIN", "misspelled");
  await expect(findAge()).rejects.toThrow("AGE_BIN names misspelled");
});

it("a test run ends in its first step, and names every program that it lacks", () => {
  install("postgres", "echo 'postgres (PostgreSQL) 14.9'");
  const env = { ...process.env, CONSUL_BIN: "none", S3_BIN: "none", POSTGRESQL_BIN: folder };
  const { status, stdout } = spawnSync(process.execPath, ["scripts/test.mjs", "--only", "postgresql"], {
    env,
    encoding: "utf8",
  });
  expect(status).toBe(1);
  expect(stdout).toMatch(/CONSUL_BIN names none.*isn't a working PostgreSQL 15\+.*\n0 passed, 1 failed\n$/s);
});
