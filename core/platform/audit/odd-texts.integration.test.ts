import path from "node:path";
import * as fc from "fast-check";
import { afterEach, beforeEach, expect, it } from "vitest";
import { copyToPostgresql, hashedNull, openDatabase } from "#core/engine/db/index.ts";
import { fillLog, plausibleRows } from "#testing/data/audit-log.ts";
import { type AuditFixture, actOf, openAuditFixture } from "#testing/fixtures/audit-fixture.ts";
import { migrationsFolder } from "#testing/fresh-records.ts";
import { databaseUrlOf, isOnPostgresql } from "#testing/test-records.ts";
import { type AuditColumns, toStorableText } from "./chain/canonical.ts";

let fixture: AuditFixture;

beforeEach(async () => {
  fixture = await openAuditFixture();
});
afterEach(() => fixture.close());

/** Control characters, characters that JSON or SQL escapes, emoji and lone surrogates. */
const oddCharacter = fc.oneof(
  fc.integer({ min: 0, max: 0xff }).map((code) => String.fromCharCode(code)),
  fc.constantFrom(
    ..."\"'\\/\u2028\u2029\ufeff\ufffd\uffffß İıé日␀",
    "\u{1f511}",
    "e\u0301",
    "\ud83d",
    "\udd11",
  ),
  fc.string({ unit: "binary", minLength: 1, maxLength: 1 }),
);
const oddText = fc.string({ unit: oddCharacter, maxLength: 40 });

it("any text can be written without breaking the chain, and is read as it was stored", async () => {
  const texts = await fc.sample(oddText, { numRuns: 400 });
  for (const reason of texts) await fixture.audit.write(actOf({ reason }), "ok");
  expect(await fixture.audit.verify()).toMatchObject({ state: "intact", entries: texts.length });
  for (const [at, reason] of texts.entries())
    expect((await fixture.audit.get(at + 1)).reason).toBe(toStorableText(reason));
});

it("a log with any text still verifies after a move from SQLite, which stored the character 0", async () => {
  const sampled = await fc.sample(oddText, { numRuns: 2_000 });
  // SQLite has no lone surrogates either.
  const texts = sampled.map((text) => Buffer.from(text.replaceAll(hashedNull, "")).toString());
  const rows = [...plausibleRows(texts.length, Date.UTC(2026, 0, 1))].map(
    (row, at): AuditColumns => ({ ...row, reason: texts[at] ?? null, detail: texts.at(-at) ?? null }),
  );
  if (isOnPostgresql) {
    const file = path.join(fixture.folder, "snapkeep.db");
    const before = await openDatabase({ file, migrationsFolder });
    await fillLog(before, rows);
    await before.close();
    await copyToPostgresql(file, { url: databaseUrlOf(fixture.folder) });
    await fixture.audit.prepareChainAndSearchIndex();
  } else await fillLog(fixture.db, rows);
  expect(await fixture.audit.verify()).toMatchObject({ state: "intact", entries: texts.length });
  const at = texts.findIndex((text) => text.includes("\0"));
  expect((await fixture.audit.get(at + 1)).reason).toBe(texts[at]);
  expect(await fixture.audit.list({ q: String(rows[7]?.requestId), limit: 10 })).toMatchObject({
    rows: [{ entry: 8 }],
  });
});

it("both databases find words in any script, without regard to case or Latin accents", async () => {
  const reasons = [
    "Été à Zürich…",
    "«Ключ» №5 мой",
    "ΑΒΓ-Straße",
    "東京 1½",
    "naı\u0308ve x²",
    "e".repeat(1_200),
  ];
  for (const reason of reasons) await fixture.audit.write(actOf({ reason }), "ok");
  const found = async (q: string) =>
    (await fixture.audit.list({ q, limit: 10 })).rows.map((row) => row.entry);
  const wanted: [string, number[]][] = [
    ["ete a zurich", [1]],
    ["ÉTÉ", [1]],
    ["КЛЮЧ 5", [2]],
    ["мой", [2]],
    ["мои", []],
    ["αβγ straße", [3]],
    ["strasse", []],
    ["東京 1½", [4]],
    ["x²", [5]],
    ["x2", []],
    ["eee", [6]],
  ];
  expect(await Promise.all(wanted.map(async ([q]) => [q, await found(q)]))).toEqual(wanted);
});
