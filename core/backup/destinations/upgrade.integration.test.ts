import { mkdirSync, renameSync, rmSync } from "node:fs";
import path from "node:path";
import Sqlite from "better-sqlite3";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { newDataFolder, startRuntime } from "#testing/runtime.ts";

let consul: SingleServer;
const fixture = makeTempFolder("snapkeep-upgrade-");
beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
});
afterAll(async () => {
  await consul?.stop();
  removeTempFolder(fixture);
});

it("a destination from before the markers that isn't mounted at the upgrade resumes once it is", async () => {
  const options = { consulAddress: consul.server.httpAddress, dataFolder: newDataFolder() };
  const disk = path.join(fixture, "disk");
  mkdirSync(disk);
  const former = await startRuntime(options);
  const config = { kind: "folder", path: disk } as const;
  await former.execute("copies.saveDestination", { encryption: "none", name: "disk", config });
  await former.take();
  await former.runtime.copy();
  await former.stop();
  rmSync(path.join(disk, "snapkeep-destination.json"));
  const db = new Sqlite(path.join(options.dataFolder, "snapkeep.db"));
  db.exec(`UPDATE "Destination" SET "marker" = NULL, "nextMarker" = NULL, "placedAt" = NULL`);
  db.close();
  renameSync(disk, `${disk}.away`);
  mkdirSync(disk);

  const snapkeep = await startRuntime(options);
  const hold = async () => {
    await snapkeep.runtime.copy();
    return (await snapkeep.execute("copies.destinations", {})).destinations[0]?.hold?.reason ?? null;
  };
  expect(await hold()).toBe("missing");
  rmSync(disk, { recursive: true });
  renameSync(`${disk}.away`, disk);
  expect(await hold()).toBeNull();
  expect((await snapkeep.execute("copies.list", {})).rows).toMatchObject([{ state: "good" }]);
  await snapkeep.remove();
});
