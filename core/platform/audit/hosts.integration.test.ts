import { existsSync, renameSync, rmSync } from "node:fs";
import path from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { dayMs } from "#core/kernel/time/durations.ts";
import { type AuditFixture, actOf, openAuditFixture } from "#testing/fixtures/audit-fixture.ts";
import { isOnPostgresql } from "#testing/test-records.ts";
import type { AuditService } from "./service.ts";

let fixture: AuditFixture;
const anchors = { file: null, url: null, everyMs: 60_000, post: () => Promise.resolve() };

beforeEach(async () => {
  fixture = await openAuditFixture({ anchors, entriesPerSegment: 5 });
});
afterEach(() => fixture.close());

/** The next start, on this host with this folder. */
async function startOn(host: string, folder: string): Promise<AuditService> {
  const { audit } = await fixture.another({ host, folder: folderOf(folder) });
  await audit.prepareChainAndSearchIndex();
  return audit;
}
const folderOf = (name: string) => path.join(fixture.folder, name);
const archiveOf = (folder: string, first: number) =>
  path.join(folderOf(folder), `audit-${first}-${first + 4}.jsonl.gz`);

async function write(audit: AuditService, count: number): Promise<void> {
  for (let i = 0; i < count; i += 1) await audit.write(actOf(), "ok");
  await audit.anchors.queueAnchorRound();
  fixture.now.ms += 10 * dayMs;
}
async function verdict(audit: AuditService): Promise<string> {
  const { state, broken, archivesElsewhere } = await audit.verify();
  return broken === null ? `${state}, ${archivesElsewhere} elsewhere` : `${broken.kind} ${broken.entry}`;
}

/** Each database has its own tests, in its own run. */
const none = (_name: string, _tests: () => void) => undefined;
const onPostgresql = isOnPostgresql ? describe : none;
const onSqlite = isOnPostgresql ? none : describe;

onPostgresql("hosts with their own folders", () => {
  it("don't report the files of another host as missing, and say that they weren't verified", async () => {
    const first = await startOn("one", "a");
    await write(first, 7);
    await first.archive(1);
    expect(await verdict(first)).toBe("intact, 0 elsewhere");
    const second = await startOn("two", "b");
    expect(await verdict(second)).toBe("intact, 1 elsewhere");
    await write(second, 5);
    expect(await second.archive(1)).toMatchObject({ archivedThrough: 10 });
    expect(existsSync(archiveOf("b", 6))).toBe(true);
    expect(await verdict(second)).toBe("intact, 1 elsewhere");
    const back = await startOn("one", "a");
    expect(await verdict(back)).toBe("intact, 1 elsewhere");
    expect(await back.anchors.queueAnchorRound()).toBe(true);
  });

  it("each report a file that they had and that was deleted, even if the whole folder was emptied", async () => {
    const first = await startOn("one", "a");
    await write(first, 7);
    await first.archive(1);
    await write(await startOn("two", "b"), 1);
    renameSync(archiveOf("a", 1), folderOf("kept"));
    expect(await verdict(await startOn("one", "a"))).toBe("archive 1");
    renameSync(folderOf("kept"), archiveOf("a", 1));
    rmSync(path.join(folderOf("a"), "anchors.jsonl"));
    expect(await verdict(await startOn("one", "a"))).toBe("anchor 1");
    rmSync(folderOf("a"), { recursive: true });
    expect(await verdict(await startOn("one", "a"))).toBe("archive 1");
    expect(await verdict(await startOn("two", "b"))).toBe("intact, 1 elsewhere");
  });

  it("read an unreadable list of folders again, and continue once it is repaired", async () => {
    await write(await startOn("one", "a"), 1);
    const setList = (value: string) =>
      fixture.raw((ask) => ask(`UPDATE "Setting" SET "value" = ${value} WHERE "key" = 'audit.folders'`));
    await setList(`'x' || "value"`);
    const second = await startOn("two", "b");
    expect(await second.anchors.queueAnchorRound()).toBe(false);
    await setList(`substr("value", 2)`);
    expect(await second.anchors.queueAnchorRound()).toBe(true);
  });

  it("keep rows whose archive file is on another host, and find an inserted one", async () => {
    const first = await startOn("one", "a");
    await write(first, 7);
    await first.archive(1);
    await fixture.raw(async (ask) => {
      await ask(`CREATE TEMP TABLE "one" AS SELECT * FROM "AuditEntry" WHERE "entry" = 6`);
      await ask(`UPDATE "one" SET "entry" = 5`);
      await ask(`INSERT INTO "AuditEntry" SELECT * FROM "one"`);
    });
    const second = await startOn("two", "b");
    expect(await second.archive(30)).toMatchObject({ removedEntries: 0 });
    expect(await verdict(second)).toBe("inserted 5");
  });
});

onPostgresql("hosts with a shared folder", () => {
  it("verify each other's files, and report a deleted one after a take-over", async () => {
    const first = await startOn("one", "shared");
    await write(first, 7);
    await first.archive(1);
    expect(await verdict(await startOn("two", "shared"))).toBe("intact, 0 elsewhere");
    rmSync(archiveOf("shared", 1));
    expect(await verdict(await startOn("three", "shared"))).toBe("archive 1");
  });
});

onSqlite("on SQLite", () => {
  it("a missing file is a fault, whatever the host is called", async () => {
    const first = await startOn("one", "a");
    await write(first, 7);
    await first.archive(1);
    expect(await verdict(await startOn("two", "b"))).toBe("archive 1");
    expect(existsSync(path.join(folderOf("a"), "folder-id"))).toBe(false);
  });
});
