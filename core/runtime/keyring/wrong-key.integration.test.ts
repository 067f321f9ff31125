import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import path from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { readEnv } from "#core/kernel/env.ts";
import { isAppError } from "#core/kernel/errors.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { noteSecret } from "#testing/evidence.ts";
import { migrationsFolder } from "#testing/fresh-records.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { startRuntime } from "#testing/runtime.ts";
import { buildRuntime } from "../build.ts";

let dataFolder: string;
let keyFile: string;
const other = noteSecret("a key of another Snapkeep, long enough");

beforeEach(async () => {
  dataFolder = makeTempFolder("snapkeep-key-");
  keyFile = path.join(dataFolder, "secret.key");
  await startAndVerifyChain();
});
afterEach(() => removeTempFolder(dataFolder));

const start = (env: Record<string, string> = {}) =>
  startRuntime({ consulAddress: "http://127.0.0.1:1", dataFolder, env });

/** Starts Snapkeep, writes an audit entry, verifies the hash chain and stops. */
async function startAndVerifyChain(env: Record<string, string> = {}): Promise<string> {
  const snapkeep = await start(env);
  try {
    await snapkeep.execute("audit.verify", {});
    return (await snapkeep.execute("audit.verify", {})).state;
  } finally {
    await snapkeep.stop();
  }
}

async function refusal(env: Record<string, string> = {}): Promise<string> {
  try {
    await (await start(env)).stop();
  } catch (error) {
    return isAppError(error) ? `${error.code}: ${error.userMessage}` : `fault: ${String(error)}`;
  }
  return "started";
}

describe("without the key of its database, the server doesn't start, and the audit log stays intact", () => {
  it("if the key file is missing: it shows the expected path, and creates no other key", async () => {
    const aside = `${keyFile}.aside`;
    renameSync(keyFile, aside);
    const text = await refusal();
    expect(text).toMatch(/^conflict: The database in .+ was encrypted with another key\./);
    expect(text).toContain(`SNAPKEEP_SECRET is not set, and ${keyFile} doesn't exist.`);
    expect(text).toContain("SNAPKEEP_KEY_LOST=true");
    expect(existsSync(keyFile)).toBe(false);
    renameSync(aside, keyFile);
    expect(await startAndVerifyChain()).toBe("intact");
  });

  it("if the key file has another key", async () => {
    const right = readFileSync(keyFile);
    writeFileSync(keyFile, other);
    expect(await refusal()).toContain(`the key in ${keyFile} doesn't match`);
    writeFileSync(keyFile, right);
    expect(await startAndVerifyChain()).toBe("intact");
  });

  it("if SNAPKEEP_SECRET hides the right key file: it says that the file has the right key", async () => {
    expect(await refusal({ SNAPKEEP_SECRET: other })).toContain(
      `The key in SNAPKEEP_SECRET doesn't match. The correct key is in ${keyFile}. Unset SNAPKEEP_SECRET.`,
    );
    expect(await startAndVerifyChain()).toBe("intact");
  });

  it("and doesn't migrate the database of an older version, so that version can still use it", async () => {
    const newer = path.join(dataFolder, "migrations");
    cpSync(migrationsFolder, newer, { recursive: true });
    mkdirSync(path.join(newer, "29990101000000_newer"));
    writeFileSync(
      path.join(newer, "29990101000000_newer", "migration.sql"),
      'CREATE TABLE "Newer" ("id" TEXT);',
    );
    const env = readEnv({ SNAPKEEP_DATA: dataFolder, SNAPKEEP_SECRET: other });
    const upgrade = buildRuntime({ env, log: createLogger("silent"), migrationsFolder: newer });
    await expect(upgrade).rejects.toThrow("The key in SNAPKEEP_SECRET doesn't match.");
    expect(readdirSync(dataFolder).filter((name) => name.includes(".before-"))).toEqual([]);
    // This version starts only if the newer migration wasn't applied.
    expect(await startAndVerifyChain()).toBe("intact");
  });
});

it("without the old key, one confirmation is enough: it starts, shows the break, and doesn't ask again", async () => {
  rmSync(keyFile);
  expect(await startAndVerifyChain({ SNAPKEEP_KEY_LOST: "true" })).toBe("broken");
  const again = await start();
  expect((await again.execute("audit.verify", {})).state).toBe("broken");
  await again.stop();
  // Only the loss of this key is accepted, not another one.
  writeFileSync(keyFile, other);
  expect(await refusal()).toContain("was encrypted with another key");
});
