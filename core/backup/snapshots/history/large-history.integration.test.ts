import { afterAll, beforeAll, expect, it } from "vitest";
import { dayMs } from "#core/kernel/time/durations.ts";
import { startRuntime, type TestRuntime, userWith } from "#testing/runtime.ts";
import { askRecords, openTestDatabase } from "#testing/test-records.ts";
import { snapshotSorts } from "../names.ts";

const nowMs = Date.now();
let snapkeep: TestRuntime;

/** One every seven minutes until now, newest first, in two datacenters: more than any page or chart holds. */
const all = Array.from({ length: 6_000 }, (_, n) => {
  const takenAt = new Date(nowMs - n * 420_000);
  const isFailed = n % 10 === 3;
  return {
    id: `s-many${String(n).padStart(5, "0")}`,
    state: isFailed ? "failed" : n % 10 === 4 ? "stale" : "verified",
    takenAt,
    startedAt: takenAt,
    clusterId: "c-many",
    clusterName: n < 100 ? "Renamed" : "Before",
    datacenter: `dc${n % 2}`,
    source: "api",
    mode: "consistent",
    note: n % 3 === 0 ? `Größe 50% of_${n}` : "",
    pinned: n % 100 === 0,
    byName: n % 7 === 0 ? "ada" : "grace",
    failureText: isFailed ? "No cluster leader" : null,
    durationMs: n % 11 === 0 ? null : n % 37,
    raftIndex: 700_000 + n,
    archiveBytes: isFailed ? null : 1000 + n,
    archiveSha256: isFailed
      ? null
      : `${((n * 2_654_435_761) % 4_294_967_296).toString(16).padStart(8, "0")}ffff`,
    correlationId: `x-${n}`,
  } as const;
});

beforeAll(async () => {
  snapkeep = await startRuntime({ consulAddress: "127.0.0.1:1" });
  const db = await openTestDatabase(snapkeep.dataFolder);
  // One transaction for all would exceed its time limit on a busy machine.
  for (let at = 0; at < all.length; at += 1_000)
    await db.prisma.snapshot.createMany({ data: all.slice(at, at + 1_000) });
  await db.close();
});

afterAll(() => snapkeep?.remove());

it("a snapshot dated in the future by a wrong clock is reported, and hides no others", async () => {
  const before = await snapkeep.execute("snapshots.summary", {});
  const redate = (takenAt: string) =>
    askRecords(
      snapkeep.dataFolder,
      `UPDATE "Snapshot" SET "takenAt" = ? WHERE "id" = 's-many00002'`,
      takenAt,
    );
  await redate("2099-03-03T03:00:00.000+00:00");
  const { datacenters } = await snapkeep.execute("snapshots.summary", {});
  await redate(`${all[2]?.takenAt.toISOString().slice(0, -1)}+00:00`);
  const [dc0, dc1] = datacenters;
  expect(dc0?.ahead).toEqual({ id: "s-many00002", takenAt: "2099-03-03T03:00:00.000Z" });
  expect(dc1?.ahead).toBeNull();
  expect(dc0?.lastGood?.id).toBe(before.datacenters[0]?.lastGood?.id);
  expect(dc0?.lastAttempt?.id).toBe(before.datacenters[0]?.lastAttempt?.id);
});

it("the overview counts every snapshot of the last 30 days, today's too", async () => {
  const { datacenters, ...stored } = await snapkeep.execute("snapshots.summary", {});
  const kept = all.filter(({ state }) => state !== "failed");
  expect(stored).toMatchObject({
    storedCount: kept.length,
    storedBytes: kept.reduce((sum, { archiveBytes }) => sum + (archiveBytes ?? 0), 0),
  });
  expect(datacenters.map(({ datacenter, clusterName }) => [datacenter, clusterName])).toEqual([
    ["dc0", "Renamed"],
    ["dc1", "Renamed"],
  ]);
  for (const { datacenter, days, sizes, lastAttempt, lastGood } of datacenters) {
    expect(days).toHaveLength(30);
    const its = all.filter((row) => row.datacenter === datacenter);
    for (const { date, ...counts } of days) {
      const of = (state: string) =>
        its.filter((row) => row.state === state && row.takenAt.toISOString().startsWith(date));
      const latest = (state: string) => of(state)[0]?.takenAt.toISOString() ?? null;
      expect(counts, date).toEqual({
        good: of("verified").length,
        stale: of("stale").length,
        failed: of("failed").length,
        staleAt: latest("stale"),
        failedAt: latest("failed"),
      });
    }
    const good = its.find(({ state }) => state === "verified");
    expect(lastGood).toMatchObject({ id: good?.id, archiveBytes: good?.archiveBytes });
    expect(lastAttempt?.id).toBe(its[0]?.id);
    expect(sizes.at(-1)).toMatchObject({
      archiveBytes: its.find(({ state }) => state !== "failed")?.archiveBytes,
    });
    expect(sizes.length).toBeGreaterThan(350);
    expect(sizes.length).toBeLessThanOrEqual(400);
    expect(sizes.map(({ takenAt }) => takenAt)).toEqual(sizes.map(({ takenAt }) => takenAt).sort());
  }
});

it("the charts have the history of the datacenters that match, and the names of all", async () => {
  const { datacenters } = await snapkeep.execute("snapshots.summary", {});
  const { clusterId, clusterName, days, sizes } = datacenters[1] ?? {};
  const names = ["dc0", "dc1"].map((datacenter) => ({ clusterId, clusterName, datacenter }));
  expect(await snapkeep.execute("snapshots.charts", { datacenter: "dc1" })).toEqual({
    datacenters: names,
    matching: 1,
    charted: [{ ...names[1], days, sizes }],
  });
  const empty = await snapkeep.execute("snapshots.charts", { to: "2020-01-01T00:00:00Z" });
  expect(empty).toEqual({ datacenters: names, matching: 0, charted: [] });
});

it("the status has the latest attempts, and a running snapshot however old it is", async () => {
  const setState = (state: string) =>
    askRecords(snapkeep.dataFolder, `UPDATE "Snapshot" SET "state" = ? WHERE "id" = 's-many00500'`, state);
  await setState("taking");
  const { recent } = await snapkeep.execute("snapshots.status", {});
  await setState("verified");
  expect(recent.map(({ id }) => id)).toEqual(["s-many00500", ...all.slice(0, 10).map(({ id }) => id)]);
});

it("the status and the charts leave out datacenters in which the user has no role", async () => {
  const viewer = userWith("viewer", { clusterId: "c-many", datacenter: "dc1" });
  const { recent } = await snapkeep.execute("snapshots.status", {}, viewer);
  const { datacenters, charted } = await snapkeep.execute("snapshots.charts", {}, viewer);
  const { trends } = await snapkeep.execute("snapshots.trends", {}, viewer);
  for (const rows of [recent, datacenters, charted, trends])
    expect(new Set(rows.map(({ datacenter }) => datacenter))).toEqual(new Set(["dc1"]));
});

/** Every row, every column, one by one. `%` and `_` stand for any characters, and Latin letters match in both cases. */
function plainSearch(q: string): string[] {
  const like = (pattern: string) => {
    const text = pattern
      .replace(/[.*+?^${}()|[\]\\]/g, "\\$&")
      .replaceAll("%", ".*")
      .replaceAll("_", ".");
    // Without the flag u, `i` matches other letters in both cases, too.
    const letters = text.replace(/[a-z]/gi, (one) => `[${one.toLowerCase()}${one.toUpperCase()}]`);
    return new RegExp(`^${letters}$`, "s");
  };
  const [part, start, checksum] = [`%${q}%`, `${q}%`, `${q.replace(/\s/g, "")}%`].map(like) as [
    RegExp,
    RegExp,
    RegExp,
  ];
  return all
    .filter(
      (row) =>
        [row.note, row.datacenter, row.clusterName, row.byName, row.failureText ?? ""].some((text) =>
          part.test(text),
        ) ||
        start.test(row.id) ||
        checksum.test(row.archiveSha256 ?? "") ||
        row.raftIndex === Number(q.replace(/,/g, "")),
    )
    .map(({ id }) => id);
}

it.each([
  "a",
  "47",
  "größe",
  "Größe",
  "LEADER",
  "no cluster leader",
  "50% of",
  "of_4711",
  "s-many0123",
  "9e37",
  "9E37 79b1",
  "700,123",
  "dc1",
  "gracedc",
  "none of them",
])("a search for %s finds the same as checking every row, with the right pages and counts", async (q) => {
  const wanted = plainSearch(q);
  const first = await snapkeep.execute("snapshots.list", { q, limit: 50 });
  expect(first.rows.map(({ id }) => id)).toEqual(wanted.slice(0, 50));
  expect(first).toMatchObject({ total: wanted.length, offset: 0, previousCursor: null });
  expect(first.nextCursor === null).toBe(wanted.length <= 50);
  if (first.nextCursor === null) return;
  const second = await snapkeep.execute("snapshots.list", { q, limit: 50, cursor: first.nextCursor });
  expect(second.rows.map(({ id }) => id)).toEqual(wanted.slice(50, 100));
  expect(second).toMatchObject({ total: wanted.length, offset: 50 });
  const back = await snapkeep.execute("snapshots.list", {
    q,
    limit: 50,
    cursor: second.previousCursor ?? "",
  });
  expect(back.rows.map(({ id }) => id)).toEqual(wanted.slice(0, 50));
});

it("filters narrow the page together", async () => {
  const to = new Date(Date.now() - 2 * dayMs).toISOString();
  const found = await snapkeep.execute("snapshots.list", {
    clusterId: "c-many",
    datacenter: "dc0",
    state: "verified",
    source: "api",
    pinned: true,
    q: "ada",
    to,
  });
  const wanted = all
    .filter(
      (row) =>
        row.datacenter === "dc0" &&
        row.state === "verified" &&
        row.pinned &&
        row.byName === "ada" &&
        row.takenAt.toISOString() < to,
    )
    .map(({ id }) => id);
  expect(wanted.length).toBeGreaterThan(3);
  expect(found.rows.map(({ id }) => id)).toEqual(wanted);
  expect(found.total).toBe(wanted.length);
});

it.each(snapshotSorts)(
  "the order %s is kept over all pages in both directions, with empty values last",
  async (sort) => {
    const sign = sort.startsWith("-") ? -1 : 1;
    const rankOf = (row: (typeof all)[number]): number => {
      if (sort.endsWith("taken")) return 0;
      const value = sort.endsWith("size") || row.state === "failed" ? row.archiveBytes : row.durationMs;
      return value === null ? 1e9 : sign * value;
    };
    const matches = new Set(plainSearch("ada"));
    const wanted = all
      .filter(({ id, datacenter }) => matches.has(id) && datacenter === "dc1")
      .sort((a, b) => rankOf(a) - rankOf(b) || sign * (a.takenAt.getTime() - b.takenAt.getTime()))
      .map(({ id }) => id);
    const input = { q: "ada", datacenter: "dc1", sort, limit: 100 };
    let cursor: string | undefined;
    for (const [step, offset] of [0, 100, 200, 300, 400, 300, 200, 100, 0].entries()) {
      const page = await snapkeep.execute("snapshots.list", { ...input, cursor });
      expect(page.rows.map(({ id }) => id)).toEqual(wanted.slice(offset, offset + 100));
      expect(page).toMatchObject({ offset, total: wanted.length });
      cursor = (step < 4 ? page.nextCursor : page.previousCursor) ?? undefined;
    }
  },
);

it("a cursor of 1.4.0 still works, and no cursor works in another order", async () => {
  const cursor = Buffer.from(`older ${all[9]?.takenAt.toISOString()} ${all[9]?.id}`).toString("base64url");
  expect((await snapkeep.execute("snapshots.list", { cursor })).rows[0]?.id).toBe(all[10]?.id);
  await expect(snapkeep.execute("snapshots.list", { cursor, sort: "size" })).rejects.toMatchObject({
    code: "invalid_input",
  });
});
