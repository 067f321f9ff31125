import { expect, it } from "vitest";
import {
  type CopyChange,
  daysAgo,
  dc1,
  prepareDeletionFixtures,
  type SnapshotChange,
  sha256,
} from "#testing/fixtures/deletion-fixture.ts";
import { createSnapshotStore } from "./store.ts";

const newFixture = prepareDeletionFixtures();
const now = daysAgo(0);

async function fixtureWith(change: SnapshotChange) {
  const fixture = await newFixture();
  await fixture.addSnapshots({ s: change });
  return { ...fixture, store: createSnapshotStore(fixture.db) };
}

it.each([
  ["failed", true],
  ["verified", false],
] as const)("a %s snapshot gives up its ID to a found archive: %s", async (state, isRemoved) => {
  const { db, store } = await fixtureWith({ state });
  await store.removeFailed("s", db.prisma);
  expect((await store.find("s")) === null).toBe(isRemoved);
});

it.each<[string, boolean, boolean, SnapshotChange]>([
  ["has the same bytes", true, true, {}],
  ["has other bytes", false, false, { archiveSha256: "other" }],
  ["is damaged", false, false, { state: "corrupt" }],
  ["belongs to another program", true, false, { foundIn: "a" }],
])(
  "a snapshot that %s counts as a duplicate of a found archive: %s, and of an imported one: %s",
  async (_, isGood, isOwn, change) => {
    const { store } = await fixtureWith(change);
    expect((await store.findGoodBySha256(sha256)) !== null).toBe(isGood);
    expect((await store.findOwnBySha256(sha256)) !== null).toBe(isOwn);
  },
);

it.each<[string, string[], SnapshotChange]>([
  ["is good", ["twin"], {}],
  ["is being deleted", [], { state: "deleting" }],
])("if a snapshot with the same archive %s, the details name %j", async (_, ids, change) => {
  const { db, store, addSnapshots } = await fixtureWith({});
  await addSnapshots({ twin: change });
  const row = await db.prisma.snapshot.findUniqueOrThrow({ where: { id: "s" } });
  expect(await store.listDuplicateIds(row, [dc1])).toEqual(ids);
});

it.each<[string, string[], SnapshotChange]>([
  ["is a good upload", ["history", "drill", "import"], {}],
  ["was taken here", ["history", "drill"], { mode: "consistent" }],
  ["was taken in the future", ["history"], { mode: "consistent", takenAt: daysAgo(-1) }],
  ["is damaged", [], { state: "corrupt" }],
  ["is of another cluster", [], { clusterId: "d" }],
  ["is of another datacenter", [], { datacenter: "dc2" }],
])("a snapshot that %s counts as good for %j", async (_, uses, change) => {
  const { store } = await fixtureWith({ mode: "file", ...change });
  expect((await store.listGoodSnapshots("c", "dc1", 1)).length > 0).toBe(uses.includes("history"));
  expect((await store.findLatestGoodIncludingUploads("c", "dc1", now)) !== null).toBe(uses.includes("drill"));
  expect((await store.findLatestUploadTime(dc1)) !== null).toBe(uses.includes("import"));
});

it.each<[string, Date | null, { snapshot?: SnapshotChange; copy?: CopyChange; present?: string[] }]>([
  ["it has a good copy", now, {}],
  ["its copy is unread", now, { copy: { state: "waiting" } }],
  ["its copy was never written", null, { copy: { state: "waiting", copiedAt: null } }],
  ["its copy is damaged", null, { copy: { state: "damaged" } }],
  ["the copy is of another snapshot", null, { copy: { snapshotId: "other" } }],
  ["its archive is there", null, { present: ["s"] }],
  ["it is damaged", null, { snapshot: { state: "corrupt" } }],
  ["its archive was removed earlier", daysAgo(1), { snapshot: { awayAt: daysAgo(1) } }],
])(
  "with a new archive folder, if %s, a snapshot is marked as only having copies since %j",
  async (_, awayAt, { snapshot = {}, copy = {}, present = [] }) => {
    const { store, addDestinations, addCopies } = await fixtureWith(snapshot);
    await addDestinations({ a: {} });
    await addCopies({ "s@a": copy });
    await store.markAbsentAsRemoteOnly(now, present);
    expect((await store.find("s"))?.awayAt).toEqual(awayAt);
  },
);

it.each<[string, boolean, SnapshotChange]>([
  ["had its local archive removed", true, {}],
  ["is being deleted", false, { state: "deleting" }],
])("a snapshot that %s exists only as a copy: %s", async (_, isRemote, change) => {
  const { store } = await fixtureWith({ awayAt: now, ...change });
  expect((await store.listRemoteOnlyIds()).has("s")).toBe(isRemote);
});

it.each<[string, boolean, SnapshotChange]>([
  ["is over", true, {}],
  ["was already removed", false, { pinned: false }],
])("retention ends a pin that %s: %s", async (_, ends, change) => {
  const { store } = await fixtureWith({ pinned: true, pinnedUntil: now, pinnedUntilSeen: now, ...change });
  expect(await store.listExpiredPins(now, now)).toEqual(ends ? ["s"] : []);
});
