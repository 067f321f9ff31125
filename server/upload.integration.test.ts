import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { request } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import type { BeginUploadInput, SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { AppError } from "#core/kernel/errors.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { askConsul, fetchArchive, readKey, writeKey } from "#testing/consul-http.ts";
import { writeArchive } from "#testing/data/archive-writer.ts";
import { archiveCases } from "#testing/data/broken-archives.ts";
import { seedBytes } from "#testing/data/seed-bytes.ts";
import { createHold, type Hold } from "#testing/faults/hold.ts";
import { exchangeRaw } from "#testing/faults/raw-exchange.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { openTestServer, type TestServer } from "#testing/test-server.ts";
import { waitFor } from "#testing/wait-for.ts";

let consul: SingleServer;
let snapkeep: TestRuntime;
let server: TestServer;
let hold: Hold;
let fromConsul: Buffer;

beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  await writeKey(consul.target(), "uploaded/key", "from the file");
  fromConsul = await fetchArchive(consul.target());
  hold = createHold();
  snapkeep = await startRuntime({
    consulAddress: consul.server.httpAddress,
    aroundStore: hold.around,
  });
  server = await openTestServer(snapkeep.runtime);
});

afterAll(async () => {
  hold?.release();
  await server?.close();
  await snapkeep?.remove();
  await consul?.stop();
});

beforeEach(async () => {
  hold.release();
  // Snapkeep wouldn't store a file that an earlier test has left.
  for (const { id, state } of (await snapkeep.execute("snapshots.list", {})).rows) {
    if (state !== "verified") continue;
    await snapkeep.execute("snapshots.pin", { id, pinned: false });
    await snapkeep.execute("snapshots.delete", { id });
  }
});

/** The steps before the data is sent: the permission check, the audit entry and the ticket. */
const begin = (input: Partial<BeginUploadInput> & { bytes: number }) =>
  snapkeep.execute("snapshots.beginUpload", { fileName: "backup.snap", ...input }, server.user);

const headers = () => ({ Cookie: server.cookie, Origin: server.origin });

async function upload(body: Buffer, input: Partial<BeginUploadInput> = {}) {
  const ticket = await begin({ bytes: Math.max(1, body.length), ...input });
  const answer = await exchangeRaw(`${server.origin}${ticket.url}`, {
    method: "PUT",
    headers: { ...headers(), "Content-Length": String(body.length) },
    body,
  });
  return { id: ticket.snapshotId, answer, said: JSON.parse(answer.body.toString() || "{}") };
}

async function auditOf(id: string) {
  const all = await snapkeep.auditRows();
  const outcome = all.find((entry) => entry.targetId === id && entry.action === "snapshot.upload");
  return all.filter((entry) => entry.correlationId === outcome?.correlationId);
}

/** Neither a file nor a row; the reason is in the audit log, under the correlation id of the intent. */
async function expectNothingLeft(id: string, reason: RegExp): Promise<void> {
  const settled = await waitFor("the upload's outcome", async () => {
    const rows = await auditOf(id);
    return rows.length === 0 ? null : rows;
  });
  expect(settled.map((entry) => entry.outcome)).toEqual(["intent", "failed"]);
  expect(settled.at(-1)?.detail).toMatch(reason);
  expect(await snapkeep.snapshotRow(id)).toBeNull();
  expect(snapkeep.archiveFiles().filter((name) => name.startsWith(id))).toEqual([]);
}

const sha256 = (bytes: Buffer) => createHash("sha256").update(bytes).digest("hex");

describe("a good archive", () => {
  it("is stored unchanged, with the data from meta.json and the ticket", async () => {
    await writeKey(consul.target(), "uploaded/key", "newer");
    const { id, answer } = await upload(fromConsul, {
      fileName: "old-backup.snap",
      clusterId,
      datacenter: "dc1",
      note: "from the old store",
      pin: true,
    });
    expect(answer.status).toBe(201);
    const row = (await snapkeep.snapshotRow(id)) as SnapshotDetail;
    expect(readFileSync(snapkeep.archivePath(id)).equals(fromConsul)).toBe(true);
    expect(row).toMatchObject({
      state: "verified",
      source: "upload",
      mode: "file",
      datacenter: "dc1",
      clusterName: "default",
      note: "from the old store",
      pinned: true,
      byName: "grace",
      archiveBytes: fromConsul.length,
      archiveSha256: sha256(fromConsul),
      requestLine: "file old-backup.snap",
      responseStatus: null,
      knownLeader: null,
    });
    expect(await readKey(consul.target(), "uploaded/key")).toBe("newer");
    // The ID from raft contains the time of the snapshot, so the history shows that instead of the upload.
    expect(row.takenAt).toBe(row.meta?.createdAt);
    expect(row.records.find((record) => record.name === "KVS")?.count).toBe(1);
    expect((await auditOf(id)).map((entry) => [entry.action, entry.outcome])).toEqual([
      ["snapshot.upload", "intent"],
      ["snapshot.upload", "ok"],
    ]);
  });

  it("of unknown origin gets the datacenter of its nodes, and isn't compared with other uploads", async () => {
    await upload(writeArchive());
    const { id } = await upload(fromConsul);
    expect(await snapkeep.snapshotRow(id)).toMatchObject({
      state: "verified",
      datacenter: "dc1",
      clusterName: "uploaded",
      note: "backup.snap",
      changeBytes: null,
    });
  });

  it("can be restored with the consul command afterwards, because it is unchanged", async () => {
    const { id } = await upload(fromConsul);
    await writeKey(consul.target(), "uploaded/key", "changed since");
    const stored = readFileSync(snapkeep.archivePath(id));
    expect(await askConsul(consul.target(), "PUT", "/v1/snapshot", stored)).toMatchObject({ status: 200 });
    await consul.waitUntilReady();
    expect(await readKey(consul.target(), "uploaded/key")).toBe("from the file");
  });
});

describe("an archive that doesn't verify", () => {
  it.each(archiveCases.map((one) => [one.name, one] as const))(
    "(%s) is rejected with its reason and leaves nothing; a good one is stored",
    async (_name, { archive, codes }) => {
      const { id, answer, said } = await upload(archive);
      if (codes.length === 0) {
        expect(answer.status).toBe(201);
        expect(await snapkeep.snapshotRow(id)).toMatchObject({ state: "verified" });
        return;
      }
      if (archive.length === 0) {
        expect(said).toMatchObject({ code: "invalid_input" });
        return expectNothingLeft(id, /should have 1 bytes but has 0\./);
      }
      expect(answer.status).toBe(422);
      expect(said).toMatchObject({ code: "archive_invalid" });
      await expectNothingLeft(id, new RegExp(RegExp.escape(said.detail)));
    },
  );

  it("is refused with Consul's own error text", async () => {
    const wanted = [
      "a text instead of an archive",
      "cut in the middle",
      "state.bin changed",
      "no SHA256SUMS",
    ];
    // If several files have no checksum, Consul reports a random one of them.
    const anyMember = (text: string) =>
      text.replace(/file missing for "(?:meta\.json|state\.bin)"/, "file missing");
    for (const { name, archive } of archiveCases.filter((one) => wanted.includes(one.name))) {
      const consulSaid = (await askConsul(consul.target(), "PUT", "/v1/snapshot", archive)).text;
      const { said } = await upload(archive);
      expect(anyMember(said.detail), name).toContain(
        anyMember(consulSaid)
          .trim()
          .replace(
            /^failed to (?:read snapshot file|decompress snapshot): |failed checking integrity of snapshot: /g,
            "",
          ),
      );
    }
  });

  it("cut at any of the last 1, 2, 4, 8, 200 bytes is refused and leaves nothing", async () => {
    for (const missing of [1, 2, 4, 8, 200]) {
      const { id, answer } = await upload(fromConsul.subarray(0, -missing));
      expect(answer.status).toBe(422);
      await expectNothingLeft(id, /unexpected EOF|breaks off/);
    }
  });
});

describe("an upload's body", () => {
  async function send(body: Buffer, contentLength: number | null, announced: number) {
    const { url, snapshotId } = await begin({ bytes: announced });
    const answer = await exchangeRaw(`${server.origin}${url}`, {
      method: "PUT",
      headers: {
        ...headers(),
        ...(contentLength === null ? {} : { "Content-Length": String(contentLength) }),
      },
      body,
    });
    return { id: snapshotId, answer };
  }

  it("that is shorter than announced is refused, even if it is a complete archive", async () => {
    const { id, answer } = await send(fromConsul, fromConsul.length, fromConsul.length + 1);
    expect(answer.status).toBe(400);
    await expectNothingLeft(id, /announced|bytes/);
  });

  it("that is longer than announced is refused without being read to its end", async () => {
    const { id, answer } = await send(fromConsul, fromConsul.length, 100);
    expect(answer.status).toBe(400);
    await expectNothingLeft(id, /announced|bytes/);
  });

  it("in chunks without a length is accepted if it has the announced length", async () => {
    const { id, answer } = await send(fromConsul, null, fromConsul.length);
    expect(answer.status).toBe(201);
    expect(await snapkeep.snapshotRow(id)).toMatchObject({ state: "verified" });
  });

  it("in chunks without a length, and longer than announced, is refused and leaves nothing", async () => {
    const { id } = await send(fromConsul, null, 100);
    await expectNothingLeft(id, /announced|bytes/);
  });

  it("that is announced as empty is refused before the upload begins", async () => {
    await expect(begin({ bytes: 0 })).rejects.toMatchObject({
      code: "invalid_input",
      userMessage: "The file is empty",
    });
  });
});

describe("an upload without permission", () => {
  it("without a session is answered 401, and the ticket stays valid", async () => {
    const { url } = await begin({ bytes: fromConsul.length });
    const put = (sent: Record<string, string>) =>
      exchangeRaw(`${server.origin}${url}`, { method: "PUT", headers: sent, body: fromConsul });
    expect((await put({ Origin: server.origin })).status).toBe(401);
    expect((await put({ Cookie: server.cookie })).status).toBe(403);
    expect((await put({ Cookie: server.cookie, Origin: "https://evil.example" })).status).toBe(403);
    expect((await put(headers())).status).toBe(201);
    expect((await put(headers())).status).toBe(403);
  });
});

/** An upload whose data the test sends itself. */
async function openUpload(bytes: number) {
  const { url, snapshotId } = await begin({ bytes });
  const outgoing = request(`${server.origin}${url}`, {
    method: "PUT",
    headers: { ...headers(), "Content-Length": String(bytes) },
    agent: false,
  });
  const status = new Promise<number | null>((resolve) => {
    outgoing.on("response", (answer) => {
      answer.resume();
      resolve(answer.statusCode ?? null);
    });
    outgoing.on("error", () => resolve(null));
  });
  const waitForBytes = (count: number) =>
    waitFor("the bytes to arrive", async () => {
      const row = await snapkeep.snapshotRow(snapshotId);
      return (row?.progress?.bytesDone ?? 0) >= count ? row : null;
    });
  return { id: snapshotId, outgoing, status, waitForBytes };
}

/** Only for the running test. Others keep the usual timeout, so that a busy machine doesn't exceed it. */
async function useIdleTimeout(idleMs: number): Promise<void> {
  const patient = { snapkeep, server };
  snapkeep = await startRuntime({
    consulAddress: consul.server.httpAddress,
    env: { SNAPKEEP_IDLE_TIMEOUT_MS: String(idleMs) },
  });
  server = await openTestServer(snapkeep.runtime);
  onTestFinished(async () => {
    await server.close();
    await snapkeep.remove();
    ({ snapkeep, server } = patient);
  });
}

it("an upload can take longer than the idle timeout while its bytes keep arriving", async () => {
  await useIdleTimeout(5_000);
  const { outgoing, status, waitForBytes } = await openUpload(fromConsul.length);
  const slowBytes = 60;
  outgoing.write(fromConsul.subarray(0, -slowBytes));
  await waitForBytes(1);
  for (const byte of fromConsul.subarray(-slowBytes)) {
    await sleep(100);
    outgoing.write(Buffer.of(byte));
  }
  outgoing.end();
  expect(await status).toBe(201);
});

describe("an upload that is interrupted", () => {
  const halfBytes = () => fromConsul.subarray(0, fromConsul.length >> 1);

  it("because the browser went away leaves nothing, and the log says how far it came", async () => {
    const { id, outgoing, waitForBytes } = await openUpload(fromConsul.length);
    outgoing.write(halfBytes());
    await waitForBytes(halfBytes().length);
    expect(snapkeep.archiveFiles()).toContain(`${id}.partial`);
    outgoing.destroy();
    await expectNothingLeft(
      id,
      /^The upload was interrupted after [\d,]+ of [\d,]+ bytes\. Nothing was stored\.$/,
    );
  });

  it("because it was cancelled leaves nothing", async () => {
    const { id, outgoing, status, waitForBytes } = await openUpload(fromConsul.length);
    outgoing.write(halfBytes());
    await waitForBytes(halfBytes().length);
    await snapkeep.execute("snapshots.cancel", { id }, server.user);
    await expectNothingLeft(id, /^Cancelled by grace\. Nothing was stored\.$/);
    outgoing.destroy();
    await status;
  });

  it("because the sender sends nothing for too long leaves nothing", async () => {
    await useIdleTimeout(1_000);
    const { id, outgoing, status } = await openUpload(fromConsul.length);
    outgoing.write(halfBytes());
    await expectNothingLeft(id, /timed out/);
    outgoing.destroy();
    await status;
  });

  it("because the store failed shows the reason in the browser, even while data is being sent", async () => {
    const bytes = 8_000_000;
    const { url, snapshotId } = await begin({ bytes });
    hold.fail(new AppError("storage_failed", "The disk is on fire."));
    const answer = await exchangeRaw(`${server.origin}${url}`, {
      method: "PUT",
      headers: { ...headers(), "Content-Length": String(bytes) },
      body: seedBytes("noise", bytes),
    });
    expect(answer).toMatchObject({ status: 500, errorCode: null });
    expect(JSON.parse(answer.body.toString())).toMatchObject({ detail: "The disk is on fire." });
    await expectNothingLeft(snapshotId, /^The disk is on fire\.$/);
  });

  it("because Snapkeep stops doesn't delay it, and leaves nothing", async () => {
    const { id, outgoing, status, waitForBytes } = await openUpload(fromConsul.length);
    outgoing.write(halfBytes());
    await waitForBytes(halfBytes().length);
    await snapkeep.stop();
    expect(snapkeep.archiveFiles().filter((name) => name.startsWith(id))).toEqual([]);
    outgoing.destroy();
    await status;
    await server.close();
    const { dataFolder } = snapkeep;
    snapkeep = await startRuntime({ consulAddress: consul.server.httpAddress, dataFolder });
    await expectNothingLeft(id, /^Snapkeep stopped before the snapshot was complete\. Nothing was stored\.$/);
  });
});
