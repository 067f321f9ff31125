import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { readEnv } from "#core/kernel/env.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { runInProcess } from "#testing/command-in-process.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { noteSecret } from "#testing/evidence.ts";
import { migrationsFolder } from "#testing/fresh-records.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { startRuntime } from "#testing/runtime.ts";
import { rotateKeyAndEndSessions } from "./rotate.ts";

type Variables = Record<string, string>;
const fixture = makeTempFolder("snapkeep-rotated-backups-");
let consul: SingleServer;
beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
});
afterAll(async () => {
  await consul?.stop();
  removeTempFolder(fixture);
});

const start = (dataFolder: string, env: Variables) =>
  startRuntime({ consulAddress: consul.server.httpAddress, dataFolder, env });

/** Backs up, rotates, and backs up again. */
async function backUpAround(name: string, before: Variables, after: Variables, isEncrypted: boolean) {
  const [dataFolder, disk, kit] = [
    path.join(fixture, name),
    path.join(fixture, `${name}-disk`),
    path.join(fixture, `${name}-kit`),
  ];
  for (const folder of [dataFolder, disk]) mkdirSync(folder);
  const first = await start(dataFolder, before);
  const { id } = await first.execute("copies.saveDestination", {
    encryption: "none",
    name,
    config: { kind: "folder", path: disk },
  });
  if (isEncrypted) {
    const { recoveryKey } = await first.execute("copies.beginKeys", { id });
    await first.execute("copies.confirmKeys", { id, recoveryKey });
    writeFileSync(kit, recoveryKey);
  }
  await first.runtime.copy();
  await first.runtime.backUp();
  await first.stop();
  // `--at` has whole seconds.
  const second = new Date().toISOString().slice(0, 19);
  await expect.poll(() => new Date().toISOString().slice(0, 19)).not.toBe(second);

  const env = readEnv({ SNAPKEEP_DATA: dataFolder, ...before, SNAPKEEP_NEW_SECRET: after.SNAPKEEP_SECRET });
  const rotation = await rotateKeyAndEndSessions({ env, migrationsFolder, log: createLogger("silent") });
  expect(rotation.destinations).toMatchObject([{ name, hasBackups: true, isEncrypted }]);
  const next = await start(dataFolder, after);
  await next.runtime.copy();
  await next.runtime.backUp();
  const [destination] = (await next.execute("copies.destinations", {}).finally(next.stop)).destinations;
  expect(destination).toMatchObject({ hold: null, fault: null, backup: { fault: null } });
  const owners = readdirSync(path.join(disk, "snapkeep-database")).map((series) => series.slice(-17));
  expect(owners).toEqual([owners[0], owners[0]]);

  /** @returns the output, and whether the restored database is from after the rotation. */
  async function restore(to: string, its: Variables, args: string[] = []) {
    const folder = path.join(fixture, `${name}-${to}`);
    const commandArgs = [
      "backup",
      "--restore",
      disk,
      ...(isEncrypted ? ["--recovery-key", kit] : []),
      ...args,
    ];
    const { code, out, errors } = await runInProcess(folder, commandArgs, its);
    expect({ code, errors }).toEqual({ code: 0, errors: "" });
    const restored = await start(folder, its);
    try {
      expect((await restored.execute("audit.verify", {})).state).toBe("intact");
      expect((await restored.execute("copies.destinations", {})).destinations[0]?.place).toBe(disk);
      const isRotated = (await restored.auditRows()).some(({ action }) => action === "key.rotate");
      return { out, isRotated, folder };
    } finally {
      await restored.stop();
    }
  }
  return { restore, rotation, second };
}

it("with SNAPKEEP_SECRET, a rotation begins a new series, and each key restores its own", async () => {
  const old = { SNAPKEEP_SECRET: noteSecret("the-key-before-the-rotation-0123456789") };
  const next = { SNAPKEEP_SECRET: noteSecret("the-key-after-the-rotation-0123456789") };
  const { restore } = await backUpAround("plain", old, next, false);
  expect(await restore("new", next)).toMatchObject({ isRotated: true });
  expect(await restore("old", old)).toMatchObject({
    isRotated: false,
    out: expect.stringContaining("If the key was rotated"),
  });
});

it("with secret.key, the same recovery kit restores both series, each with its key", async () => {
  const { restore, rotation, second } = await backUpAround("encrypted", {}, {}, true);
  const readKeyFile = (folder: string) => readFileSync(path.join(folder, "secret.key"), "utf8");
  const [next, old] = [await restore("new", {}), await restore("old", {}, ["--at", second])];
  expect([next.isRotated, old.isRotated]).toEqual([true, false]);
  expect(readKeyFile(next.folder)).toBe(readFileSync(rotation.keyFile ?? "", "utf8"));
  expect(readKeyFile(old.folder)).toBe(readFileSync(rotation.oldKeys[0]?.file ?? "", "utf8"));
});
