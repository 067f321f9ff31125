import { get } from "node:http";
import type Sqlite from "better-sqlite3";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { systemClock } from "#core/kernel/time/clock.ts";
import { writeArchive } from "#testing/data/archive-writer.ts";
import { recordSamples } from "#testing/data/record-samples.ts";
import { noteSecret } from "#testing/evidence.ts";
import { startRuntime, type TestRuntime, testRequest } from "#testing/runtime.ts";
import { withRecordsFile } from "#testing/test-records.ts";
import { openTestServer, type TestServer } from "#testing/test-server.ts";
import { uploadArchive } from "#testing/upload-archive.ts";
import { waitFor } from "#testing/wait-for.ts";

// Errors after a ticket was created, or with an invalid ticket, are recorded in the audit log and the output.

let snapkeep: TestRuntime;
let server: TestServer;
let offsetMs = 0;
let comparisonId: string;
const clock = {
  nowMs: () => systemClock.nowMs() + offsetMs,
  monotonicMs: () => systemClock.monotonicMs() + offsetMs,
};

beforeAll(async () => {
  snapkeep = await startRuntime({ consulAddress: "", clock, env: { SNAPKEEP_TRUSTED_PROXIES: "1" } });
  server = await openTestServer(snapkeep.runtime);
  const { id: clusterId } = await snapkeep.execute("clusters.create", {
    name: "own",
    addresses: ["http://127.0.0.1:1"],
  });
  const dc = { clusterId, datacenter: "dc1" };
  const [a = "", b = ""] = await Promise.all(
    [1, 2].map(() => uploadArchive(snapkeep, writeArchive({ records: recordSamples }), dc)),
  );
  const started = await snapkeep.execute("comparisons.start", {
    a: { snapshotId: a },
    b: { snapshotId: b },
  });
  comparisonId = started.id;
  await waitFor("the comparison", async () => {
    const { state } = await snapkeep.execute("comparisons.get", { id: comparisonId });
    return state === "ready" ? state : null;
  });
});
afterAll(async () => {
  await server?.close();
  await snapkeep?.remove();
});

let addresses = 0;
/** Each case has its own address, because the number of recorded errors per address is limited. */
const fresh = () => {
  addresses += 1;
  return `10.1.0.${addresses}`;
};
async function open(
  url: string,
  address: string,
  headers: Record<string, string> = { Cookie: server.cookie },
) {
  const answer = await fetch(`${server.origin}${url}`, {
    headers: { ...headers, "X-Forwarded-For": address },
  });
  return { status: answer.status, id: answer.headers.get("x-request-id") ?? "", text: await answer.text() };
}
const rowsOf = async (address: string) =>
  (await snapkeep.auditRows()).filter((row) => row.address === address);
/** The output line of a request, with its level. */
const lineOf = (requestId: string) => {
  const lines = snapkeep.logLines.filter((line) => line.includes(requestId)).map((line) => JSON.parse(line));
  return lines.map(({ level, code }) => [level, code]);
};

const kinds = [
  [
    "audit export",
    "audit.export",
    (by = server.user) => snapkeep.execute("audit.export", { format: "jsonl" }, by),
  ],
  [
    "comparison export",
    "snapshot.exportDifferences",
    (by = server.user) => snapkeep.execute("comparisons.export", { id: comparisonId }, by),
  ],
] as const;

describe.each(kinds)("the ticket of an %s", (_kind, action, ask) => {
  it("works once, and a second use is refused, audited and logged", async () => {
    const address = fresh();
    const { url } = await ask();
    expect(await open(url, address)).toMatchObject({ status: 200 });
    const again = await open(url, address);
    expect(again).toMatchObject({ status: 403, text: expect.stringContaining("ticket_invalid") });
    const denied = (await rowsOf(address)).filter((row) => row.outcome === "denied");
    expect(denied).toMatchObject([
      { action, actorName: "grace", detail: "This link was already used.", requestId: again.id },
    ]);
    expect(lineOf(again.id)).toEqual([["info", "ticket_invalid"]]);
  });

  it("expires after a minute", async () => {
    const address = fresh();
    const { url } = await ask();
    offsetMs += 60_000;
    expect(await open(url, address)).toMatchObject({ status: 403 });
    expect(await rowsOf(address)).toMatchObject([
      { action, outcome: "denied", detail: "This link has expired." },
    ]);
  });

  it("is rejected for another user, and still works for the right one", async () => {
    const address = fresh();
    const { url } = await ask({ ...server.user, userId: "u-somebody-else" });
    expect(await open(url, address)).toMatchObject({ status: 403 });
    expect(await rowsOf(address)).toMatchObject([
      { action, outcome: "denied", detail: "This link belongs to another user." },
    ]);
    const changed = (await ask()).url.replace(/.$/, (end) => (end === "0" ? "1" : "0"));
    expect(await open(changed, address)).toMatchObject({ status: 403 });
    expect((await rowsOf(address)).at(-1)).toMatchObject({ detail: "This link was changed." });
  });
});

it("invalid tickets create no more entries than allowed per address", async () => {
  const address = fresh();
  for (let i = 0; i < 110; i += 1)
    expect((await open(`/stream/downloads/t-${i}.x`, address)).status).toBe(403);
  const rows = await rowsOf(address);
  expect(rows).toHaveLength(100);
  expect(rows.at(-1)?.detail).toContain("Further rejected requests from this address are not logged");
});

describe("an export", () => {
  it.each(kinds)(
    "of the %s kind is denied, with an entry, once the role was removed",
    async (_kind, action, ask) => {
      const { text, token } = await snapkeep.execute(
        "tokens.create",
        {
          name: "reader",
          grants: [{ role: "administrator" }],
        },
        server.user,
      );
      const caller = await snapkeep.runtime.identifyCaller(
        new Headers({ authorization: `Bearer ${noteSecret(text)}` }),
        "10.2.0.1",
      );
      if (caller?.kind !== "token") throw new Error("It is a token.");
      const { url } = await ask(caller as never);
      const weaker = { ...caller, grants: [] };
      const ticket = url.split("/").at(-1) ?? "";
      const { streams } = snapkeep.runtime;
      const opened =
        action === "audit.export"
          ? streams.exportAudit(ticket, weaker, testRequest())
          : streams.exportDifferences(ticket, weaker, testRequest());
      await expect(opened).rejects.toMatchObject({ code: "forbidden" });
      expect((await snapkeep.auditRows()).at(-1)).toMatchObject({
        action,
        outcome: "denied",
        actorId: token.id,
      });
    },
  );

  it('of the log is "ok" only after the last byte', async () => {
    const { url } = await snapkeep.execute("audit.export", { format: "csv" }, server.user);
    const outcomes = async () =>
      (await snapkeep.auditRows()).filter((row) => row.action === "audit.export").map((row) => row.outcome);
    const before = await outcomes();
    expect(before.at(-1)).toBe("intent");
    expect(await open(url, fresh())).toMatchObject({ status: 200 });
    await waitFor("the outcome", async () => ((await outcomes()).length > before.length ? true : null));
    expect((await outcomes()).at(-1)).toBe("ok");
  });

  it("of the log that is interrupted is recorded as failed", async () => {
    await withRecordsFile(snapkeep.dataFolder, fillLog);
    const address = fresh();
    const { url } = await snapkeep.execute("audit.export", { format: "jsonl" }, server.user);
    await readAndLeave(url, address);
    const row = await waitFor("the outcome", async () => (await rowsOf(address)).at(-1) ?? null);
    expect(row).toMatchObject({ action: "audit.export", outcome: "failed" });
    expect(row.detail).toMatch(/^interrupted after \d+ bytes$/);
  });
});

/** More than the sockets between both sides can hold. */
function fillLog(db: Sqlite.Database): void {
  const { last } = db.prepare(`SELECT max("entry") AS "last" FROM "AuditEntry"`).get() as { last: number };
  const insert = db.prepare(
    `INSERT INTO "AuditEntry" ("entry", "at", "actorKind", "actorName", "role", "address", "door", "action", "target",
     "outcome", "requestId", "correlationId", "reason") VALUES (?, '2020-01-01T00:00:00.000+00:00', 'system', 'x', 'x', 'x', 'cli',
     'x', 'x', 'ok', 'x', ?, ?)`,
  );
  db.transaction(() => {
    // Each has its own correlation ID, because inserting or listing an entry reads all others with the same one.
    for (let entry = last + 1; entry <= last + 2_000; entry += 1)
      insert.run(entry, `x-${entry}`, "x".repeat(20_000));
  }).immediate();
}

function readAndLeave(url: string, address: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const headers = { Cookie: server.cookie, "X-Forwarded-For": address };
    const asked = get(`${server.origin}${url}`, { headers, agent: false }, (answer) => {
      answer.once("data", () => {
        answer.destroy();
        resolve();
      });
    });
    asked.once("error", reject);
  });
}

describe("an API token that is no longer valid", () => {
  const use = (text: string, address: string) =>
    open("/api/v1/audit/export?format=csv", address, { Authorization: `Bearer ${text}` });
  const made = async (lifeDays: number | null) => {
    const input = { name: "ci", grants: [{ role: "viewer" as const }], lifeDays };
    const { text, token } = await snapkeep.execute("tokens.create", input, server.user);
    return { text: noteSecret(text), id: token.id };
  };

  it("gets an audit entry with its name when it is used, at most once a day", async () => {
    const address = fresh();
    const { text, id } = await made(null);
    await snapkeep.execute("tokens.revoke", { id }, server.user);
    const first = await use(text, address);
    expect(first.status).toBe(401);
    for (let i = 0; i < 5; i += 1) await use(text, address);
    expect(await rowsOf(address)).toMatchObject([
      {
        action: "token.use",
        outcome: "denied",
        actorKind: "unknown",
        target: "api:ci",
        targetId: id,
        detail: "This API token was revoked.",
        requestId: first.id,
      },
    ]);
    offsetMs += 24 * 3_600_000;
    await use(text, address);
    expect(await rowsOf(address)).toHaveLength(2);
  });

  it("is reported as expired; an unknown one leaves no entry", async () => {
    const address = fresh();
    const { text } = await made(1);
    offsetMs += 25 * 3_600_000;
    expect((await use(text, address)).status).toBe(401);
    expect((await use("skt_made-up", address)).status).toBe(401);
    expect(await rowsOf(address)).toMatchObject([{ detail: "This API token has expired." }]);
  });
});
