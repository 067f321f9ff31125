import { expect, it } from "vitest";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import { createProtectionStore } from "#core/monitoring/protection/store.ts";
import type { RestoreState } from "#core/restore/full/names.ts";
import { daysAgo, dc1, prepareDeletionFixtures } from "#testing/fixtures/deletion-fixture.ts";
import { createSnapshotStore } from "../store.ts";

const newFixture = prepareDeletionFixtures();
const now = daysAgo(0);
const taken = { earlier: { takenAt: daysAgo(2) }, safety: { takenAt: daysAgo(1) } };

it.each<[RestoreState, string, keyof typeof taken]>([
  ["succeeded", "sent", "earlier"],
  ["unknown", "sent", "earlier"],
  ["interrupted", "sent", "earlier"],
  ["running", "sent", "earlier"],
  ["running", "not sent", "safety"],
  ["failed", "sent", "safety"],
])(
  "with a restore that is %s and has %s data, the latest good snapshot and copy are the %s ones",
  async (state, sent, id) => {
    const { db, addSnapshots, addDestinations, addCopies } = await newFixture();
    await addSnapshots({ earlier: taken.earlier, safety: { ...taken.safety, source: "safety" } });
    await addDestinations({ a: {} });
    await addCopies({ "earlier@a": taken.earlier, "safety@a": taken.safety });
    const restore = {
      ...dc1,
      state,
      phase: "done",
      snapshotId: "earlier",
      clusterName: "prod",
      reason: "a test",
      byName: "ada",
      startedAt: now,
      firstByteSentAt: sent === "sent" ? now : null,
      bytesTotal: 1,
      correlationId: "x",
    } as const;
    await db.prisma.restore.deleteMany();
    await db.prisma.restore.create({ data: { ...restore, id: "with", safetySnapshotId: "safety" } });
    await db.prisma.restore.create({ data: { ...restore, id: "without" } });

    const store = createSnapshotStore(db);
    expect((await store.findLatestGood([dc1], now)).get(toScopeKey(dc1))?.id).toBe(id);
    expect(await store.findLatestGoodIncludingUploads(dc1.clusterId, dc1.datacenter, now)).toEqual({ id });
    expect(await createProtectionStore(db).listLatestCopies([dc1], ["a"], now)).toMatchObject([taken[id]]);
  },
);

it.each([
  ["is certain to crash Consul", { isCertain: true }, "earlier"],
  ["may not load", { isCertain: false }, "later"],
  ["only quotes a certain problem", { isCertain: false, detail: '"isCertain":true' }, "later"],
] as const)(
  "if the later snapshot %s (%j), the latest good snapshot and copy are the %s ones",
  async (_, problem, id) => {
    const { db, addSnapshots, addDestinations, addCopies } = await newFixture();
    const times = { earlier: taken.earlier, later: taken.safety };
    const loadProblemJson = JSON.stringify({ title: "", detail: "", todo: "", ...problem });
    await addSnapshots({ earlier: times.earlier, later: { ...times.later, loadProblemJson } });
    await addDestinations({ a: {} });
    await addCopies({ "earlier@a": times.earlier, "later@a": times.later });
    const store = createSnapshotStore(db);
    for (const find of [store.findLatestGood, store.findLatestGoodOrSafety, store.findLatestSuggested])
      expect((await find([dc1], now)).get(toScopeKey(dc1))?.id).toBe(id);
    for (const find of [store.findLatestVerified, store.findLatestUnreplaced, store.findLatestAttempts])
      expect([...(await find([dc1], now)).values()]).toMatchObject([
        { id: "later", isUnloadable: id !== "later" },
      ]);
    expect(await createProtectionStore(db).listLatestCopies([dc1], ["a"], now)).toMatchObject([times[id]]);
  },
);

it.each([
  ["a found copy", {}, "later"],
  ["a found copy that is damaged", { state: "corrupt" }, "earlier"],
  ["a found copy from the future", { takenAt: daysAgo(-1) }, "earlier"],
  ["a found copy that is older", { takenAt: daysAgo(3) }, "earlier"],
  ["an upload of another snapshot's copy", { requestLine: "file 00Z-other.snap" }, "earlier"],
] as const)(
  "%s is never the latest good snapshot, and only a later copy is suggested",
  async (_, change, id) => {
    const { db, addSnapshots } = await newFixture();
    const copy = {
      takenAt: daysAgo(1),
      mode: "file",
      requestLine: "file prod/dc1/00Z-later.snap.age",
    } as const;
    await addSnapshots({ earlier: taken.earlier, later: { ...copy, ...change } });
    const store = createSnapshotStore(db);
    expect((await store.findLatestGood([dc1], now)).get(toScopeKey(dc1))?.id).toBe("earlier");
    expect((await store.findLatestSuggested([dc1], now)).get(toScopeKey(dc1))?.id).toBe(id);
  },
);
