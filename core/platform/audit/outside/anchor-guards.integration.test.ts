import { appendFileSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { createLogger } from "#core/kernel/logger.ts";
import { systemClock } from "#core/kernel/time/clock.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { testChainKey } from "#testing/data/audit-log.ts";
import { type AuditFixture, actOf, openAuditFixture } from "#testing/fixtures/audit-fixture.ts";
import { createChainSigners } from "../chain/canonical.ts";
import { verifyAuditChain } from "../chain/verify.ts";
import { type AuditStore, createAuditStore, type SegmentRow } from "../store.ts";
import { createAnchors, readAnchors } from "./anchors.ts";
import { createFolderFiles } from "./folder-files.ts";

const seals = createChainSigners(testChainKey);
const otherHash = "a".repeat(64);
const hashes = new Map<number, string | null>();
let fixture: AuditFixture;
let store: AuditStore;
let segment: SegmentRow;
let file: string;

/** Entries 1 and 2 are archived, and 3 is the head. */
beforeAll(async () => {
  fixture = await openAuditFixture({ entriesPerSegment: 2 });
  store = createAuditStore(fixture.db, seals);
  file = path.join(fixture.archives, "anchors.jsonl");
  for (const entry of [1, 2, 3]) {
    await fixture.audit.write(actOf(), "ok");
    hashes.set(entry, await store.readEntryHash(entry));
  }
  fixture.now.ms += 2 * dayMs;
  await fixture.audit.archive(1);
  segment = (await store.listSegments())[0] ?? expect.unreachable();
});
beforeEach(async () => {
  rmSync(file, { recursive: true, force: true });
  await fixture.db.prisma.setting.deleteMany({ where: { key: { startsWith: "audit.anchors:" } } });
  await setHead(3);
  await setSegment(2);
});
afterAll(() => fixture.close());

function setHead(entry: number) {
  const hash = hashes.get(entry) ?? "";
  return fixture.db.prisma.auditHead.updateMany({ data: { entry, hash, seal: seals.head(entry, hash) } });
}
const setSegment = (lastEntry: number, seal = seals.segment({ ...segment, lastEntry })) =>
  fixture.db.prisma.auditSegment.updateMany({ data: { lastEntry, seal } });
const line = (entry: number, hash = hashes.get(entry)) => `${JSON.stringify({ at: "", entry, hash })}\n`;

function host() {
  const folder = fixture.archives;
  return {
    store,
    seals,
    clock: systemClock,
    log: createLogger("silent"),
    folder,
    folderFiles: createFolderFiles({ store, folder }),
  };
}
function openAnchors() {
  const settings = { file: null, url: null, everyMs: 60_000, post: () => Promise.resolve() };
  return createAnchors({ ...host(), settings });
}

it.each<[string, boolean, Parameters<typeof line>, () => unknown]>([
  ["is archived", true, [2], () => null],
  ["is followed by half a line", true, [2], () => appendFileSync(file, "{")],
  ["is neither in the log nor archived", false, [2], () => setSegment(1)],
  ["is archived according to an unsigned record", false, [2], () => setSegment(2, otherHash)],
  ["is being archived with another hash", false, [3, otherHash], () => setSegment(3)],
  ["is later than the head", false, [3], () => setHead(2)],
])("if the last anchored entry %s, the head is anchored: %s", async (_, isAnchored, last, change) => {
  writeFileSync(file, line(...last));
  await change();
  expect(await openAnchors().queueAnchorRound()).toBe(isAnchored);
  expect(await readAnchors(file)).toHaveLength(isAnchored ? 2 : 1);
});

it.each([
  ["the same line", true, () => line(3)],
  ["another entry", false, () => line(2, hashes.get(3))],
  ["another hash", false, () => line(3, otherHash)],
])("a file that was rewritten with %s counts as whole: %s", async (_, isWhole, text) => {
  const anchors = openAnchors();
  await anchors.queueAnchorRound();
  writeFileSync(file, text());
  expect((await anchors.read()).fault === null).toBe(isWhole);
});

it("a file that can't be read doesn't count as empty", async () => {
  mkdirSync(file);
  await expect(openAnchors().read()).rejects.toMatchObject({ code: "EISDIR" });
});

it("a file that can't be written doesn't count as anchored", async () => {
  symlinkSync(path.join(fixture.folder, "unmounted", "anchors.jsonl"), file);
  expect(await openAnchors().queueAnchorRound()).toBe(false);
});

const { signal } = new AbortController();

it("a wrong anchor is found although an older one follows it", async () => {
  writeFileSync(file, line(3, otherHash) + line(2));
  const { broken } = await verifyAuditChain({ ...host(), readAnchors: openAnchors().read, signal });
  expect(broken).toMatchObject({ kind: "anchor", entry: 3 });
});

it("a wrong anchor is found although the fast query fails", async () => {
  writeFileSync(file, line(3, otherHash));
  const failing = { ...store, readChainLines: () => Promise.reject(new Error("The connection was lost.")) };
  const { broken } = await verifyAuditChain({
    ...host(),
    store: failing,
    readAnchors: openAnchors().read,
    signal,
  });
  expect(broken).toMatchObject({ kind: "anchor", entry: 3 });
});

it("entries that another process archives during a verification don't count as deleted", async () => {
  const earlier = [{ ...(await store.readBounds()), first: 1, segments: [] }];
  const overtaken = { ...store, readBounds: async () => earlier.pop() ?? store.readBounds() };
  const { state } = await verifyAuditChain({
    ...host(),
    store: overtaken,
    readAnchors: openAnchors().read,
    signal,
  });
  expect(state).toBe("intact");
});

it("a check that is abandoned between two batches stops reading, and doesn't report the log as intact", async () => {
  await fixture.audit.write(actOf(), "ok");
  const stopping = new AbortController();
  let batchCount = 0;
  const readChainLines: typeof store.readChainLines = (first, through) => {
    batchCount += 1;
    stopping.abort();
    return store.readChainLines(first, through, 1);
  };
  const check = verifyAuditChain({
    ...host(),
    store: { ...store, readChainLines },
    readAnchors: openAnchors().read,
    signal: stopping.signal,
  });
  await expect(check).rejects.toMatchObject({ name: "AbortError" });
  expect(batchCount).toBe(1);
});
