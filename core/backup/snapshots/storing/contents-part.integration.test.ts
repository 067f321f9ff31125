import { readdirSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { RemovableStore } from "#core/engine/storage/index.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { startKillableServer } from "#testing/faults/killable-server.ts";
import { startRuntime, storeMark, type TestRuntime } from "#testing/runtime.ts";

let consul: SingleServer;
let snapkeep: TestRuntime;
/** How the store handles an index from now on. */
let onContents: "writes" | "fails" = "writes";

const aroundStore = (store: RemovableStore): RemovableStore => ({
  ...store,
  create: async (id, part) => {
    if (part === "contents" && onContents === "fails") throw new Error("no room for an index");
    return store.create(id, part);
  },
});
const files = () => {
  const names = readdirSync(path.join(snapkeep.dataFolder, "archives"));
  return names.filter((name) => name !== storeMark).sort();
};

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  await writeKey(consul.target(), "app/name", "snapkeep");
  snapkeep = await startRuntime({ consulAddress: consul.server.httpAddress, aroundStore });
});
afterAll(async () => {
  await snapkeep?.remove();
  await consul?.stop();
});

describe("the index beside an archive", () => {
  it("is stored with a scheduled snapshot, and deleted with it", async () => {
    const { id } = await snapkeep.takeScheduled();
    expect(files()).toEqual([`${id}.contents`, `${id}.snap`]);
    await snapkeep.execute("snapshots.delete", { id });
    expect(files()).toEqual([]);
  });

  it("never makes a snapshot fail: without space for it the archive is kept, and the index is created when needed", async () => {
    onContents = "fails";
    const { id, state } = await snapkeep.takeScheduled();
    expect(state).toBe("verified");
    expect(files()).toEqual([`${id}.snap`]);
    onContents = "writes";
    expect((await snapkeep.execute("contents.summary", { id })).keys).toBe(1);
    expect(files()).toEqual([`${id}.contents`, `${id}.snap`]);
    await snapkeep.execute("snapshots.delete", { id });
  });

  it("is removed at the start if its archive was never stored, and kept otherwise", async () => {
    const { id } = await snapkeep.takeScheduled();
    const stray = (name: string) => writeFileSync(path.join(snapkeep.dataFolder, "archives", name), "half");
    stray("s-gone.contents");
    stray("s-gone.contents-partial");
    await snapkeep.stop();
    const { dataFolder } = snapkeep;
    snapkeep = await startRuntime({ consulAddress: consul.server.httpAddress, dataFolder, aroundStore });
    expect(files()).toEqual([`${id}.contents`, `${id}.snap`]);
  });

  it("is created after a kill if it was postponed, although archive checks are off", async () => {
    await snapkeep.stop();
    const options = { consulAddress: consul.server.httpAddress, dataFolder: snapkeep.dataFolder };
    const victim = await startKillableServer(options);
    const snapshots = [await victim.take(), await victim.take(), await victim.take()];
    await victim.kill();
    snapkeep = await startRuntime(options);
    await snapkeep.runtime.summarize();
    expect(files()).toEqual(expect.arrayContaining(snapshots.map(({ id }) => `${id}.contents`)));
  });
});
