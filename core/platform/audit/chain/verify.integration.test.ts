import { appendFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { testChainKey } from "#testing/data/audit-log.ts";
import {
  type AuditFixture,
  actOf,
  type Intruder,
  openAuditFixture,
} from "#testing/fixtures/audit-fixture.ts";
import { isOnPostgresql } from "#testing/test-records.ts";
import { firstPreviousHash } from "../contract.ts";
import { buildStoredRowSql } from "../reading/row-sql.ts";
import { parseStoredRow } from "../reading/rows.ts";
import { computeChainHash, createChainSigners, getAuditColumn, toCanonicalText } from "./canonical.ts";

let fixture: AuditFixture;
let anchorFile: string;

beforeEach(async () => {
  fixture = await openAuditFixture();
  anchorFile = path.join(fixture.folder, "anchors.jsonl");
});
afterEach(() => fixture.close());

async function write(count: number, from = 1): Promise<void> {
  for (let i = from; i < from + count; i += 1) {
    fixture.now.ms += 1_000;
    await fixture.audit.write(actOf({ correlationId: `x-${i}`, reason: `reason ${i}` }), "ok", `detail ${i}`);
  }
}

async function found() {
  const { state, broken } = await fixture.audit.verify();
  return { state, entry: broken?.entry ?? null, kind: broken?.kind ?? null };
}
const broken = (entry: number, kind: string) => ({ state: "broken", entry, kind });
const update = (set: string, entry: number) =>
  fixture.tamper((ask) => ask(`UPDATE "AuditEntry" SET ${set} WHERE "entry" = ${entry}`));
const remove = (ask: Intruder, where: string) => ask(`DELETE FROM "AuditEntry" WHERE ${where}`);
const renumber = async (ask: Intruder, where: string, by: number) => {
  await ask(`UPDATE "AuditEntry" SET "entry" = -("entry" + ${by}) WHERE ${where}`);
  await ask(`UPDATE "AuditEntry" SET "entry" = -"entry" WHERE "entry" < 0`);
};
const copyOf = async (ask: Intruder, entry: number, to: number, set = "") => {
  await ask(`CREATE TEMP TABLE "one" AS SELECT * FROM "AuditEntry" WHERE "entry" = ${entry}`);
  await ask(`UPDATE "one" SET "entry" = ${to} ${set}`);
  await ask(`INSERT INTO "AuditEntry" SELECT * FROM "one"`);
  await ask(`DROP TABLE "one"`);
};
const headRow = async (ask: Intruder) => {
  const [row] = await ask(`SELECT "entry", "hash", "seal" FROM "AuditHead"`);
  return row ?? {};
};
const putHead = (ask: Intruder, { entry, hash, seal }: Record<string, unknown>) =>
  ask(`UPDATE "AuditHead" SET "entry" = ?, "hash" = ?, "seal" = ?`, entry, hash, seal);

/** An attack with the file but without the key: creates new hashes from an entry on, so that they match each other. */
async function rehash(ask: Intruder, from: number): Promise<string> {
  let hash = firstPreviousHash;
  const rows = await ask(
    `SELECT ${buildStoredRowSql(fixture.db.dialect)} AS "json" FROM "AuditEntry" ORDER BY "entry"`,
  );
  for (const { json } of rows) {
    const [fields, own] = parseStoredRow(String(json));
    hash =
      Number(getAuditColumn(fields, "entry")) < from
        ? (own ?? "")
        : computeChainHash(hash, toCanonicalText(fields));
    await ask(`UPDATE "AuditEntry" SET "hash" = ? WHERE "entry" = ?`, hash, getAuditColumn(fields, "entry"));
  }
  return hash;
}

it("an empty log is neither intact nor broken", async () => {
  expect(await fixture.audit.verify()).toMatchObject({
    state: "empty",
    entries: 0,
    head: null,
    broken: null,
  });
});

it("an unchanged log is intact, with the number of checked entries", async () => {
  await write(12);
  const head = (await fixture.raw(headRow)).hash;
  expect(await fixture.audit.verify()).toMatchObject({
    state: "intact",
    entries: 12,
    firstEntry: 1,
    lastEntry: 12,
    head,
    archivedThrough: null,
    anchors: { checked: 0, lastEntry: null },
    broken: null,
  });
});

it("a text of any characters stays intact: NUL, lone surrogates, quotes, line breaks, other scripts", async () => {
  await fixture.audit.write(
    actOf({ reason: "a\u0000b\u001f\u2028\"'\\ \ud800 x \udc00 \u{1f511} ключ\r\n" }),
    "ok",
  );
  await fixture.audit.write(actOf(), "ok");
  expect((await found()).state).toBe("intact");
});

describe("the database itself refuses", () => {
  it("to change or remove a row", async () => {
    await write(2);
    const run = (text: string) => fixture.raw((ask) => ask(text));
    await expect(run(`UPDATE "AuditEntry" SET "reason" = 'x'`)).rejects.toThrow("never changed");
    await expect(run(`DELETE FROM "AuditEntry"`)).rejects.toThrow("only removed with its archived segment");
    expect((await found()).state).toBe("intact");
  });
});

describe("tampering is found, with the first affected entry:", () => {
  beforeEach(() => write(12));

  it.each([
    `"at" = '2020-01-01T00:00:00.000+00:00'`,
    `"actorKind" = 'system'`,
    `"actorId" = NULL`,
    `"actorName" = 'eve'`,
    `"role" = 'viewer'`,
    `"signedInWith" = NULL`,
    `"address" = 'local'`,
    `"userAgent" = NULL`,
    `"door" = 'cli'`,
    `"action" = 'snapshot.list'`,
    `"target" = 'dc2'`,
    `"targetId" = NULL`,
    `"snapshotId" = 's-1'`,
    `"clusterId" = NULL`,
    `"datacenter" = 'dc2'`,
    `"reason" = ''`,
    `"outcome" = 'denied'`,
    `"detail" = NULL`,
    `"changesJson" = '{}'`,
    `"requestId" = 'req-1'`,
    `"correlationId" = 'x-2'`,
    `"hash" = '${"0".repeat(64)}'`,
    `"hash" = NULL, "seal" = NULL`,
    // Only SQLite takes bytes for a text.
    ...(isOnPostgresql ? [] : [`"reason" = x'00ff'`]),
  ])("a row changed: %s", async (set) => {
    await update(set, 5);
    expect(await found()).toEqual(broken(5, "changed"));
  });

  it("a row whose seal alone was changed", async () => {
    await update(`"seal" = NULL`, 5);
    expect(await found()).toEqual(broken(5, "forged"));
  });

  it("a row removed", async () => {
    await fixture.tamper((ask) => remove(ask, `"entry" = 5`));
    expect(await found()).toEqual(broken(5, "missing"));
  });

  it("rows removed at the beginning", async () => {
    await fixture.tamper((ask) => remove(ask, `"entry" <= 3`));
    const report = await fixture.audit.verify();
    expect(report.broken).toEqual({ entry: 1, kind: "missing", words: "Entries 1 to 3 were deleted." });
  });

  it("a row removed and the rest moved up, the head with them", async () => {
    await fixture.tamper(async (ask) => {
      await remove(ask, `"entry" = 5`);
      await renumber(ask, `"entry" > 5`, -1);
      await ask(`UPDATE "AuditHead" SET "entry" = 11`);
    });
    expect(await found()).toEqual(broken(5, "missing"));
  });

  it("a row inserted, and the rest moved down", async () => {
    await fixture.tamper(async (ask) => {
      await renumber(ask, `"entry" >= 5`, 1);
      await copyOf(ask, 6, 5, `, "reason" = 'never happened', "hash" = '${"a".repeat(64)}'`);
    });
    expect(await found()).toEqual(broken(5, "inserted"));
  });

  it("a row inserted after the head", async () => {
    await fixture.tamper((ask) => copyOf(ask, 12, 13));
    expect(await found()).toEqual(broken(13, "inserted"));
  });

  it("a row inserted before the first", async () => {
    await fixture.tamper((ask) => copyOf(ask, 12, 0));
    expect(await found()).toEqual(broken(0, "inserted"));
  });

  it.each([
    [5, 6],
    [3, 11],
    [1, 12],
  ])("rows %d and %d swapped, with their hashes", async (one, other) => {
    await fixture.tamper(async (ask) => {
      const move = (from: number, to: number) =>
        ask(`UPDATE "AuditEntry" SET "entry" = ${to} WHERE "entry" = ${from}`);
      await move(one, -1);
      await move(other, one);
      await move(-1, other);
    });
    expect(await found()).toEqual(broken(one, "reordered"));
  });

  it("the texts of two rows swapped, their hashes left where they are", async () => {
    await fixture.tamper(async (ask) => {
      await ask(`CREATE TEMP TABLE "both" AS SELECT * FROM "AuditEntry" WHERE "entry" IN (4, 9)`);
      await ask(`UPDATE "AuditEntry" SET ("at", "reason", "detail", "correlationId") =
        (SELECT "at", "reason", "detail", "correlationId" FROM "both" WHERE "both"."entry" = 13 - "AuditEntry"."entry")
        WHERE "entry" IN (4, 9)`);
    });
    expect(await found()).toEqual(broken(4, "reordered"));
  });

  it("the tail cut off", async () => {
    await fixture.tamper((ask) => remove(ask, `"entry" > 9`));
    expect(await found()).toEqual(broken(10, "tail-cut"));
  });

  it("everything cut off", async () => {
    await fixture.tamper((ask) => remove(ask, "true"));
    expect(await found()).toEqual(broken(1, "tail-cut"));
  });

  it("new hashes after a change, created without the key", async () => {
    await fixture.tamper(async (ask) => {
      await ask(`UPDATE "AuditEntry" SET "actorName" = 'eve' WHERE "entry" = 5`);
      const hash = await rehash(ask, 5);
      await ask(`UPDATE "AuditHead" SET "hash" = ?`, hash);
    });
    expect(await found()).toEqual(broken(5, "forged"));
  });

  it("an older head, with the newer rows left", async () => {
    const old = await fixture.raw(headRow);
    await write(3, 13);
    await fixture.tamper((ask) => putHead(ask, old));
    expect(await found()).toEqual(broken(15, "head"));
  });

  it("the head removed or forged", async () => {
    await fixture.tamper((ask) => ask(`UPDATE "AuditHead" SET "seal" = '${"0".repeat(64)}'`));
    expect(await found()).toEqual(broken(12, "head"));
    await fixture.tamper((ask) => ask(`DELETE FROM "AuditHead"`));
    expect(await found()).toEqual(broken(12, "head"));
  });
});

describe("after tampering, Snapkeep keeps writing, and the break can still be found:", () => {
  beforeEach(() => write(12));

  it("a cut tail with a made-up head", async () => {
    await fixture.tamper(async (ask) => {
      await remove(ask, `"entry" > 9`);
      const [last] = await ask(`SELECT "hash" FROM "AuditEntry" WHERE "entry" = 9`);
      await putHead(ask, { entry: 9, hash: last?.hash, seal: "0".repeat(64) });
    });
    await write(3, 20);
    expect(await found()).toEqual(broken(10, "head"));
  });

  it("a cut tail without a head", async () => {
    await fixture.tamper(async (ask) => {
      await remove(ask, `"entry" > 9`);
      await ask(`DELETE FROM "AuditHead"`);
    });
    await fixture.audit.prepareChainAndSearchIndex();
    await write(3, 20);
    expect(await found()).toEqual(broken(10, "head"));
  });

  it("a cut tail", async () => {
    await fixture.tamper((ask) => remove(ask, `"entry" > 9`));
    await write(1, 20);
    expect(await found()).toEqual(broken(10, "missing"));
  });

  it("a head set back", async () => {
    const old = await fixture.raw(headRow);
    await write(3, 13);
    await fixture.tamper((ask) => putHead(ask, old));
    await write(1, 16);
    expect(await found()).toMatchObject({ state: "broken", entry: 16 });
  });

  it("a row inserted right after the head", async () => {
    await fixture.tamper((ask) => copyOf(ask, 12, 13));
    await write(2, 20);
    expect(await found()).toMatchObject({ state: "broken", entry: 13 });
  });

  it("an inserted row without a hash isn't added to the chain at the next start", async () => {
    await fixture.tamper((ask) => copyOf(ask, 12, 13, `, "hash" = NULL, "seal" = NULL`));
    await fixture.audit.prepareChainAndSearchIndex();
    expect(fixture.logged.at(-1)).toMatchObject({ fault: "the head is entry 12, the last entry is 13" });
    expect(await found()).toEqual(broken(13, "inserted"));
  });
});

describe("anchors outside the database", () => {
  const anchored = () =>
    fixture.another({
      anchors: {
        file: anchorFile,
        url: null,
        everyMs: 60_000,
        post: () => Promise.reject(new Error("no url")),
        own: false,
      },
    });

  it("agree with an unchanged log, and list each head once", async () => {
    const { audit } = await anchored();
    await write(4);
    expect(await audit.anchors.queueAnchorRound()).toBe(true);
    expect(await audit.anchors.queueAnchorRound()).toBe(true);
    await write(2, 5);
    await audit.anchors.queueAnchorRound();
    expect(await audit.verify()).toMatchObject({ state: "intact", anchors: { checked: 2, lastEntry: 6 } });
  });

  it("find a tail that was cut off together with a head that was once genuine", async () => {
    const { audit } = await anchored();
    await write(4);
    const old = await fixture.raw(headRow);
    await write(4, 5);
    await audit.anchors.queueAnchorRound();
    await fixture.tamper(async (ask) => {
      await remove(ask, `"entry" > 4`);
      await putHead(ask, old);
    });
    expect((await fixture.audit.verify()).state).toBe("intact");
    expect((await audit.verify()).broken).toMatchObject({ entry: 8, kind: "anchor" });
  });

  it.each([
    { when: "before", anchoredAfterMs: -1, isExplained: true },
    { when: "after", anchoredAfterMs: 1, isExplained: false },
  ])(
    "written $when a restore of the database are explained by it: $isExplained",
    async ({ anchoredAfterMs, isExplained }) => {
      const { audit } = await anchored();
      await write(2);
      await fixture.audit.write(actOf({ action: "records.restore" }), "ok", null);
      const at = new Date(fixture.now.ms + anchoredAfterMs).toISOString();
      await write(2, 4);
      writeFileSync(anchorFile, `${JSON.stringify({ at, entry: 8, hash: "b".repeat(64) })}\n`);
      const finding = (await audit.verify()).broken;
      expect(finding).toMatchObject({ entry: 8, kind: "anchor" });
      expect(finding?.words.includes("Entry 3 says why")).toBe(isExplained);
    },
  );

  it("detect a log that was rewritten with the stolen key", async () => {
    const { audit } = await anchored();
    await write(4);
    await audit.anchors.queueAnchorRound();
    const seals = createChainSigners(testChainKey);
    await fixture.tamper(async (ask) => {
      await ask(`UPDATE "AuditEntry" SET "actorName" = 'eve' WHERE "entry" = 3`);
      const hash = await rehash(ask, 3);
      for (const { entry, hash: own } of await ask(`SELECT "entry", "hash" FROM "AuditEntry"`))
        await ask(
          `UPDATE "AuditEntry" SET "seal" = ? WHERE "entry" = ?`,
          seals.row(Number(entry), String(own)),
          entry,
        );
      await putHead(ask, { entry: 4, hash, seal: seals.head(4, hash) });
    });
    expect((await fixture.audit.verify()).state).toBe("intact");
    expect((await audit.verify()).broken).toMatchObject({ entry: 4, kind: "anchor" });
  });

  it("report a changed line, and skip one that a crash truncated", async () => {
    const { audit } = await anchored();
    await write(4);
    await audit.anchors.queueAnchorRound();
    appendFileSync(anchorFile, `{"at":"2026-07-23T0`);
    await write(1, 5);
    await audit.anchors.queueAnchorRound();
    expect(await audit.verify()).toMatchObject({ state: "intact", anchors: { checked: 2, lastEntry: 5 } });
    writeFileSync(anchorFile, `{"at":"2026-07-23T03:14:02.005Z","entry":2,"hash":"${"b".repeat(64)}"}\n`);
    expect((await audit.verify()).broken).toMatchObject({ entry: 2, kind: "anchor" });
  });

  it("never accept a forged head", async () => {
    const { audit } = await anchored();
    await write(4);
    await fixture.tamper((ask) => ask(`UPDATE "AuditHead" SET "hash" = '${"c".repeat(64)}'`));
    expect(await audit.anchors.queueAnchorRound()).toBe(false);
    expect(fixture.logged.at(-1)).toMatchObject({ where: "head" });
  });

  it("are sent again to a destination that rejected them", async () => {
    const taken: number[] = [];
    let down = true;
    const { audit } = await fixture.another({
      anchors: {
        file: null,
        url: "https://anchors.example/",
        everyMs: 60_000,
        post: async (_url, { entry }) => {
          if (down) throw new Error("down");
          taken.push(entry);
        },
      },
    });
    await write(2);
    expect(await audit.anchors.queueAnchorRound()).toBe(false);
    down = false;
    expect(await audit.anchors.queueAnchorRound()).toBe(true);
    expect(await audit.anchors.queueAnchorRound()).toBe(true);
    expect(taken).toEqual([2]);
  });
});

it("a stop abandons a running check, which leaves no report, and entries can still be written", async () => {
  await write(3);
  const check = fixture.audit.verify().catch((error: unknown) => error);
  // The check begins in the next microtask.
  await Promise.resolve();
  await fixture.audit.stopChecks();
  expect(await check).toMatchObject({ code: "stopping" });
  await write(1, 4);
  expect(await fixture.audit.readStatusAndVerifyIfDue({ mayCheck: false })).toEqual({
    report: null,
    unchecked: 4,
    isChecking: false,
  });
});
