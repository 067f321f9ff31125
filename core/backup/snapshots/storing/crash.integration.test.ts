import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { request } from "node:http";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { systemClock } from "#core/kernel/time/clock.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { AuditEntry } from "#core/platform/audit/contract.ts";
import { runConsul } from "#testing/consul/consul-cli.ts";
import { seedKeys } from "#testing/consul/consul-seed.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { fetchArchive } from "#testing/consul-http.ts";
import { type FaultProxy, startFaultProxy } from "#testing/faults/fault-proxy.ts";
import type { Fault } from "#testing/faults/fault-types.ts";
import type { HoldPoint } from "#testing/faults/hold.ts";
import { type KillableServer, startKillableServer } from "#testing/faults/killable-server.ts";
import { removeTempFolder } from "#testing/leftovers.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";
import type { SnapshotDetail } from "../contract.ts";

const cutOffText = "Snapkeep stopped before the snapshot was complete. Nothing was stored.";

let consul: SingleServer;
let proxy: FaultProxy;
let victim: KillableServer;
let dataFolder: string;
let uploaded: Buffer;
/** IDs of the snapshots and uploads in progress when the process was killed, by their step. */
let takes: Record<"asking" | "streaming" | "commit:before" | "commit:after", string>;
let uploads: Record<"streaming" | "commit:before" | "commit:after", string>;
let deletes: Record<"remove:before" | "remove:after", string>;
let safe: SnapshotDetail;
/** The files in the archive folder when the process died. */
let filesAtDeath: string[];
/** Snapkeep started with the same folder afterwards. */
let snapkeep: TestRuntime;
let audit: AuditEntry[];
/** The error of a second process that was started with the same folder. */
let secondStart: unknown;

// Blocks every action at its own step, and ends all of them with one SIGKILL.
beforeAll(async () => {
  consul = await startConsulServer({ dev: true });
  await seedKeys({ client: consul.target(), count: 1_000 });
  uploaded = await fetchArchive(consul.target());
  proxy = await startFaultProxy({ target: consul.server.httpAddress });
  victim = await startKillableServer({
    consulAddress: proxy.address,
    env: { SNAPKEEP_TAKES_AT_ONCE: "10" },
  });
  dataFolder = victim.dataFolder;
  safe = await victim.takeIndexed();
  const doomed = { before: (await victim.takeIndexed()).id, after: (await victim.takeIndexed()).id };
  takes = {
    "commit:before": await heldAt("commit:before", () => victim.beginTake()),
    "commit:after": await heldAt("commit:after", () => victim.beginTake()),
    asking: await beginSlowTake({ kind: "delay-first-byte", delayMs: 3_600_000 }, "asking"),
    streaming: await beginSlowTake({ kind: "throttle-response", bytesPerSecond: 500 }, "streaming"),
  };
  uploads = {
    "commit:before": await heldAt("commit:before", () => beginUpload(uploaded.length)),
    "commit:after": await heldAt("commit:after", () => beginUpload(uploaded.length)),
    streaming: await beginUpload(uploaded.length >> 1),
  };
  await waitForBytes(uploads.streaming);
  deletes = {
    "remove:before": await heldAt("remove:before", () => beginDelete(doomed.before)),
    "remove:after": await heldAt("remove:after", () => beginDelete(doomed.after)),
  };
  await beginDownload();
  await victim.execute("snapshots.download", { id: safe.id }, victim.user);
  secondStart = await startRuntime({ consulAddress: proxy.address, dataFolder }).catch(
    (error: unknown) => error,
  );
  filesAtDeath = victim.archiveFiles();
  await victim.kill();
  await proxy.clear();
  snapkeep = await startRuntime({ consulAddress: proxy.address, dataFolder });
  audit = await snapkeep.auditRows();
});

afterAll(async () => {
  await victim?.kill();
  await snapkeep?.stop();
  await proxy?.stop();
  await consul?.stop();
  if (dataFolder !== undefined) removeTempFolder(dataFolder);
});

/** Starts an action and waits until it reaches this step of the store. */
async function heldAt<T>(point: HoldPoint, begin: () => Promise<T>): Promise<T> {
  const hold = await victim.holdNext(point);
  const begun = await begin();
  await hold.reached;
  return begun;
}

async function beginSlowTake(fault: Fault, phase: string): Promise<string> {
  await proxy.use(fault, { path: "/v1/snapshot", times: 1 });
  const before = proxy.requests.length;
  const id = await victim.beginTake();
  await waitFor("the question to arrive", async () =>
    proxy.requests.slice(before).some((seen) => seen.url.startsWith("/v1/snapshot")) ? true : null,
  );
  await waitFor(`the phase ${phase}`, async () =>
    (await victim.snapshotRow(id))?.progress?.phase === phase ? true : null,
  );
  if (phase === "streaming") await waitForBytes(id);
  return id;
}

function waitForBytes(id: string): Promise<true> {
  return waitFor(`bytes of ${id}`, async () =>
    ((await victim.snapshotRow(id))?.progress?.bytesDone ?? 0) > 0 ? true : null,
  );
}

/** Sends the first `bytes` of the archive. The request ends only with the last one. */
async function beginUpload(bytes: number): Promise<string> {
  const input = { fileName: "backup.snap", bytes: uploaded.length };
  const { url, snapshotId } = await victim.execute("snapshots.beginUpload", input, victim.user);
  const outgoing = request(`${victim.origin}${url}`, {
    method: "PUT",
    headers: { Cookie: victim.cookie, Origin: victim.origin, "Content-Length": String(uploaded.length) },
    agent: false,
  });
  outgoing.on("error", () => undefined);
  outgoing.write(uploaded.subarray(0, bytes));
  if (bytes === uploaded.length) outgoing.end();
  return snapshotId;
}

async function beginDelete(id: string): Promise<string> {
  void victim.execute("snapshots.delete", { id }).catch(() => undefined);
  return id;
}

/** Receives only the headers, so that the download is still in progress when the process dies. */
async function beginDownload(): Promise<void> {
  const { url } = await victim.execute("snapshots.download", { id: safe.id }, victim.user);
  await new Promise<void>((resolve, reject) => {
    const outgoing = request(`${victim.origin}${url}`, { headers: { Cookie: victim.cookie }, agent: false });
    outgoing.on("response", (answer) => {
      answer.on("error", () => undefined).pause();
      resolve();
    });
    outgoing.on("error", reject).end();
  });
}

const fileOf = (id: string) => path.join(dataFolder, "archives", `${id}.snap`);
const sha256 = (file: string) => createHash("sha256").update(readFileSync(file)).digest("hex");
const outcomesOf = (correlationId: string | undefined) =>
  audit
    .filter((entry) => entry.correlationId === correlationId)
    .map((entry) => [entry.action, entry.outcome, entry.actorName]);

it("a second process on the same data folder is refused with an explanation, and changes nothing", () => {
  expect(secondStart).toMatchObject({
    code: "conflict",
    userMessage: expect.stringContaining("Another Snapkeep process is using this data folder"),
  });
  // A second process would have taken these files for the leftovers of a crash.
  expect(filesAtDeath).toContain(`${takes.streaming}.partial`);
});

describe("after a SIGKILL and a restart", () => {
  it("no archive is lost, none is half-written, and no stray file remains", async () => {
    const rows = await snapkeep.listRows();
    const kept = rows.filter((row) => row.state === "verified");
    expect(snapkeep.archiveFiles()).toEqual(kept.map((row) => `${row.id}.snap`).sort());
    expect(kept.map((row) => row.id).sort()).toEqual(
      [safe.id, takes["commit:after"], uploads["commit:after"]].sort(),
    );
    for (const { id } of kept)
      expect((await snapkeep.snapshotRow(id))?.archiveSha256).toBe(sha256(fileOf(id)));
  });

  it("no row stays in progress", async () => {
    const states = (await snapkeep.listRows()).map((row) => row.state);
    expect(states.filter((state) => ["taking", "uploading", "deleting"].includes(state))).toEqual([]);
  });

  it("every intent in the audit log has one outcome, except for a ticket that can still be used", async () => {
    const intents = audit.filter((entry) => entry.outcome === "intent");
    const outcomes = audit.filter((entry) => entry.outcome !== "intent");
    const counts = intents.map(({ action, correlationId }) => {
      const found = outcomes.filter((entry) => entry.correlationId === correlationId);
      return [action, found.length];
    });
    expect(counts.filter(([, count]) => count !== 1)).toEqual([["snapshot.download", 0]]);
  });

  it("the next snapshot works", async () => {
    expect(await snapkeep.takeIndexed()).toMatchObject({ state: "verified" });
  });
});

describe("a snapshot interrupted by SIGKILL", () => {
  it.each([
    ["while Consul prepared its answer", "asking", null],
    ["while bytes came in", "streaming", "partial"],
    ["with all verified but not yet in its place", "commit:before", "partial"],
  ] as const)("%s is shown as failed, without a file", async (_when, step, suffix) => {
    const id = takes[step];
    expect(filesAtDeath.includes(`${id}.partial`)).toBe(suffix === "partial");
    const row = await snapkeep.snapshotRow(id);
    expect(row).toMatchObject({ state: "failed", failureCode: "stopping", failureText: cutOffText });
    expect(row).toMatchObject({ archiveBytes: null, durationMs: null });
    expect(outcomesOf(row?.correlationId)).toEqual([
      ["snapshot.take", "intent", "ada"],
      ["snapshot.take", "failed", "restart"],
    ]);
  });

  it("with its archive in place but not in the database is kept, with Consul's headers", async () => {
    const id = takes["commit:after"];
    expect(filesAtDeath).toContain(`${id}.snap`);
    const row = await snapkeep.snapshotRow(id);
    expect(row).toMatchObject({
      state: "verified",
      failureText: null,
      responseStatus: 200,
      knownLeader: true,
    });
    expect(row?.responseHeaders.map(([name]) => name)).toContain("X-Consul-Index");
    // The duration is unknown, not zero.
    expect(row?.durationMs).toBeNull();
    expect(await runConsul(["snapshot", "inspect", fileOf(id)])).toContain(row?.meta?.id);
    expect(outcomesOf(row?.correlationId)).toEqual([
      ["snapshot.take", "intent", "ada"],
      ["snapshot.take", "ok", "restart"],
    ]);
  });
});

describe("an upload interrupted by SIGKILL", () => {
  it.each([
    ["while bytes came in", "streaming"],
    ["with all verified but not yet in its place", "commit:before"],
  ] as const)("%s leaves neither a row nor a file, and the log says why", async (_when, step) => {
    const id = uploads[step];
    expect(filesAtDeath).toContain(`${id}.partial`);
    expect(await snapkeep.snapshotRow(id)).toBeNull();
    const about = audit.filter((entry) => entry.targetId === id);
    expect(about.map((entry) => [entry.action, entry.outcome, entry.detail])).toEqual([
      ["snapshot.upload", "failed", cutOffText],
    ]);
    expect(outcomesOf(about[0]?.correlationId).map(([, outcome]) => outcome)).toEqual(["intent", "failed"]);
  });

  it("with its archive in place but not in the database is kept", async () => {
    const id = uploads["commit:after"];
    expect(filesAtDeath).toContain(`${id}.snap`);
    const row = await snapkeep.snapshotRow(id);
    expect(row).toMatchObject({ state: "verified", source: "upload", byName: "grace" });
    expect(readFileSync(fileOf(id)).equals(uploaded)).toBe(true);
    expect(outcomesOf(row?.correlationId).map(([, outcome]) => outcome)).toEqual(["intent", "ok"]);
  });
});

describe("a deletion interrupted by SIGKILL", () => {
  it.each([
    ["before the archive was removed", "remove:before", true],
    ["after the archive was removed", "remove:after", false],
  ] as const)("%s is finished, under the action that started it", async (_when, step, hadFile) => {
    const id = deletes[step];
    expect(filesAtDeath.includes(`${id}.snap`)).toBe(hadFile);
    expect(await snapkeep.snapshotRow(id)).toBeNull();
    const about = audit.filter((entry) => entry.action === "snapshot.delete" && entry.targetId === id);
    expect(about.map((entry) => [entry.outcome, entry.detail])).toEqual([
      ["intent", null],
      ["ok", expect.stringMatching(/^consul-\S+\.snap, finished after a restart$/)],
    ]);
    expect(new Set(about.map((entry) => entry.correlationId)).size).toBe(1);
  });
});

describe("a ticket that was unused at a SIGKILL", () => {
  it("gets its outcome in the log after it has expired", async () => {
    const open = audit
      .filter((entry) => entry.action === "snapshot.download" && entry.outcome === "intent")
      .at(-1);
    await snapkeep.stop();
    const clock = { ...systemClock, nowMs: () => Date.now() + dayMs + 3_600_000 };
    snapkeep = await startRuntime({ consulAddress: proxy.address, dataFolder, clock });
    const outcome = await waitFor("the ticket to be swept", async () => {
      const rows = await snapkeep.auditRows();
      return (
        rows.find((row) => row.correlationId === open?.correlationId && row.outcome !== "intent") ?? null
      );
    });
    expect(outcome).toMatchObject({ outcome: "failed", detail: "The link was not used." });
  });
});
