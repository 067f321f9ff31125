import { existsSync, readdirSync, truncateSync } from "node:fs";
import path from "node:path";
import { beforeEach, expect, it } from "vitest";
import type { RemovableStore } from "#core/engine/storage/index.ts";
import { folderWith } from "#testing/fixtures/folder-fixture.ts";
import {
  check,
  fill,
  first,
  letClockTick,
  prepareLossFixture,
  remove,
  snapkeep,
  startAgain,
  stored,
} from "#testing/fixtures/loss-fixture.ts";
import { clusterId } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";

prepareLossFixture();

const dc = { clusterId, datacenter: "dc1" };

function createGate() {
  let open = (): void => undefined;
  const opened = new Promise<void>((resolve) => {
    open = resolve;
  });
  return { open, opened };
}
let [reading, mayRead] = [createGate(), createGate()];

/** No index can be created from a stored archive until the test allows it, whenever the background tries. */
const aroundStore = (store: RemovableStore): RemovableStore => ({
  ...store,
  async open(id, range, part) {
    if (id !== first && part !== "contents") {
      reading.open();
      await mayRead.opened;
    }
    return store.open(id, range, part);
  },
});
const indexFile = (id: string) => snapkeep.archivePath(id).replace(/snap$/, "contents");
const hasIndex = (id: string) => existsSync(indexFile(id));
const takeAsUser = async () => (await snapkeep.take()).id;

beforeEach(async () => {
  [reading, mayRead] = [createGate(), createGate()];
  letClockTick();
  await startAgain({ aroundStore });
});

it("a user's snapshot ends without its index, has the fields of a scheduled one, and can be read at once", async () => {
  const manual = await snapkeep.take();
  const scheduled = await snapkeep.takeScheduled();
  expect([hasIndex(manual.id), hasIndex(scheduled.id)]).toEqual([false, true]);
  const filledFields = (snapshot: object) =>
    Object.entries(snapshot).flatMap(([name, value]) => (value === null ? [] : name));
  expect(filledFields(manual)).toEqual(filledFields(scheduled));

  await fill("new/", 3);
  const latest = await takeAsUser();
  const answers = Promise.all([
    snapkeep.execute("contents.summary", { id: manual.id }),
    snapkeep.execute("changes.findKeys", { q: "new/" }),
    snapkeep.execute("contents.history", { ...dc, name: "new/" }),
  ]);
  mayRead.open();
  expect(await answers).toMatchObject([
    { keys: 180 },
    { rows: [{ text: "new/" }] },
    { last: { snapshotId: latest, keys: 3 }, unread: 0 },
  ]);
});

it("a wiped snapshot is neither suggested nor green while it has no index, and pages don't wait for that", async () => {
  await check();
  expect((await snapkeep.execute("datacenters.get", dc)).now.tone).toBe("good");
  await remove("");
  const id = await takeAsUser();
  const { toRestore, now } = await snapkeep.execute("datacenters.get", dc);
  expect(now).toMatchObject({ tone: "neutral", title: "Not checked yet" });
  expect(toRestore).toMatchObject({ pick: "complete", latest: { id }, complete: { id: first } });
  expect(hasIndex(id)).toBe(false);
});

it("the page doesn't suggest a wiped snapshot after a restart either", async () => {
  await remove("");
  await takeAsUser();
  await startAgain();
  expect((await snapkeep.execute("datacenters.get", dc)).toRestore).toMatchObject({
    pick: "complete",
    complete: { id: first },
  });
});

it("the page doesn't suggest a wiped snapshot between its summary and the search for losses", async () => {
  await remove("");
  const id = await takeAsUser();
  await askRecords(
    snapkeep.dataFolder,
    'UPDATE "Snapshot" SET "recordChangesJson" = ? WHERE "id" = ?',
    JSON.stringify({ added: 0, changed: 0, removed: 180, isFirst: false }),
    id,
  );
  expect((await stored()).losses).toEqual([]);
  expect((await snapkeep.execute("datacenters.get", dc)).toRestore).toMatchObject({
    pick: "complete",
    complete: { id: first },
  });
});

it("quick snapshots hide no deletion, even if Snapkeep stops while it creates their indexes", async () => {
  await fill("brief/", 20);
  const onlyHolder = await takeAsUser();
  await remove("brief/");
  await takeAsUser();
  await takeAsUser();
  await startAgain({ aroundStore, liveChecksEveryMs: 20 });
  await snapkeep.execute("clusters.datacenters", {});
  // The deletion check waits for the indexes, and could then skip to this snapshot, which has one.
  await snapkeep.takeScheduled();
  await reading.opened;
  await snapkeep.stop();
  const files = readdirSync(path.join(snapkeep.dataFolder, "archives"));
  expect(files.filter((name) => name.endsWith("partial"))).toEqual([]);

  await startAgain();
  await snapkeep.runtime.summarize();
  expect((await stored()).losses).toMatchObject([{ count: 20, snapshot: { snapshotId: onlyHolder } }]);
});

it("a local archive gets its index before only its copy is left", async () => {
  mayRead.open();
  const config = { kind: "folder", path: folderWith({}) } as const;
  await snapkeep.execute("copies.saveDestination", {
    encryption: "none",
    name: "nas",
    config,
    giveUpDays: 0,
  });
  const id = await takeAsUser();
  await takeAsUser();
  await snapkeep.runtime.copy();
  await snapkeep.runtime.copy();
  expect([existsSync(snapkeep.archivePath(id)), hasIndex(id)]).toEqual([false, true]);
});

it("an archive that was damaged before it got its index stops being good", async () => {
  const id = await takeAsUser();
  truncateSync(snapkeep.archivePath(id), 100);
  mayRead.open();
  await snapkeep.runtime.summarize();
  expect((await snapkeep.snapshotRow(id))?.state).toBe("corrupt");
});
