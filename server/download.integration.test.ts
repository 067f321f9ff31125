import { readFileSync, truncateSync, writeFileSync } from "node:fs";
import { type ClientRequest, request } from "node:http";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { isAppError } from "#core/kernel/errors.ts";
import { formatByteSize } from "#core/kernel/text/format-text.ts";
import { systemClock } from "#core/kernel/time/clock.ts";
import { runConsul } from "#testing/consul/consul-cli.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { callConsul, writeKey } from "#testing/consul-http.ts";
import { seedBytes } from "#testing/data/seed-bytes.ts";
import { noteSecret } from "#testing/evidence.ts";
import { exchangeRaw } from "#testing/faults/raw-exchange.ts";
import { startRuntime, type TestRuntime, type UserCaller } from "#testing/runtime.ts";
import { openTestServer, type TestServer } from "#testing/test-server.ts";
import { waitFor } from "#testing/wait-for.ts";

let consul: SingleServer;
let snapkeep: TestRuntime;
let server: TestServer;
let offsetMs = 0;
/** Larger than the socket buffers, so that a closed connection leaves unsent data. */
let big: SnapshotDetail;
let small: SnapshotDetail;
let bytes: Buffer;

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  snapkeep = await startRuntime({
    consulAddress: consul.server.httpAddress,
    clock: { ...systemClock, nowMs: () => Date.now() + offsetMs },
  });
  server = await openTestServer(snapkeep.runtime);
  small = await snapkeep.takeIndexed();
  bytes = readFileSync(snapkeep.archivePath(small.id));
  const values = Array.from({ length: 60 }, (_, index) => index);
  for (const index of values)
    await writeKey(consul.target(), `big/${index}`, seedBytes(`big/${index}`, 500_000));
  big = await snapkeep.takeIndexed();
  await callConsul(consul.target(), "DELETE", "/v1/kv/big/?recurse");
});

afterAll(async () => {
  await server?.close();
  await snapkeep?.remove();
  await consul?.stop();
});

const ticketFor = async (id: string, user: UserCaller = server.user) =>
  (await snapkeep.execute("snapshots.download", { id }, user)).url;

interface Ask {
  method?: string;
  headers?: Record<string, string>;
  cookie?: string | null;
}

function get(url: string, { method = "GET", headers = {}, cookie = server.cookie }: Ask = {}) {
  return exchangeRaw(`${server.origin}${url}`, {
    method,
    headers: { ...(cookie === null ? {} : { Cookie: cookie }), ...headers },
  });
}

async function rowsAbout(id: string) {
  const all = await snapkeep.auditRows();
  return all.filter((entry) => entry.targetId === id && entry.action === "snapshot.download");
}

/** The outcome is recorded after the last byte, which the browser may receive a moment earlier. */
function waitForOutcome(correlationId: string) {
  return waitFor("the download's outcome", async () => {
    const rows = (await snapkeep.auditRows()).filter((entry) => entry.correlationId === correlationId);
    return rows.find((entry) => entry.outcome !== "intent") ?? null;
  });
}

async function lastIntent(id: string): Promise<string> {
  const intent = (await rowsAbout(id)).filter((entry) => entry.outcome === "intent").at(-1);
  if (intent === undefined) throw new Error("No download was asked for.");
  return intent.correlationId;
}

describe("the download of a folder", () => {
  const reason = "INC-2041";
  const consulExport = () => runConsul(["kv", "export", "shop/"], consul.target());
  const folderTicket = async (id: string, path: string) =>
    (await snapkeep.execute("contents.exportFolder", { id, path, reason }, server.user)).url;
  const entriesOf = (id: string) =>
    waitFor("the outcome of each download", async () => {
      const all = await snapkeep.auditRows();
      const rows = all.filter(({ action, targetId }) => action === "secret.reveal" && targetId === id);
      return rows.filter(({ outcome }) => outcome === "intent").length * 2 === rows.length ? rows : null;
    });

  it("has binary values and flags that consul kv import restores, for a browser and for a program", async () => {
    await writeKey(consul.target(), "shop/binary", Buffer.from(Array.from({ length: 256 }, (_, at) => at)));
    await writeKey(consul.target(), "shop/db/password", seedBytes("a value of several pieces", 100_000));
    await writeKey(consul.target(), "shop-old/name", "another folder");
    await runConsul(["kv", "put", "-flags=18446744073709551615", "shop/größe <&>"], consul.target());
    const before = await consulExport();
    const { id } = await snapkeep.take();
    await runConsul(["kv", "delete", "-recurse", "shop/"], consul.target());

    const answer = await get(await folderTicket(id, "shop/"));
    expect(answer.headers).toMatchObject({
      "content-disposition": `attachment; filename="${id}-shop.json"`,
      "cache-control": "private, no-store",
    });
    const file = path.join(snapkeep.dataFolder, "shop.json");
    writeFileSync(file, answer.body);
    await runConsul(["kv", "import", `@${file}`], consul.target());
    expect(await consulExport()).toBe(before);
    const detail = `folder shop/ with 3 keys, downloaded as ${formatByteSize(answer.body.length)}`;
    const [intent, outcome] = await entriesOf(id);
    expect(intent).toMatchObject({ outcome: "intent", actorName: "grace", reason, detail: "folder shop/" });
    expect(outcome).toMatchObject({
      outcome: "ok",
      correlationId: intent?.correlationId,
      target: intent?.target,
      reason,
      detail,
    });

    const url = `/api/v1/snapshots/${id}/keys/export?path=shop&reason=${reason}`;
    const grants = [{ role: "restorer" as const }];
    const token = noteSecret(
      (await snapkeep.execute("tokens.create", { name: "shop", grants }, server.user)).text,
    );
    const byToken = await get(url, { cookie: null, headers: { Authorization: `Bearer ${token}` } });
    expect(byToken.body.toString()).toBe(before);
    // A link on another site could send the cookie.
    expect((await get(url)).status).toBe(401);
  });

  it("is aborted if the archive turns out to be damaged, and counts as a disclosure", async () => {
    await writeKey(consul.target(), "sent/password", seedBytes("sent before the damage", 100_000));
    const { id } = await snapkeep.takeIndexed();
    const archive = readFileSync(snapkeep.archivePath(id));
    // The checksum of gzip comes after all keys.
    archive.writeInt32LE(~archive.readInt32LE(archive.length - 8), archive.length - 8);
    const url = await folderTicket(id, "sent/");
    writeFileSync(snapkeep.archivePath(id), archive);
    const answer = await get(url);
    expect(answer.errorCode).toBe("ECONNRESET");
    expect(answer.body.toString()).not.toContain("]");
    expect((await entriesOf(id)).at(-1)).toMatchObject({
      outcome: "failed",
      detail: expect.stringMatching(
        /^folder sent\/ with 1 key \(The stored archive has changed.*interrupted after \d+ bytes$/,
      ),
    });
    expect(await snapkeep.execute("snapshots.get", { id })).toMatchObject({ state: "corrupt" });
  });
});

describe("a download", () => {
  it("returns the stored archive unchanged, with its length, checksum and name", async () => {
    const answer = await get(await ticketFor(small.id));
    expect(answer).toMatchObject({ status: 200, errorCode: null });
    expect(answer.body.equals(bytes)).toBe(true);
    expect(answer.headers).toMatchObject({
      "content-length": String(bytes.length),
      etag: `"${small.archiveSha256}"`,
      "accept-ranges": "bytes",
      "content-disposition": `attachment; filename="${small.fileName}"`,
      "content-type": "application/x-gzip",
      "cache-control": "private, no-store",
      "x-content-type-options": "nosniff",
    });
    expect(answer.headers["content-encoding"]).toBeUndefined();
    const outcome = await waitForOutcome(await lastIntent(small.id));
    expect(outcome).toMatchObject({
      outcome: "ok",
      detail: formatByteSize(bytes.length),
      actorName: "grace",
    });
  });

  it("of many megabytes arrives whole", async () => {
    const answer = await get(await ticketFor(big.id));
    expect(answer.body.length).toBe(big.archiveBytes);
    expect(answer.body.equals(readFileSync(snapkeep.archivePath(big.id)))).toBe(true);
  });

  it.each([
    ["in the middle", "bytes=100-299", 100, 300],
    ["of one byte", "bytes=0-0", 0, 1],
    ["to the end", "bytes=1000-", 1_000, undefined],
    ["of the last bytes", "bytes=-17", -17, undefined],
    ["that reaches over the end", "bytes=1000-99999999", 1_000, undefined],
  ])("with a range %s gives exactly these bytes", async (_name, range, start, end) => {
    const answer = await get(await ticketFor(small.id), { headers: { Range: range } });
    const wanted = bytes.subarray(start, end);
    const first = start < 0 ? bytes.length + start : start;
    expect(answer.status).toBe(206);
    expect(answer.body.equals(wanted)).toBe(true);
    expect(answer.headers["content-length"]).toBe(String(wanted.length));
    expect(answer.headers["content-range"]).toBe(
      `bytes ${first}-${first + wanted.length - 1}/${bytes.length}`,
    );
  });

  it("with a range behind the end is refused with 416 and the real length", async () => {
    const answer = await get(await ticketFor(small.id), { headers: { Range: `bytes=${bytes.length}-` } });
    expect(answer.status).toBe(416);
    expect(answer.headers["content-range"]).toBe(`bytes */${bytes.length}`);
    expect(answer.headers["content-type"]).toBe("application/problem+json");
    const outcome = await waitForOutcome(await lastIntent(small.id));
    expect(outcome).toMatchObject({ outcome: "failed" });
  });

  it("can be resumed only while If-Range names the same archive", async () => {
    const same = await get(await ticketFor(small.id), {
      headers: { Range: "bytes=10-19", "If-Range": `"${small.archiveSha256}"` },
    });
    expect(same.status).toBe(206);
    expect(same.body.equals(bytes.subarray(10, 20))).toBe(true);
    const other = await get(await ticketFor(small.id), {
      headers: { Range: "bytes=10-19", "If-Range": `"${"0".repeat(64)}"` },
    });
    expect(other.status).toBe(200);
    expect(other.body.equals(bytes)).toBe(true);
  });

  it("with HEAD returns the headers without data and doesn't use the ticket", async () => {
    const url = await ticketFor(small.id);
    const head = await get(url, { method: "HEAD" });
    expect(head.status).toBe(200);
    expect(head.headers["content-length"]).toBe(String(bytes.length));
    expect(head.headers.etag).toBe(`"${small.archiveSha256}"`);
    expect(head.body.length).toBe(0);
    expect((await get(url)).body.equals(bytes)).toBe(true);
  });
});

describe("a ticket", () => {
  it("works once", async () => {
    const url = await ticketFor(small.id);
    expect((await get(url)).status).toBe(200);
    const again = await get(url);
    expect(again.status).toBe(403);
    expect(JSON.parse(again.body.toString())).toMatchObject({ code: "ticket_invalid" });
  });

  it("works once, even for two simultaneous requests", async () => {
    const url = await ticketFor(small.id);
    const answers = await Promise.all([get(url), get(url)]);
    expect(answers.map((answer) => answer.status).sort()).toEqual([200, 403]);
  });

  it("works for a minute", async () => {
    const url = await ticketFor(small.id);
    offsetMs += 61_000;
    expect((await get(url)).status).toBe(403);
    offsetMs = 0;
  });

  it("works only for the user it was created for", async () => {
    const url = await ticketFor(small.id, { ...server.user, userId: "u-someone-else" });
    expect((await get(url)).status).toBe(403);
  });

  it("that was changed doesn't work", async () => {
    const url = await ticketFor(small.id);
    const changed = url.replace(/.$/, (last) => (last === "0" ? "1" : "0"));
    expect((await get(changed)).status).toBe(403);
    expect((await get(url)).status).toBe(200);
  });

  it("for a download doesn't work for an upload", async () => {
    const url = (await ticketFor(small.id)).replace("/downloads/", "/uploads/");
    const answer = await get(url, { method: "PUT", headers: { Origin: server.origin } });
    expect(answer.status).toBe(403);
  });

  it("is refused without a session, and stays valid", async () => {
    const url = await ticketFor(small.id);
    const answer = await get(url, { cookie: null });
    expect(answer.status).toBe(401);
    expect(JSON.parse(answer.body.toString())).toMatchObject({ code: "unauthenticated" });
    expect((await get(url)).status).toBe(200);
  });

  it("is not given for a snapshot that failed", async () => {
    const failed = await snapkeep.take({ datacenter: "nope" });
    const asked = ticketFor(failed.id);
    await expect(asked).rejects.toSatisfy((error) => isAppError(error) && error.code === "not_found");
  });
});

describe("a browser that disconnects in the middle of a download", () => {
  /** Reads a little and then destroys the connection, as a closed tab does. */
  async function readAndLeave(url: string): Promise<void> {
    await new Promise<void>((resolve, reject) => {
      const outgoing: ClientRequest = request(
        `${server.origin}${url}`,
        { headers: { Cookie: server.cookie }, agent: false },
        (answer) => {
          answer.once("data", () => outgoing.destroy());
          answer.on("error", () => undefined);
          answer.on("close", () => resolve());
        },
      );
      outgoing.on("error", reject);
      outgoing.end();
    });
  }

  it("leaves an entry about the interruption, and an unchanged archive", async () => {
    await readAndLeave(await ticketFor(big.id));
    const outcome = await waitForOutcome(await lastIntent(big.id));
    expect(outcome.outcome).toBe("failed");
    const sent = Number(/^interrupted after (\d+) bytes$/.exec(outcome.detail ?? "")?.[1]);
    expect(sent).toBeGreaterThan(0);
    expect(sent).toBeLessThan(big.archiveBytes ?? 0);
    expect((await get(await ticketFor(big.id))).body.length).toBe(big.archiveBytes);
  });
});

describe("a download that broke off", () => {
  const rest = (url: string, from: number, more: Ask = {}) =>
    get(url, { ...more, headers: { Range: `bytes=${from}-`, ...more.headers } });

  it("continues with the same link, and each part has its entry", async () => {
    const url = await ticketFor(small.id);
    const correlationId = await lastIntent(small.id);
    expect((await get(url, { headers: { Range: "bytes=0-99" } })).status).toBe(206);
    const answer = await rest(url, 100, { headers: { "If-Range": `"${small.archiveSha256}"` } });
    expect(answer.status).toBe(206);
    expect(answer.body.equals(bytes.subarray(100))).toBe(true);
    const details = await waitFor("both rows", async () => {
      const rows = (await snapkeep.auditRows()).filter((row) => row.correlationId === correlationId);
      return rows.length === 3 ? rows.map((row) => `${row.outcome} ${row.detail}`) : null;
    });
    const restText = formatByteSize(bytes.length - 100);
    expect(details.slice(1)).toEqual(["ok 100 B", `ok resumed: ${restText}`]);
  });

  it("can only be resumed from a later byte, not started again with the same link", async () => {
    const url = await ticketFor(small.id);
    expect((await get(url)).status).toBe(200);
    const other = { "If-Range": `"${"0".repeat(64)}"` };
    const asks = [get(url), rest(url, 0), rest(url, 100, { headers: other }), get(url, { method: "HEAD" })];
    for (const answer of await Promise.all(asks)) expect(answer.status).toBe(403);
    expect((await rest(url, 100, { cookie: null })).status).toBe(401);
    expect((await rest(url, 100)).status).toBe(206);
  });
});

describe("an archive missing in the folder", () => {
  it("between the ticket and the download is answered 404, and the log has an outcome", async () => {
    const row = await snapkeep.takeIndexed();
    const url = await ticketFor(row.id);
    const correlationId = await lastIntent(row.id);
    await snapkeep.execute("snapshots.delete", { id: row.id });
    const answer = await get(url);
    expect(answer.status).toBe(404);
    expect(await waitForOutcome(correlationId)).toMatchObject({ outcome: "failed" });
  });
});

describe("an archive that has rotted on the disk", () => {
  it.each([0, 4])(
    "with %i large keys, fails before its end, and is then known as damaged",
    async (length) => {
      for (const index of Array.from({ length }).keys())
        await writeKey(consul.target(), `rot/${index}`, seedBytes(`rot/${index}`, 500_000));
      const row = await snapkeep.takeIndexed();
      await callConsul(consul.target(), "DELETE", "/v1/kv/rot/?recurse");
      const rotten = readFileSync(snapkeep.archivePath(row.id));
      rotten.write("ROT!", rotten.length >> 1);
      writeFileSync(snapkeep.archivePath(row.id), rotten);
      const url = await ticketFor(row.id);
      const correlationId = await lastIntent(row.id);
      const download = fetch(`${server.origin}${url}`, { headers: { Cookie: server.cookie } });
      await expect(download.then((response) => response.bytes())).rejects.toThrow();
      expect(await snapkeep.snapshotRow(row.id)).toMatchObject({ state: "corrupt" });
      expect(await waitForOutcome(correlationId)).toMatchObject({ outcome: "failed" });
      const { headers, body } = await get(await ticketFor(row.id));
      expect([headers["content-disposition"], body.length]).toEqual([
        expect.stringContaining("damaged-"),
        rotten.length,
      ]);
    },
  );
});

describe("an archive that was cut on the disk", () => {
  it("is sent unchanged, under another name and without the original checksum", async () => {
    const row = await snapkeep.takeIndexed();
    const url = await ticketFor(row.id);
    truncateSync(snapkeep.archivePath(row.id), 1_000);
    const answer = await get(url);
    expect(answer.status).toBe(200);
    expect(answer.body).toHaveLength(1_000);
    expect(answer.headers.etag).toBeUndefined();
    expect(answer.headers["content-disposition"]).toBe(`attachment; filename="damaged-${row.fileName}"`);
    expect(await snapkeep.snapshotRow(row.id)).toMatchObject({ state: "corrupt" });
  });
});
