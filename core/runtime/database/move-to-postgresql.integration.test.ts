import { execFile } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { bundledProgram } from "#testing/bundled-programs.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { layFreshRecords } from "#testing/fresh-records.ts";
import { makeTempFolder } from "#testing/leftovers.ts";
import { clusterId, startRuntime } from "#testing/runtime.ts";
import { type Postgres, startPostgres } from "#testing/servers/postgres.ts";

const run = promisify(execFile);
const dc = { clusterId, datacenter: "dc1" };

let consul: SingleServer;
let postgres: Postgres;
beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  postgres = await startPostgres();
});
afterAll(async () => {
  await consul?.stop();
  await postgres?.stop();
});

const open = (dataFolder: string) => startRuntime({ consulAddress: consul.server.httpAddress, dataFolder });

const move = async (dataFolder: string, to: string, ...flags: string[]) =>
  run(process.execPath, [await bundledProgram("snapkeep-admin"), "records", "--to", to, ...flags], {
    env: { NODE_ENV: "test", PATH: process.env.PATH, SNAPKEEP_DATA: dataFolder },
  }).then(
    ({ stdout }) => ({ code: 0, text: stdout }),
    ({ code, stderr }: { code: number; stderr: string }) => ({ code, text: stderr }),
  );

type Snapkeep = Awaited<ReturnType<typeof open>>;
/** What a user sees of an installation. */
async function readVisibleData({ execute }: Snapkeep) {
  return {
    snapshots: (await execute("snapshots.list", { limit: 100 })).rows,
    schedules: await execute("schedules.list", {}),
    entries: (await execute("audit.list", { limit: 200 })).rows.map(({ entry, hash, at, target }) => ({
      entry,
      hash,
      at,
      target,
    })),
  };
}

describe("an installation that moves to PostgreSQL", () => {
  it("keeps all data and continues its audit log, and the old file is a backup", async () => {
    const dataFolder = makeTempFolder("snapkeep-move-");
    layFreshRecords(path.join(dataFolder, "snapkeep.db"));
    const before = await open(dataFolder);
    const { id } = await before.take({ note: "naïve ⚙ 'quoted'" });
    await before.execute("snapshots.pin", { id, pinned: true });
    await before.execute("schedules.save", { ...dc, cron: "0 3 * * *" });
    const was = await readVisibleData(before);

    const url = await postgres.createDatabase();
    expect(await move(dataFolder, url)).toMatchObject({
      code: 2,
      text: expect.stringContaining("Stop it first"),
    });
    await before.stop();
    const file = readFileSync(path.join(dataFolder, "snapkeep.db"));
    const moved = await move(dataFolder, url);
    expect(moved).toMatchObject({ code: 0, text: expect.stringContaining("verifies as before") });
    expect(moved.text).toContain("no longer backs up its database");
    expect(readFileSync(path.join(dataFolder, "snapkeep.db")).equals(file)).toBe(true);

    const after = await open(dataFolder);
    const now = await readVisibleData(after);
    expect(now.snapshots).toEqual(was.snapshots);
    expect(now.schedules).toEqual(was.schedules);
    expect(now.entries.slice(-was.entries.length)).toEqual(was.entries);
    await after.take();
    expect(await after.execute("audit.verify", {})).toMatchObject({ state: "intact", broken: null });
    await after.stop();
    expect(await move(dataFolder, url)).toMatchObject({ text: expect.stringContaining("already uses") });
  });

  it("refuses a database that is in use, and keeps using SQLite", async () => {
    const url = await postgres.createDatabase();
    const folders = [0, 1].map(() => makeTempFolder("snapkeep-move-"));
    for (const folder of folders) {
      layFreshRecords(path.join(folder, "snapkeep.db"));
      const snapkeep = await open(folder);
      await snapkeep.stop();
    }
    const [first = "", second = ""] = folders;
    expect(JSON.parse((await move(first, url, "--json")).text).counts.AuditEntry).toBeTypeOf("number");
    expect(await move(second, url)).toMatchObject({
      code: 2,
      text: expect.stringContaining("already contains Snapkeep data"),
    });
    expect(existsSync(path.join(second, "database.url"))).toBe(false);
  });
});
