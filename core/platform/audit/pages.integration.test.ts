import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { fillLog, plausibleRows, testChainKey } from "#testing/data/audit-log.ts";
import { type AuditFixture, actOf, openAuditFixture } from "#testing/fixtures/audit-fixture.ts";
import { type AuditColumns, createChainSigners } from "./chain/canonical.ts";
import {
  type AuditEntry,
  type AuditListInput,
  auditFilter,
  auditListInput,
  type ExportFormat,
} from "./contract.ts";
import { type AuditSql, toCursorText } from "./reading/filter-sql.ts";
import { createAuditReads } from "./reading/reads.ts";
import { storedTimeToIso } from "./reading/rows.ts";
import { createAuditStore } from "./store.ts";

const count = 13_000;
const fromMs = Date.UTC(2026, 0, 1);
const rows = [...plausibleRows(count, fromMs)];
// The clock is set back for a while in the middle of the log; and some rows share a moment.
for (const row of rows.slice(6_000, 6_050)) row.at = "2026-01-02T00:00:00.000+00:00";
/** The same days with fewer rows. Each page counts its matches, so paging through all rows takes long. */
const fewRows = rows.filter((_, at) => at % 10 === 0).map((row, at) => ({ ...row, entry: at + 1 }));

let fixture: AuditFixture;
let few: AuditFixture;
beforeAll(async () => {
  fixture = await openAuditFixture();
  await fillLog(fixture.db, rows);
  few = await openAuditFixture();
  await fillLog(few.db, fewRows);
});
afterAll(async () => {
  await fixture.close();
  await few.close();
});

const list = (input: AuditListInput, { audit } = fixture) => audit.list(auditListInput.parse(input));

/** Every page from the first to the last, and back again. */
async function walkAll(log: AuditFixture, filter: AuditListInput): Promise<number[]> {
  const found: AuditEntry[] = [];
  let page = await list(filter, log);
  for (;;) {
    expect(page.offset).toBeLessThanOrEqual(found.length);
    found.push(...page.rows);
    if (page.nextCursor === null) break;
    const next = await list({ ...filter, cursor: page.nextCursor }, log);
    const back = await list({ ...filter, cursor: next.previousCursor ?? "none" }, log);
    expect(back.rows.map((row) => row.entry)).toEqual(page.rows.map((row) => row.entry));
    page = next;
  }
  return found.map((row) => row.entry);
}

type Test = (row: AuditColumns) => boolean;
const newestFirst = (a: AuditColumns, b: AuditColumns) =>
  (a.at ?? "") < (b.at ?? "") ? 1 : a.at === b.at ? b.entry - a.entry : -1;
const by = (test: Test) => rows.filter(test).sort(newestFirst);
const words = (row: AuditColumns) =>
  [
    `${row.target} `,
    row.targetId,
    row.snapshotId,
    row.actorName,
    row.address,
    row.requestId,
    row.reason,
    row.detail,
  ]
    .join("| ")
    .toLowerCase()
    .replace(/[^a-z0-9|]+/g, " ");
const wordsOf = new Map(rows.map((row) => [row, ` ${words(row)}`]));
const says = (text: string) => (row: AuditColumns) => wordsOf.get(row)?.includes(` ${text}`) === true;
const at = (day: number) => new Date(fromMs + day * 86_400_000).toISOString();
const within =
  (from: number, to: number): Test =>
  (row) =>
    storedTimeToIso(row.at ?? "") >= at(from) && storedTimeToIso(row.at ?? "") < at(to);

const cases: [string, AuditListInput, Test][] = [
  ["nothing", {}, () => true],
  ["an action", { action: "snapshot.pin" }, (row) => row.action === "snapshot.pin"],
  ["a beginning", { action: "session." }, (row) => row.action === "session.sign_in"],
  ["a beginning of many", { action: "snapshot." }, (row) => row.action?.startsWith("snapshot.") === true],
  ["a beginning that none has", { action: "schedule." }, () => false],
  ["an action that is no beginning", { action: "snapshot" }, () => false],
  ["an outcome", { outcome: "denied" }, (row) => row.outcome === "denied"],
  ["an actor", { actor: "grace" }, (row) => row.actorName === "grace"],
  ["people", { actorKind: "person" }, (row) => row.actorKind === "person"],
  [
    "people and an action",
    { actorKind: "person", action: "snapshot." },
    (row) => row.actorKind === "person" && row.action?.startsWith("snapshot.") === true,
  ],
  ["a time", { from: at(1), to: at(2) }, within(1, 2)],
  ["a time before all", { to: at(-1) }, () => false],
  [
    "action, outcome and time",
    { action: "snapshot.", outcome: "failed", from: at(1), to: at(3) },
    (row) => row.action?.startsWith("snapshot.") === true && row.outcome === "failed" && within(1, 3)(row),
  ],
  [
    "actor and outcome",
    { actor: "scheduler", outcome: "ok" },
    (row) => row.actorName === "scheduler" && row.outcome === "ok",
  ],
];

describe("pages with a filter contain each row once in both directions, newest first, even if the clock was set back:", () => {
  it.each(cases)("%s", async (_name, filter, test) => {
    const wanted = fewRows
      .filter(test)
      .sort(newestFirst)
      .map((row) => row.entry);
    expect(await walkAll(few, { ...filter, limit: 100 })).toEqual(wanted);
  });
});

const byText: [string, AuditListInput, Test][] = [
  ["a word of many rows", { q: "dc1" }, says("dc1 ")],
  [
    "a word, by people",
    { q: "dc1", actorKind: "person" },
    (row) => says("dc1 ")(row) && row.actorKind === "person",
  ],
  ["a phrase", { q: "No cluster leader" }, says("no cluster leader")],
  ["a beginning", { q: "chg-7" }, says("chg 7 ")],
  ["an actor", { q: "OPS-primary" }, says("ops primary")],
  [
    "a word and an action",
    { q: "dc1", action: "snapshot.download" },
    (row) => says("dc1 ")(row) && row.action === "snapshot.download",
  ],
  [
    "a word and an outcome",
    { q: "stg", outcome: "unknown" },
    (row) => says("stg ")(row) && row.outcome === "unknown",
  ],
  [
    "a word of most rows and an action",
    { q: "s", action: "snapshot.pin" },
    (row) => says("s ")(row) && row.action === "snapshot.pin",
  ],
  [
    "a word and a time",
    { q: "eu-west", from: at(2), to: at(4) },
    (row) => says("eu west ")(row) && within(2, 4)(row),
  ],
  ["nothing that is there", { q: "zzz-nothing" }, () => false],
  ["every sign of the search languages", { q: `a" OR b* NEAR(c) x\u0000y {x}:^ & !d <-> '` }, () => false],
  [
    "a cluster and an outcome",
    { clusterId: "c-4h2p7d6xk9qw", outcome: "denied" },
    (row) => row.outcome === "denied",
  ],
  ["the word of an action", { q: "revealed" }, (row) => row.action === "secret.reveal"],
  ["signs alone", { q: `"*-` }, () => false],
  ["what the search language would take for its own", { q: `dc1" OR "stg` }, () => false],
];

describe("pages of a search contain each row once in both directions, in the order of writing:", () => {
  it.each(byText)("%s", async (_name, filter, test) => {
    const wanted = rows.filter(test).map((row) => row.entry);
    expect(await walkAll(fixture, { ...filter, limit: 200 })).toEqual(wanted.reverse());
  });

  it("find a row by its address, its request, its snapshot and the beginning of these", async () => {
    const row = rows.find((one) => one.address !== "local" && one.targetId !== null) ?? rows[0];
    for (const q of [row?.address, row?.requestId, row?.targetId, row?.requestId?.slice(0, 8)]) {
      const found = await list({ q: q ?? "" });
      expect(
        found.rows.map((one) => one.entry),
        String(q),
      ).toContain(row?.entry);
    }
  });
});

describe("numbers of a page", () => {
  it("are exact up to ten thousand, and say when they are not", async () => {
    const all = await list({ limit: 50 });
    expect(all).toMatchObject({
      total: 10_000,
      totalIsExact: false,
      offset: 0,
      all: count,
      previousCursor: null,
    });
    const denied = by((row) => row.outcome === "denied").length;
    const first = await list({ outcome: "denied", limit: 50 });
    expect(first).toMatchObject({ total: denied, totalIsExact: true, offset: 0 });
    const second = await list({ outcome: "denied", limit: 50, cursor: first.nextCursor ?? "" });
    expect(second).toMatchObject({ total: denied, offset: 50 });
  });

  it("never claim more than was found, and only a whole count is called exact", async () => {
    for (const [, filter, test] of [...cases, ...byText]) {
      const page = await list(filter);
      const real = rows.filter(test).length;
      expect(page.total).toBeLessThanOrEqual(real);
      if (page.totalIsExact) expect(page.total).toBe(real);
    }
  });
});

it("an invalid cursor is rejected", async () => {
  for (const cursor of ["", "x", "-1", Buffer.from("2026 ' OR 1").toString("base64url")])
    await expect(list({ cursor })).rejects.toMatchObject({ code: "invalid_input" });
  const far = await list({ cursor: toCursorText({ at: "2000-01-01T00:00:00.000+00:00", entry: 1 }) });
  expect(far.rows).toEqual([]);
});

it("facets are every actor and action that there is, once, in order", async () => {
  const names = (column: "actorName" | "action") => [...new Set(rows.map((row) => row[column]))].sort();
  expect(await fixture.audit.readFacets()).toEqual({ actors: names("actorName"), actions: names("action") });
});

it("an entry includes its neighbors, their hashes, and the other entries of the same action", async () => {
  const detail = await fixture.audit.get(77);
  expect(detail).toMatchObject({ entry: 77, neighbours: { previous: 76, next: 78 } });
  expect(detail.previousHash).toBe((await fixture.audit.get(76)).hash);
  expect(detail.nextHash).toBe((await fixture.audit.get(78)).hash);
  expect(detail.correlated.map((row) => row.entry)).toEqual([77]);
  expect(await fixture.audit.get(1)).toMatchObject({
    previousHash: "0".repeat(64),
    neighbours: { previous: null },
  });
  expect(await fixture.audit.get(count)).toMatchObject({ nextHash: null, neighbours: { next: null } });
  await expect(fixture.audit.get(count + 1)).rejects.toMatchObject({ code: "not_found" });
});

describe("the history of a snapshot", () => {
  it("lists its events, newest first, and an attempt only while it has no result", async () => {
    const id = "s-custody00000";
    const target = { id, label: `dc1, ${id}` };
    const write = (action: string, outcome: "intent" | "ok" | "denied", correlationId: string) =>
      fixture.audit.write(actOf({ action, target, correlationId }), outcome);
    await write("snapshot.take", "intent", "x-take");
    await write("snapshot.take", "ok", "x-take");
    await write("snapshot.download", "denied", "x-no");
    await write("snapshot.values", "ok", "x-values");
    await fixture.audit.write(
      actOf({
        action: "restore.run",
        target: { id: "r-1", label: "dc1", snapshotId: id },
        correlationId: "x-restore",
      }),
      "intent",
    );
    const { events, more } = await fixture.audit.readActivity(id);
    expect(events.map((event) => [event.action, event.outcome])).toEqual([
      ["restore.run", "intent"],
      ["snapshot.values", "ok"],
      ["snapshot.download", "denied"],
      ["snapshot.take", "ok"],
    ]);
    expect(more).toBe(false);
    expect((await fixture.audit.readActivity("s-unknown")).events).toEqual([]);
  });
});

describe("an export", () => {
  async function collect(format: ExportFormat, filter = {}) {
    let text = "";
    for await (const piece of fixture.audit.export(auditFilter.parse(filter), format)) text += piece;
    return text;
  }

  it("contains every matching row once, with its hash, as JSON lines", async () => {
    const filter = { outcome: "ok", to: at(1.5) } as const;
    const lines = (await collect("jsonl", filter)).trimEnd().split("\n");
    const entries = lines.map((line) => JSON.parse(line) as AuditEntry);
    const wanted = by((row) => row.outcome === "ok" && within(0, 1.5)(row));
    expect(wanted.length).toBeGreaterThan(3_000);
    expect(entries.map((row) => row.entry)).toEqual(wanted.map((row) => row.entry));
    expect((await list({ ...filter, limit: 1 })).rows[0]).toEqual({
      ...entries[0],
      endedBy: null,
      cluster: expect.objectContaining({ id: entries[0]?.clusterId }),
    });
  });

  it("of a search contains more rows than a page counts", async () => {
    const found = rows.filter(says("s "));
    expect(found.length).toBeGreaterThan(10_000);
    const lines = (await collect("jsonl", { q: "s", to: at(30) })).trimEnd().split("\n");
    expect(lines).toHaveLength(found.length);
  });

  it("contains no cell that a spreadsheet treats as a formula", async () => {
    const texts = ["=1+1", "+1", "-1", "@SUM(A1)", "\t=1", 'a "quoted", one\nand a line'];
    for (const reason of texts) await fixture.audit.write(actOf({ reason, action: "csv.test" }), "ok");
    const text = await collect("csv", { action: "csv.test" });
    expect(text.split("\r\n")[0]).toMatch(/^entry,at,actorKind,actorId,.*,correlationId,hash$/);
    for (const cell of ["'=1+1", "'+1", "'-1", "'@SUM(A1)", "'\t=1"]) expect(text).toContain(`,${cell},`);
    expect(text).toContain('"a ""quoted"", one\nand a line"');
  });

  it("for a spreadsheet keeps the texts that look like numbers and dates", async () => {
    const changed = ["00123", "2026-03", "1/2", "7e3", "MAR1", "5 Mar 2026", "12:30"];
    const kept = ["CHG-00123", "dec", "march on", "5 servers", "a1", ""];
    for (const reason of [...changed, ...kept])
      await fixture.audit.write(actOf({ reason, action: "csv.text" }), "ok");
    const column = async (format: ExportFormat) => {
      const lines = (await collect(format, { action: "csv.text" })).trimEnd().split("\r\n").slice(1);
      return lines.map((line) => /,dc1,([^,]*),ok,/.exec(line)?.[1]).reverse();
    };
    expect(await column("sheet")).toEqual([...changed.map((text) => `'${text}`), ...kept]);
    expect(await column("csv")).toEqual([...changed, ...kept]);
  });
});

describe("many matches", () => {
  /** Every second row is by ada, and the others failed. Each kind fills two batches of 4,000 and begins a third. */
  const each = 8_100;
  /** The only failed rows of ada, at both ends of the log. */
  const both = [2 * each - 1, 2 * each - 3, 5, 3, 1];
  const filter = { actor: "ada", outcome: "failed" } as const;
  let crowd: AuditFixture;
  beforeAll(async () => {
    crowd = await openAuditFixture();
    const all = [...plausibleRows(2 * each, fromMs)].map((row) => ({
      ...row,
      actorName: row.entry % 2 === 0 || both.includes(row.entry) ? "ada" : "grace",
      outcome: row.entry % 2 === 0 ? "ok" : "failed",
    }));
    await fillLog(crowd.db, all);
  });
  afterAll(() => crowd.close());

  it("two conditions with many matches each are searched in parts, so that no search reads the whole log", async () => {
    const store = createAuditStore(crowd.db, createChainSigners(testChainKey));
    const looked: number[] = [];
    const watched = {
      ...store,
      queryRows: async (query: AuditSql) => {
        const found = await store.queryRows(query);
        looked.push(found.length);
        return found;
      },
    };
    const page = await createAuditReads(watched).list(auditListInput.parse(filter));
    expect(page.rows.map((row) => row.entry)).toEqual(both);
    expect(looked).toEqual([2, 0, 3]);
  });

  it("pages contain every row once, in both directions, across the ends of batches", async () => {
    expect(await walkAll(crowd, { ...filter, limit: 2 })).toEqual(both);
  });
});
