import { randomUUID } from "node:crypto";
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import path from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { dayMs } from "#core/kernel/time/durations.ts";
import { testChainKey } from "#testing/data/audit-log.ts";
import { type AuditFixture, actOf, openAuditFixture } from "#testing/fixtures/audit-fixture.ts";
import { createChainSigners } from "../chain/canonical.ts";
import { createAuditStore } from "../store.ts";
import { readAuditArchive, verifyAuditArchiveFile } from "./archive-file.ts";
import { createFolderFiles } from "./folder-files.ts";
import { createSegments } from "./segments.ts";

let fixture: AuditFixture;
const size = 10;

beforeEach(async () => {
  fixture = await openAuditFixture({ entriesPerSegment: size });
  // 35 entries, one per day.
  for (let i = 1; i <= 35; i += 1) {
    await fixture.audit.write(actOf({ reason: `day ${i}`, correlationId: `x-${i}` }), "ok");
    fixture.now.ms += dayMs;
  }
});
afterEach(() => fixture.close());

const files = () =>
  existsSync(fixture.archives)
    ? readdirSync(fixture.archives)
        .filter((name) => name !== "folder-id")
        .sort()
    : [];
const fileOf = (first: number) => path.join(fixture.archives, `audit-${first}-${first + size - 1}.jsonl.gz`);
const entries = async () => {
  const ends = `SELECT min("entry") AS "first", max("entry") AS "last" FROM "AuditEntry"`;
  return (await fixture.raw((ask) => ask(ends)))[0];
};
const verdict = async () => {
  const { state, broken } = await fixture.audit.verify();
  return broken === null ? state : `${broken.kind} ${broken.entry}`;
};
/** Changes the text of an archive file, as any user with write access can. */
function rewrite(first: number, change: (text: string) => string): void {
  writeFileSync(fileOf(first), gzipSync(change(gunzipSync(readFileSync(fileOf(first))).toString("utf8"))));
}

describe("archiving", () => {
  it("moves whole segments of which every row is old enough, and the rest verifies from there on", async () => {
    const report = await fixture.audit.archive(20);
    expect(report).toMatchObject({ removedEntries: 10, archivedThrough: 10 });
    expect(report.archived).toMatchObject([{ firstEntry: 1, lastEntry: 10, file: "audit-1-10.jsonl.gz" }]);
    expect(await entries()).toEqual({ first: 11, last: 35 });
    expect(await fixture.audit.verify()).toMatchObject({
      state: "intact",
      entries: 25,
      firstEntry: 11,
      archivedThrough: 10,
    });
    expect(await fixture.audit.archive(1)).toMatchObject({ removedEntries: 20, archivedThrough: 30 });
    expect(files()).toEqual(["audit-1-10.jsonl.gz", "audit-11-20.jsonl.gz", "audit-21-30.jsonl.gz"]);
    expect(await fixture.audit.archive(1)).toMatchObject({
      archived: [],
      removedEntries: 0,
      archivedThrough: 30,
    });
    expect((await fixture.audit.listSegments()).map((segment) => segment.lastEntry)).toEqual([10, 20, 30]);
    expect(await verdict()).toBe("intact");
  });

  it("keeps a segment in which one row is younger, because the clock was set back after it", async () => {
    fixture.now.ms -= 60 * dayMs;
    for (let i = 36; i <= 40; i += 1) await fixture.audit.write(actOf(), "ok");
    fixture.now.ms += 61 * dayMs;
    expect(await fixture.audit.archive(10)).toMatchObject({ archivedThrough: 20 });
    expect(await fixture.audit.archive(4)).toMatchObject({ archivedThrough: 30 });
  });

  it("removes no rows if the new file doesn't verify", async () => {
    const seals = createChainSigners(testChainKey);
    const deps = { store: createAuditStore(fixture.db, seals), folder: fixture.archives };
    const segments = createSegments({
      ...deps,
      signal: new AbortController().signal,
      seals: { ...seals, segment: () => randomUUID() },
      clock: { nowMs: () => fixture.now.ms, monotonicMs: () => 0 },
      folderFiles: createFolderFiles(deps),
      readLastSentEntry: async () => 35,
      entriesPerSegment: size,
    });
    await expect(segments.archiveAndDeleteOldEntries(1)).rejects.toThrow(
      "Could not verify the new archive file",
    );
    expect(await entries()).toEqual({ first: 1, last: 35 });
  });

  it("removes archived rows from search, pages and counts", async () => {
    const page = (q?: string) => fixture.audit.list({ limit: 100, ...(q === undefined ? {} : { q }) });
    expect((await page("day 3")).rows).toHaveLength(1);
    await fixture.audit.archive(1);
    expect((await page("day 3")).rows).toEqual([]);
    expect(await page()).toMatchObject({ total: 5, all: 5 });
    expect(await fixture.audit.get(31)).toMatchObject({ neighbours: { previous: null } });
    expect((await fixture.audit.get(31)).previousHash).toBe(
      (await fixture.audit.listSegments())[2]?.lastHash,
    );
  });

  it("continues writing after every row was archived", async () => {
    for (let i = 36; i <= 40; i += 1) await fixture.audit.write(actOf(), "ok");
    fixture.now.ms += 10 * dayMs;
    await fixture.audit.archive(1);
    expect(await entries()).toEqual({ first: null, last: null });
    expect(await verdict()).toBe("intact");
    expect(await fixture.audit.write(actOf(), "ok")).toBe(41);
    expect(await fixture.audit.verify()).toMatchObject({ state: "intact", entries: 1, firstEntry: 41 });
    await fixture.audit.prepareChainAndSearchIndex();
    expect(fixture.logged).toEqual([]);
  });

  it("rejects changed rows", async () => {
    await fixture.tamper((ask) => ask(`UPDATE "AuditEntry" SET "reason" = 'x' WHERE "entry" = 14`));
    await expect(fixture.audit.archive(1)).rejects.toMatchObject({ code: "conflict" });
    expect(await entries()).toEqual({ first: 11, last: 35 });
    expect(await verdict()).toBe("changed 14");
  });
});

describe("a file alone", () => {
  beforeEach(() => fixture.audit.archive(1));

  it("verifies with the key, and with no other", async () => {
    expect(await verifyAuditArchiveFile(fileOf(11), testChainKey)).toMatchObject({
      ok: true,
      header: { firstEntry: 11, lastEntry: 20 },
      broken: null,
    });
    expect(await verifyAuditArchiveFile(fileOf(11), "another key")).toMatchObject({ ok: false });
  });

  it("that was shortened together with its header doesn't verify", async () => {
    const { header, rows } = await readAuditArchive(fileOf(11));
    const lines = [{ ...header, lastEntry: 11, lastHash: rows[0]?.[1] }, rows[0]];
    rewrite(11, () => lines.map((line) => JSON.stringify(line)).join("\n"));
    expect(await verifyAuditArchiveFile(fileOf(11), testChainKey)).toMatchObject({ ok: false });
  });

  it("that was changed is found out, with the entry", async () => {
    rewrite(11, (text) => text.replace("day 14", "day 41"));
    expect(await verifyAuditArchiveFile(fileOf(11), testChainKey)).toMatchObject({
      ok: false,
      broken: { entry: 14 },
    });
    rewrite(21, (text) => text.split("\n").slice(0, -2).join("\n"));
    expect(await verifyAuditArchiveFile(fileOf(21), testChainKey)).toMatchObject({
      ok: false,
      broken: { entry: 30 },
    });
    writeFileSync(fileOf(1), "no archive");
    expect(await verifyAuditArchiveFile(fileOf(1), testChainKey)).toMatchObject({
      ok: false,
      broken: { entry: null },
    });
  });
});

describe("is found by the check of the whole log:", () => {
  beforeEach(() => fixture.audit.archive(1));

  it("a file that is missing", async () => {
    rmSync(fileOf(11));
    expect(await verdict()).toBe("archive 11");
  });

  it("a file whose bytes differ, even with the same contents", async () => {
    rewrite(11, (text) => `${text}\n`);
    expect(await verdict()).toBe("archive 11");
  });

  it("a file in the place of another", async () => {
    renameSync(fileOf(1), fileOf(11));
    expect(await verdict()).toBe("archive 1");
  });

  it("a record with the path of an identical file elsewhere", async () => {
    copyFileSync(fileOf(11), path.join(fixture.folder, "elsewhere"));
    await fixture.tamper((ask) =>
      ask(`UPDATE "AuditSegment" SET "file" = '../elsewhere' WHERE "firstEntry" = 11`),
    );
    expect(await verdict()).toBe("archive 11");
  });

  it("a record of a file that was changed with it", async () => {
    rewrite(11, (text) => text.replace("day 14", "day 41"));
    const { fileSha256 } = await readAuditArchive(fileOf(11));
    await fixture.tamper((ask) =>
      ask(`UPDATE "AuditSegment" SET "fileSha256" = '${fileSha256}' WHERE "firstEntry" = 11`),
    );
    expect(await verdict()).toBe("archive 11");
  });

  it("a record that was removed", async () => {
    await fixture.tamper((ask) => ask(`DELETE FROM "AuditSegment" WHERE "firstEntry" = 11`));
    expect(await verdict()).toBe("archive 11");
    await fixture.tamper((ask) => ask(`DELETE FROM "AuditSegment"`));
    expect(await verdict()).toBe("missing 1");
  });

  it("rows that were removed behind a made-up record", async () => {
    await fixture.raw(async (ask) => {
      await ask(`INSERT INTO "AuditSegment" SELECT 31, 35, "firstAt", "lastAt", "previousHash", "lastHash", "seal", "file",
        "fileSha256", "fileBytes", "archivedAt" FROM "AuditSegment" WHERE "firstEntry" = 21`);
      await ask(`DELETE FROM "AuditEntry" WHERE "entry" > 30`);
    });
    expect(await verdict()).toBe("archive 31");
  });

  it("a row that was inserted among archived ones", async () => {
    await fixture.raw(async (ask) => {
      await ask(`CREATE TEMP TABLE "one" AS SELECT * FROM "AuditEntry" WHERE "entry" = 33`);
      await ask(`UPDATE "one" SET "entry" = 15`);
      await ask(`INSERT INTO "AuditEntry" SELECT * FROM "one"`);
    });
    expect(await verdict()).toBe("inserted 15");
  });

  it("an anchor that doesn't match its archived entry", async () => {
    const file = path.join(fixture.folder, "anchors.jsonl");
    const { audit } = await fixture.another({
      anchors: { file, url: null, everyMs: 60_000, post: () => Promise.resolve() },
    });
    const lastHash = (await fixture.audit.listSegments())[1]?.lastHash;
    writeFileSync(file, `${JSON.stringify({ at: "2026-01-01T00:00:00.000Z", entry: 20, hash: lastHash })}\n`);
    expect(await audit.verify()).toMatchObject({ state: "intact", anchors: { checked: 1 } });
    writeFileSync(file, `${JSON.stringify({ at: "2026-01-01T00:00:00.000Z", entry: 19, hash: lastHash })}\n`);
    expect((await audit.verify()).broken).toMatchObject({ kind: "anchor", entry: 19 });
  });
});

/** Leaves the entries 6 to 10 in the log, although they are archived. */
async function crashWhileRemoving(): Promise<void> {
  // A row that refers to an entry keeps it from being removed.
  await fixture.raw(async (ask) => {
    await ask(`CREATE TABLE "Stop" ("entry" INTEGER REFERENCES "AuditEntry" ("entry"))`);
    await ask(`INSERT INTO "Stop" VALUES (6)`);
  });
  await expect(fixture.audit.archive(20)).rejects.toThrow();
  await fixture.raw(async (ask) => {
    await ask(`DROP TABLE "Stop"`);
    await ask(`DELETE FROM "AuditEntry" WHERE "entry" < 6`);
  });
}

describe("a crash", () => {
  it.each([
    ["deleted", () => rmSync(fileOf(1))],
    ["damaged", () => writeFileSync(fileOf(1), "half")],
  ])("leaves rows that stay if their file was %s since", async (_, accident) => {
    await crashWhileRemoving();
    accident();
    await fixture.audit.archive(20);
    expect(await entries()).toEqual({ first: 6, last: 35 });
  });

  it("leaves rows that are still compared with their file", async () => {
    await crashWhileRemoving();
    await fixture.tamper((ask) => ask(`UPDATE "AuditEntry" SET "reason" = 'x' WHERE "entry" = 7`));
    expect(await verdict()).toBe("inserted 7");
  });

  it("before the record leaves a file that the next run writes again", async () => {
    await fixture.audit.archive(20);
    writeFileSync(`${fileOf(11)}.partial`, "half");
    writeFileSync(fileOf(11), "whole, but without its record");
    expect(await verdict()).toBe("intact");
    expect(await fixture.audit.archive(10)).toMatchObject({ archivedThrough: 20 });
    expect(await verdict()).toBe("intact");
    expect(files()).toEqual(["audit-1-10.jsonl.gz", "audit-11-20.jsonl.gz"]);
  });

  it("in the middle of removing leaves rows that verify, and that the next run removes", async () => {
    await crashWhileRemoving();
    expect(await entries()).toEqual({ first: 6, last: 35 });
    expect(await verdict()).toBe("intact");
    expect(await fixture.audit.archive(20)).toMatchObject({
      archived: [],
      removedEntries: 5,
      archivedThrough: 10,
    });
    expect(await entries()).toEqual({ first: 11, last: 35 });
    expect(await verdict()).toBe("intact");
  });
});

it("an unreadable archive file is neither a break nor intact, and hides no later break", async () => {
  await fixture.audit.archive(20);
  rmSync(fileOf(1));
  mkdirSync(fileOf(1));
  const readError = "The archive file audit-1-10.jsonl.gz couldn't be read (EISDIR).";
  expect(await fixture.audit.verify()).toMatchObject({ state: "unchecked", broken: null, readError });
  expect(await verifyAuditArchiveFile(fileOf(1), testChainKey)).toMatchObject({ ok: false, isUnread: true });
  await fixture.tamper((ask) => ask(`UPDATE "AuditEntry" SET "reason" = 'x' WHERE "entry" = 30`));
  expect(await verdict()).toBe("changed 30");
});

it("a failed query doesn't break the chain", async () => {
  // SQLite can't rename a column of this view.
  await fixture.raw((ask) => ask(`DROP VIEW IF EXISTS "AuditAppend"`));
  await fixture.raw((ask) => ask(`ALTER TABLE "AuditEntry" RENAME COLUMN "userAgent" TO "away"`));
  expect(await verdict()).toBe("unchecked");
  await fixture.raw((ask) => ask(`ALTER TABLE "AuditEntry" RENAME COLUMN "away" TO "userAgent"`));
  expect(await verdict()).toBe("intact");
});
