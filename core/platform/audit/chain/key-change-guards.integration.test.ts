import path from "node:path";
import { afterEach, expect, it } from "vitest";
import { dayMs } from "#core/kernel/time/durations.ts";
import { testChainKey } from "#testing/data/audit-log.ts";
import {
  type AuditFixture,
  actOf,
  type Intruder,
  openAuditFixture,
} from "#testing/fixtures/audit-fixture.ts";
import { verifyAuditArchiveFile } from "../outside/archive-file.ts";
import { createChainSigners } from "./canonical.ts";

const nextKey = "the chain key of the next generation";
const oldSeals = createChainSigners(testChainKey);
let fixture: AuditFixture;
afterEach(() => fixture.close());

/** Entries 1 to 4 are archived, 6 changes the key, and 7 to 9 follow. */
async function rotated(before: (ask: Intruder) => Promise<unknown> = async () => null) {
  fixture = await openAuditFixture({ entriesPerSegment: 4 });
  for (let count = 0; count < 5; count += 1) await fixture.audit.write(actOf(), "ok");
  fixture.now.ms += 2 * dayMs;
  await fixture.audit.archive(1);
  const [segment] = await fixture.raw((ask) => ask(`SELECT "seal" FROM "AuditSegment"`));
  await fixture.tamper(before);
  const lastEntry = await fixture.db.transaction((tx) =>
    fixture.audit.logKeyChangeAndResign(actOf(), "", nextKey, tx),
  );
  const earlierKeys = [{ chainKey: testChainKey, lastEntry }];
  const { audit } = await fixture.another({ chainKey: nextKey, earlierKeys });
  for (let count = 0; count < 3; count += 1) await audit.write(actOf(), "ok");
  fixture.now.ms += 2 * dayMs;
  return { audit, earlierKeys, oldSegmentSeal: segment?.seal };
}

const hashOf = async (ask: Intruder, entry: number): Promise<string> =>
  String((await ask(`SELECT "hash" FROM "AuditEntry" WHERE "entry" = ?`, entry))[0]?.hash);

it("the log verifies across a change of its key, also in archive files from before it and across it", async () => {
  const { audit, earlierKeys } = await rotated();
  expect(await audit.verify()).toMatchObject({ state: "intact", lastEntry: 9, archivedThrough: 4 });
  await audit.archive(1);
  expect(await audit.verify()).toMatchObject({ state: "intact", archivedThrough: 8 });
  for (const name of ["audit-1-4.jsonl.gz", "audit-5-8.jsonl.gz"])
    expect((await verifyAuditArchiveFile(path.join(fixture.archives, name), nextKey, earlierKeys)).ok).toBe(
      true,
    );
});

it.each<[string, (ask: Intruder, oldSegmentSeal: unknown) => Promise<unknown>, string]>([
  [
    "a later entry",
    async (ask) =>
      ask(`UPDATE "AuditEntry" SET "seal" = ? WHERE "entry" = 7`, oldSeals.row(7, await hashOf(ask, 7))),
    "forged",
  ],
  [
    "the head of a log that ends before the change",
    async (ask) => {
      const hash = await hashOf(ask, 5);
      await ask(`DELETE FROM "AuditEntry" WHERE "entry" > 5`);
      await ask(`UPDATE "AuditHead" SET "entry" = 5, "hash" = ?, "seal" = ?`, hash, oldSeals.head(5, hash));
    },
    "head",
  ],
  [
    "the record of an archive file",
    (ask, seal) => ask(`UPDATE "AuditSegment" SET "seal" = ?`, seal),
    "archive",
  ],
])("the old key can't sign %s", async (_, change, kind) => {
  const { audit, oldSegmentSeal } = await rotated();
  await fixture.tamper((ask) => change(ask, oldSegmentSeal));
  expect((await audit.verify()).broken?.kind).toBe(kind);
});

it("a change of the key doesn't sign the changed record of an archive file", async () => {
  const { audit } = await rotated((ask) => ask(`UPDATE "AuditSegment" SET "seal" = 'changed'`));
  expect((await audit.verify()).broken?.kind).toBe("archive");
});

it("a process with the replaced key records no archive file", async () => {
  fixture = await openAuditFixture({ entriesPerSegment: 1 });
  await fixture.audit.write(actOf(), "ok");
  fixture.now.ms += 2 * dayMs;
  const late = await fixture.another({ assertKey: () => Promise.reject(new Error("replaced")) });
  await expect(late.audit.archive(1)).rejects.toThrow("replaced");
  expect(await fixture.audit.listSegments()).toEqual([]);
});
