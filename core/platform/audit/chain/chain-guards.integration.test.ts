import { rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { dayMs } from "#core/kernel/time/durations.ts";
import { testChainKey } from "#testing/data/audit-log.ts";
import {
  type AuditFixture,
  actOf,
  type Intruder,
  openAuditFixture,
} from "#testing/fixtures/audit-fixture.ts";
import { firstPreviousHash } from "../contract.ts";
import type { FolderFiles } from "../outside/folder-files.ts";
import { createAuditStore } from "../store.ts";
import { createChainSigners } from "./canonical.ts";
import { checkSegment } from "./segment-check.ts";

const seals = createChainSigners(testChainKey);
/** The hash of an entry in another copy of the database, which signs with the same key. */
const otherHash = "a".repeat(64);
const anchorFile = () => path.join(fixture.folder, "anchors.jsonl");
let fixture: AuditFixture;

/** Entries 1 and 2 can be archived, and 3 is the head. */
beforeEach(async () => {
  fixture = await openAuditFixture({ entriesPerSegment: 2 });
  for (let count = 0; count < 3; count += 1) await fixture.audit.write(actOf(), "ok");
  fixture.now.ms += 2 * dayMs;
});
afterEach(() => fixture.close());

const replaceHead = (ask: Intruder) =>
  ask(`UPDATE "AuditHead" SET "hash" = ?, "seal" = ?`, otherHash, seals.head(3, otherHash));

async function replaceSegment(ask: Intruder): Promise<void> {
  const segment = await fixture.db.prisma.auditSegment.findFirstOrThrow();
  const seal = seals.segment({ ...segment, previousHash: otherHash });
  await ask(`UPDATE "AuditSegment" SET "previousHash" = ?, "seal" = ?`, otherHash, seal);
}

async function anchorTwice(ask: Intruder): Promise<void> {
  const [head] = await ask(`SELECT "hash" FROM "AuditHead"`);
  const at = new Date(fixture.now.ms).toISOString();
  const lines = [otherHash, head?.hash].map((hash) => `${JSON.stringify({ at, entry: 3, hash })}\n`);
  writeFileSync(anchorFile(), lines.join(""));
}

it.each<[string, string, (ask: Intruder) => Promise<unknown>]>([
  ["no change", "intact", async () => null],
  ["the signed head of another copy", "head", replaceHead],
  ["the signed record of an archive file that continues another copy", "archive", replaceSegment],
  ["two anchors of an entry, of which only the later one matches", "anchor", anchorTwice],
])("the verification of a log with %s says: %s", async (_, result, change) => {
  await fixture.audit.archive(1);
  await fixture.raw(change);
  const anchors = { file: anchorFile(), url: null, everyMs: 60_000, post: () => Promise.resolve() };
  const { audit } = await fixture.another({ anchors });
  const { state, broken } = await audit.verify();
  expect(broken?.kind ?? state).toBe(result);
});

it.each([
  ["is unchanged", "intact", `"entry" = 1`],
  ["has another text", "inserted", `"actorName" = 'eve'`],
])("if another host has the archive file, a leftover entry that %s is %s", async (_, result, change) => {
  await fixture.raw(async (ask) => {
    await ask(`CREATE TEMP TABLE "leftover" AS SELECT * FROM "AuditEntry" WHERE "entry" = 1`);
    await fixture.audit.archive(1);
    await ask(`UPDATE "leftover" SET ${change}`);
    await ask(`INSERT INTO "AuditEntry" SELECT * FROM "leftover"`);
  });
  const store = createAuditStore(fixture.db, seals);
  const folderFiles = { hadArchive: async (_entry: number) => false } as FolderFiles;
  const host = { store, seals, folder: path.join(fixture.folder, "empty"), folderFiles };
  const bounds = await store.readBounds();
  const broken = await checkSegment(host, bounds.segments[0] ?? expect.unreachable(), {
    bounds,
    noteUnread: (what) => expect.unreachable(what),
    walk: { entry: 0, hash: firstPreviousHash },
    anchored: new Map(),
    archives: { here: [], elsewhere: 0 },
  });
  expect(broken?.kind ?? "intact").toBe(result);
});

async function openAnchored() {
  const anchors = {
    file: anchorFile(),
    url: null,
    everyMs: 60_000,
    post: () => Promise.resolve(),
    own: false,
  };
  return (await fixture.another({ anchors })).audit;
}

it.each<[string, (audit: AuditFixture["audit"]) => Promise<unknown>]>([
  ["the record of an archive file", (audit) => audit.archive(1)],
  [
    "the record of an anchor file",
    (audit) => audit.anchors.queueAnchorRound().then(() => rmSync(anchorFile())),
  ],
])("a log of which only %s is left is broken, not empty", async (_, prepare) => {
  const audit = await openAnchored();
  await prepare(audit);
  await fixture.tamper(async (ask) => {
    for (const table of ["AuditEntry", "AuditHead"]) await ask(`DELETE FROM "${table}"`);
  });
  expect((await audit.verify()).state).toBe("broken");
});
