import { afterAll, beforeAll, expect, it } from "vitest";
import { hourMs } from "#core/kernel/time/durations.ts";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { openTestDatabase } from "#testing/test-records.ts";
import type { TimelineInput, TimelinePage, TimelineRow } from "../contract.ts";
import { toPlainText } from "../phrase.ts";

const nowMs = Date.now();
/** One every four hours, and more than one request reads. */
const count = 180 * 6;
/** The snapshot that shows an accident, by its position. It is the last one that the first request reads. */
const accident = 999;
/** Retention has deleted this one. */
const deletedAccident = 700;
const toSnapshotId = (age: number) => `s-year${String(age).padStart(5, "0")}`;
const toSnapshotTime = (age: number) => new Date(nowMs - (age + 0.5) * 4 * hourMs);
const ages = Array.from({ length: count }, (_, age) => age);
let snapkeep: TestRuntime;
let consul: Awaited<ReturnType<typeof startConsulServer>>;

function changeOf(age: number) {
  const [text, removed] =
    age === accident || age === deletedAccident ? ["payments/routes/", 30] : ["deploy/locks/", 2];
  const counts = { added: 0, changed: 0, removed };
  const keyPaths = JSON.stringify([{ keyId: "", text, isUtf8: true, isFolder: true, ...counts }]);
  return {
    id: toSnapshotId(age),
    clusterId,
    datacenter: "dc1",
    takenAt: toSnapshotTime(age),
    beforeId: toSnapshotId(age + 1),
    beforeAt: toSnapshotTime(age + 1),
    isTaken: true,
    kindsJson: JSON.stringify([{ kind: "kv", before: 500, after: 500, churn: 0, ...counts }]),
    mostlyInJson: keyPaths,
    removedFromJson: keyPaths,
    writesJson: JSON.stringify({ groups: [["removed", "folder", removed, [text]]] }),
  };
}

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  snapkeep = await startRuntime({ consulAddress: consul.server.httpAddress });
  const db = await openTestDatabase(snapkeep.dataFolder);
  await db.prisma.snapshotChange.createMany({ data: ages.map(changeOf) });
  await db.prisma.snapshot.createMany({
    data: ages
      .filter((age) => age !== deletedAccident)
      .map((age) => ({
        id: toSnapshotId(age),
        takenAt: toSnapshotTime(age),
        startedAt: toSnapshotTime(age),
        clusterId,
        clusterName: "prod",
        datacenter: "dc1",
        state: age === 500 ? ("stale" as const) : ("verified" as const),
        ...({
          source: "schedule",
          mode: "consistent",
          byName: "schedule",
          recordChangesJson: '{"added":0,"changed":0,"removed":2,"isFirst":false}',
        } as const),
        pinned: age === 1_050,
        correlationId: `x-${age}`,
      })),
  });
  await db.close();
});
afterAll(async () => {
  await snapkeep?.remove();
  await consul?.stop();
});

const ask = (input: Partial<TimelineInput>) =>
  snapkeep.execute("datacenters.timeline", { clusterId, datacenter: "dc1", ...input });
const countSnapshots = (rows: readonly TimelineRow[]): number =>
  rows.reduce(
    (sum, { kind, title }) =>
      sum + (kind === "folded" ? Number.parseInt(toPlainText(title), 10) : Number(kind === "snapshot")),
    0,
  );

it("shows a day of snapshots in a few rows, which unfold", async () => {
  const { rows, snapshots, nextCursor } = await ask({});
  expect([snapshots, countSnapshots(rows), nextCursor]).toEqual([6, 6, null]);
  expect(rows.length).toBeLessThanOrEqual(3);
  expect(rows[0]).toMatchObject({ snapshotId: toSnapshotId(0), snapshot: { isLatest: true, keys: 500 } });
  const folded = rows.find(({ kind }) => kind === "folded") as TimelineRow;
  expect(toPlainText(folded.title)).toMatch(/^\d snapshots with only background writes in deploy\/$/);
  expect((await ask({ cursor: folded.cursor ?? "" })).rows).toHaveLength(countSnapshots([folded]));
});

it("folds the snapshots of one day in the reader's zone", async () => {
  const timeZone = "Asia/Tokyo";
  const { rows } = await ask({ since: "4d", timeZone });
  const wholeDay = rows.find((row) => countSnapshots([row]) === 6);
  const unfolded = await ask({ cursor: wholeDay?.cursor ?? "" });
  const days = unfolded.rows.map(({ at }) => new Date(at).toLocaleDateString("en", { timeZone }));
  expect(days).toEqual(Array(6).fill(days[0]));
});

it.each([
  ["from the first day on", { limit: 30 }],
  ["as one period", { since: "53w", limit: 200 }],
])(
  "pages through half a year %s, with each snapshot once and only the unusual ones unfolded",
  async (_, input) => {
    const rows: TimelineRow[] = [];
    let cursor: string | null | undefined;
    while (cursor !== null) {
      const page: TimelinePage = await ask({ ...input, cursor });
      expect(page.rows.length).toBeLessThanOrEqual(input.limit + 2);
      rows.push(...page.rows);
      cursor = page.nextCursor ?? page.earlierCursor;
    }
    expect(countSnapshots(rows)).toBe(count - 1);
    expect(new Set(rows.map(({ id }) => id)).size).toBe(rows.length);
    expect(rows.map(({ id }) => id)).toEqual(
      expect.arrayContaining([accident, 500, 1_050].map(toSnapshotId)),
    );
    // A page draws a change with its snapshot, or else on its own.
    expect(
      [accident, deletedAccident].map((age) => rows.find(({ id }) => id === `removed:${toSnapshotId(age)}`)),
    ).toMatchObject([
      { partOf: toSnapshotId(accident) },
      { change: { snapshotId: toSnapshotId(deletedAccident) } },
    ]);
    // The first twelve removals have no history that makes them routine.
    expect(rows.filter(({ kind }) => kind === "removed").map(({ title }) => toPlainText(title))).toEqual([
      ...Array(2).fill("30 keys deleted from payments/routes/"),
      ...Array(12).fill("2 keys deleted from deploy/locks/"),
    ]);
  },
);
