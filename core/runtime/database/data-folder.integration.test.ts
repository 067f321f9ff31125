import { chmodSync, readdirSync, statSync } from "node:fs";
import path from "node:path";
import { expect, it } from "vitest";
import { readEnv } from "#core/kernel/env.ts";
import { writeArchive } from "#testing/data/archive-writer.ts";
import { migrationsFolder } from "#testing/fresh-records.ts";
import { clusterId, newDataFolder, startRuntime, testEnv } from "#testing/runtime.ts";
import { uploadArchive } from "#testing/upload-archive.ts";
import { checkInstallation } from "../doctor/check-installation.ts";

const readMode = (file: string): number => statSync(file).mode & 0o777;

it("an existing data folder keeps its permissions, with a warning, and other users can read nothing in it", async () => {
  const dataFolder = newDataFolder();
  chmodSync(dataFolder, 0o755);
  const snapkeep = await startRuntime({ consulAddress: "http://127.0.0.1:1", dataFolder });
  await uploadArchive(snapkeep, writeArchive({}), { clusterId, datacenter: "dc1" });
  expect(readMode(dataFolder)).toBe(0o755);
  const words = `Other users of this host can open the data folder ${dataFolder} (mode 755). Run: chmod o-rwx '${dataFolder}'`;
  expect(snapkeep.logLines.filter((line) => line.includes(words))).toHaveLength(1);
  const names = readdirSync(dataFolder, { recursive: true }).map(String);
  expect(names.filter((name) => (readMode(path.join(dataFolder, name)) & 0o077) !== 0)).toEqual([
    // Empty, because it only serves as a lock.
    "instance.lock",
  ]);
  await snapkeep.stop();

  const findings = async () => {
    const env = readEnv(testEnv({ consulAddress: "" }, dataFolder));
    const texts: string[] = [];
    for await (const { text } of checkInstallation({ env, migrationsFolder })) texts.push(text);
    return texts;
  };
  expect(await findings()).toContain(words);
  chmodSync(dataFolder, 0o750);
  expect(await findings()).not.toContain(words);
  await snapkeep.remove();
});
