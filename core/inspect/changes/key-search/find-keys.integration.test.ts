import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { expect, it } from "vitest";
import { toKeyName } from "#core/engine/archive/contents-index/index.ts";
import { openStoredContentsIndex } from "#core/inspect/contents/archive-contents.ts";
import { dayMs, minuteMs } from "#core/kernel/time/durations.ts";
import { createTestKvRecord, makeIndex, testFacts } from "#testing/data/contents-index.ts";
import { ago, dc1, prepareDeletionFixtures } from "#testing/fixtures/deletion-fixture.ts";
import { type FoundKeys, findKeysInput } from "../contract.ts";
import { createStillMissingKeyFinder } from "../still-missing.ts";
import { createChangeStore } from "../store.ts";
import { createKeyFinder } from "./find-keys.ts";

const newFixture = prepareDeletionFixtures();
const times = <Item>(length: number, toItem: (at: number) => Item): Item[] =>
  Array.from({ length }, (_, at) => toItem(at));

/**
 * Stores the snapshots `s-0`, `s-1` … with these keys, oldest first.
 * @param stepMs how long the search of a snapshot takes
 */
async function withSnapshots(states: string[][], { everyMs = minuteMs, stepMs = 0 } = {}) {
  const fixture = await newFixture();
  await fixture.db.prisma.snapshotChange.deleteMany();
  const { stateSha256 } = testFacts;
  const rows = states.map((_, at) => [
    `s-${at}`,
    { stateSha256, takenAt: ago((states.length - at) * everyMs) },
  ]);
  await fixture.addSnapshots(Object.fromEntries(rows));
  const indexFile = (at: number) => fixture.archiveFile(`s-${at}`, "contents");
  for (const [at, keys] of states.entries())
    writeFileSync(indexFile(at), makeIndex(keys.map((key) => createTestKvRecord(key))));
  function monotonicMs(): number {
    fixture.pass(stepMs);
    return fixture.clock.monotonicMs();
  }
  const deps: Parameters<typeof createKeyFinder>[0] = {
    store: createChangeStore(fixture.db),
    archives: fixture.local,
    contents: { openExisting: (archive) => openStoredContentsIndex(archive).catch(() => null) },
    clock: { ...fixture.clock, monotonicMs },
  };
  const findKeys = createKeyFinder(deps);
  const find = (q: string, cursor?: string) => findKeys(findKeysInput.parse({ q, cursor }), [dc1]);
  return { find, indexFile, deps, prisma: fixture.db.prisma };
}

/** The summary that says that a key was removed after one of `count` snapshots. */
const removalAfter = (at: number, count: number, key: string) => ({
  ...dc1,
  id: `s-${at + 1}`,
  takenAt: ago((count - at - 1) * minuteMs),
  beforeId: `s-${at}`,
  beforeAt: ago((count - at) * minuteMs),
  kindsJson: "[]",
  mostlyInJson: "[]",
  removedFromJson: JSON.stringify([
    { ...toKeyName(Buffer.from(key)), isFolder: false, added: 0, changed: 0, removed: 1 },
  ]),
});

it("a large folder hides no other match, and more matches than the limit are reported", async () => {
  const { find } = await withSnapshots([
    [
      ...times(1_200, (at) => `apps/payments/${at}`),
      "apps/payments0",
      "secrets/payments/1",
      ...times(6, (at) => `${at}/redis/url`),
    ],
  ]);
  expect(await find("payments")).toMatchObject({
    rows: [{ text: "apps/payments/" }, { text: "apps/payments0" }, { text: "secrets/payments/" }],
    hasMore: false,
  });
  expect(await find("redis")).toMatchObject({ rows: { length: 5 }, hasMore: true });
});

it.each([
  [0, 1],
  [20, 6],
])("at %i ms per snapshot, %i requests find each key of 230 days once", async (stepMs, requests) => {
  const keysAt = (at: number) => [
    "hook/kept",
    ...(at <= 3 ? ["old-hook"] : []),
    ...(at <= 220 ? ["new-hook"] : []),
  ];
  const { find } = await withSnapshots(times(230, keysAt), { everyMs: dayMs, stepMs });
  const pages: FoundKeys[] = [];
  while (pages.at(-1)?.nextCursor !== null)
    pages.push(await find("hook", pages.at(-1)?.nextCursor ?? undefined));
  expect(pages).toHaveLength(requests);
  expect(pages.flatMap(({ rows }) => rows)).toMatchObject([
    { text: "hook/", missing: null, isMissingWhole: false },
    { text: "new-hook", missing: { last: { snapshotId: "s-220" } } },
    { text: "old-hook", missing: { last: { snapshotId: "s-3" } } },
  ]);
});

it.each([
  [50, minuteMs, { missing: { keys: 1 }, isMissingWhole: true }],
  [51, minuteMs, { missing: null, isMissingWhole: false }],
  [2, 31 * dayMs, { missing: null, isMissingWhole: false }],
])("a folder that lost a key %i snapshots of %i ms ago has %j", async (later, everyMs, row) => {
  const { find } = await withSnapshots([["app/kept", "app/lost"], ...times(later, () => ["app/kept"])], {
    everyMs,
  });
  expect((await find("app")).rows).toMatchObject([row]);
});

it("an unreadable index is counted, and older snapshots are still searched", async () => {
  const { find, indexFile } = await withSnapshots([["url"], ["url"]]);
  rmSync(indexFile(1));
  mkdirSync(indexFile(1));
  expect(await find("url")).toMatchObject({ rows: [{ text: "url", isMissingWhole: false }], unread: 1 });
});

it("after 205 deletions, the search finds the first, and the list of missing keys says that it has stopped", async () => {
  const keyAt = (at: number) => `job-${at}.lock`;
  const { find, deps, prisma } = await withSnapshots(times(206, (at) => [keyAt(at)]));
  const data = times(205, (at) => removalAfter(at, 206, keyAt(at)));
  await prisma.snapshotChange.createMany({ data });
  expect((await find("-0.lock")).rows).toMatchObject([{ missing: { last: { snapshotId: "s-0" } } }]);
  const missingSince = (minutes: number) =>
    createStillMissingKeyFinder(deps)({ ...dc1, reach: null, since: ago(minutes * minuteMs) });
  expect(await missingSince(100)).toMatchObject({ keys: 100, isWhole: true });
  expect(await missingSince(101)).toMatchObject({ keys: 101, places: { length: 100 }, isWhole: false });
  expect(await missingSince(300)).toMatchObject({ keys: 200, isWhole: false });
});

it("a folder that is too large to compare says that its missing keys weren't all counted", async () => {
  const keys = times(160_000, (at) => `app/${at}`);
  const { find } = await withSnapshots([[...keys, "app/lost"], keys, keys]);
  expect((await find("app")).rows).toMatchObject([{ text: "app/", isMissingWhole: false }]);
});

it("the list of missing keys says that it has stopped if a deletion is 2,000 snapshots ago", async () => {
  const { deps, prisma } = await withSnapshots([["kept", "lost"], ...times(2_000, () => ["kept"])]);
  await prisma.snapshotChange.create({ data: removalAfter(0, 2_001, "lost") });
  expect(
    await createStillMissingKeyFinder(deps)({ ...dc1, reach: null, since: ago(2 * dayMs) }),
  ).toMatchObject({
    keys: 0,
    isWhole: false,
  });
});
