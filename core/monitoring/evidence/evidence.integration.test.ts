import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { systemClock } from "#core/kernel/time/clock.ts";
import { restoreActions } from "#core/platform/audit/names.ts";
import { findConsul } from "#testing/consul-binary.mjs";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { toAnotherFile } from "#testing/data/another-file.ts";
import { startClosedServer } from "#testing/faults/closed-server.ts";
import { partialRestoreWords } from "#testing/fixtures/partial-restore-fixture.ts";
import { endedPreflight, quickRestores } from "#testing/fixtures/restore-fixture.ts";
import {
  administrator,
  startRuntime,
  systemCaller,
  type TestRuntime,
  testRequest,
  userWith,
} from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";
import { uploadArchive } from "#testing/upload-archive.ts";
import { waitFor } from "#testing/wait-for.ts";
import { preflightNames } from "../../restore/full/contract.ts";
import { type EvidenceReport, evidenceReport } from "./contract.ts";

vi.setConfig({ hookTimeout: 120_000 });

const hourMs = 3_600_000;
const ada = { ...userWith("restorer"), userId: "u-ada", name: "ada" };
const bob = { ...userWith("restorer"), userId: "u-bob", name: "bob" };
const auditor = { ...userWith("auditor"), userId: "u-eve", name: "eve" };
/** The audit log files an upload under the connected datacenter whose servers wrote it, whatever its label says. */
const archiveOfUnknownServers = new URL("../../../testing/consul-snapshots/1.8.7/full.snap", import.meta.url);
const markup = `<img src=x onerror="alert(1)">`;

let aheadMs = 0;
const clock = { ...systemClock, nowMs: () => systemClock.nowMs() + aheadMs };
const formatDay = (ms: number) => new Date(ms).toISOString().slice(0, 10);
const quarter = () => ({ from: formatDay(clock.nowMs() - 90 * 24 * hourMs), to: formatDay(clock.nowMs()) });

let program: string;
let closed: Awaited<ReturnType<typeof startClosedServer>>;
let consul: SingleServer;
let snapkeep: TestRuntime;
let dc: { clusterId: string; datacenter: string };

const start = (dataFolder?: string) =>
  startRuntime({
    consulAddress: closed.url,
    clock,
    scheduleEveryMs: 100,
    // No drill ends in a millisecond.
    env: { ...quickRestores, CONSUL_BIN: program, SNAPKEEP_DRILL_TIMEOUT_MS: "1" },
    ...(dataFolder === undefined ? {} : { dataFolder }),
  });

async function restoreWithApproval(snapshotId: string): Promise<void> {
  const target = { ...dc, snapshotId };
  const { id: preflightId } = await endedPreflight(snapkeep, target);
  const confirmed = { confirmDatacenter: "dc1", accepted: [...preflightNames], reason: `CHG-1 ${markup}` };
  const { id } = await snapkeep.execute("restores.request", { ...target, ...confirmed, preflightId }, ada);
  await snapkeep.execute("restores.approve", { id }, bob);
  await waitFor("the restore", async () => {
    const { state } = await snapkeep.execute("restores.get", { id });
    return state === "succeeded" ? state : null;
  });
}

beforeAll(async () => {
  closed = await startClosedServer();
  program = (await findConsul({ fetch: true })).path;
  consul = await startConsulServer({ dev: true });
  await writeKey(consul.target(), "k", "1");
  snapkeep = await start();
  const cluster = { name: "prod", addresses: [consul.target().httpAddress] };
  const { id } = await snapkeep.execute("clusters.create", {
    ...cluster,
    restoreApproval: "second-person",
    objectiveMinutes: 1_440,
  });
  dc = { clusterId: id, datacenter: "dc1" };
  const { id: snapshotId } = await snapkeep.take(dc);
  await snapkeep.runtime.summarize();
  await snapkeep.storeUsers(administrator);
  await restoreWithApproval(snapshotId);
  await askRecords(snapkeep.dataFolder, `DELETE FROM "User"`);
  const { id: drillId } = await snapkeep.execute("drills.start", { snapshotId });
  await waitFor("the drill", async () => {
    const { state } = await snapkeep.execute("drills.get", { id: drillId });
    return state === "running" ? null : state;
  });
  await snapkeep.execute("schedules.save", { ...dc, cron: "0 * * * *" });
  await snapkeep.stop();
  aheadMs = 3 * hourMs;
  snapkeep = await start(snapkeep.dataFolder);
  await waitFor("the missed runs", async () => {
    const { rows } = await snapkeep.execute("schedules.runs", {});
    return rows.some(({ state }) => state === "missed") && rows.every(({ state }) => state !== "running")
      ? rows
      : null;
  });
});
afterAll(async () => {
  await snapkeep?.remove();
  await consul?.stop();
  closed?.stop();
});

async function report(more: { format?: "html" | "json"; datacenter?: string } = {}) {
  return snapkeep.execute("evidence.report", { ...quarter(), ...more }, auditor);
}
const jsonReport = async () => evidenceReport.parse(JSON.parse((await report({ format: "json" })).content));

describe("a report over a quarter", () => {
  let found: EvidenceReport;
  beforeAll(async () => {
    found = await jsonReport();
  });

  it("counts the runs that are in the database", async () => {
    const { rows } = await snapkeep.execute("schedules.runs", { limit: 200 });
    const count = (state: string) =>
      rows.filter((run) => run.state === state).reduce((sum, { times }) => sum + times, 0);
    const runs = found.datacenters[0]?.runs;
    expect(count("missed")).toBeGreaterThan(0);
    expect(runs).toMatchObject({
      due: rows.reduce((sum, { times }) => sum + times, 0),
      done: count("verified"),
      missed: count("missed"),
      failed: 0,
    });
    expect(runs?.causes.reduce((sum, one) => sum + one.count, 0)).toBe(count("missed"));
  });

  it("has the failed drill and the approved restore, with who approved it", async () => {
    const [drill] = (await snapkeep.execute("drills.list", {})).rows;
    const [restore] = (await snapkeep.execute("restores.list", {})).rows;
    expect(found.datacenters[0]?.drills).toMatchObject([
      { id: drill?.id, state: "failed", text: drill?.outcomeText, records: null },
    ]);
    const { wanted } =
      (await snapkeep.execute("restores.get", { id: restore?.id ?? "" })).againstSnapshot ?? {};
    expect(found.datacenters[0]?.restores).toMatchObject([
      { id: restore?.id, state: "succeeded", byName: "ada", approvedBy: "bob", records: { wanted } },
    ]);
  });

  it("has the rules, their changes, and the head of the chain", async () => {
    expect(found.datacenters[0]).toMatchObject({
      clusterName: "prod",
      datacenter: "dc1",
      objectiveMinutes: 1_440,
      schedule: expect.stringContaining("UTC"),
      retention: null,
    });
    expect(found.changes.map(({ action }) => action)).toEqual(["cluster.add", "schedule.set"]);
    expect(found.chain).toMatchObject({ state: "intact", head: expect.stringMatching(/^[0-9a-f]{64}$/) });
    expect(found.changes[1]?.sentence).toBe("ada set the schedule for prod/dc1");
    expect(found.gaps).toEqual([
      expect.stringContaining("Snapkeep was first used on"),
      expect.stringContaining("Scheduled runs are recorded since"),
      "The period isn't over yet.",
    ]);
  });

  it("begins with the overall result, and names the datacenter of each exception", async () => {
    const where = [{ name: "dc1 in prod", count: expect.any(Number) }];
    expect(found.verdict).toBe("exceptions");
    expect(found.exceptions.filter(({ kind }) => kind !== "alerts")).toMatchObject([
      { kind: "drills", text: "1 restore drill failed or found differences.", where },
      { kind: "runs", where },
    ]);
    const [firstPage] = (await report()).content.split("</section>");
    expect(firstPage).toContain("1 restore drill failed or found differences.");
  });

  it("without days begins no earlier than the installation", async () => {
    const installed = (await snapkeep.auditRows())[0]?.at.slice(0, 10);
    const { fileName } = await snapkeep.execute("evidence.report", {}, auditor);
    expect(fileName).toMatch(`backup-evidence-${installed}-to-`);
  });

  it("says who could restore, and when", async () => {
    const ops = { name: "ops", grants: [{ role: "restorer" as const, ...dc }] };
    const { id } = await snapkeep.execute("people.create", ops);
    await snapkeep.execute("people.setGrants", { id, grants: [{ role: "viewer" }] });
    const { token } = await snapkeep.execute(
      "tokens.create",
      {
        name: "ci",
        grants: [{ role: "operator" }],
      },
      systemCaller,
    );
    await snapkeep.execute("tokens.revoke", { id: token.id });
    const { rolesHeld, people: users } = await jsonReport();
    const time = expect.stringMatching(/Z$/);
    expect(rolesHeld).toEqual([
      { name: "ops", kind: "person", role: "restorer: dc1 in prod", from: time, until: time },
      { name: "ci", kind: "token", role: "operator: all clusters", from: time, until: time },
    ]);
    expect(users).toEqual([]);
  });

  it("leaves entries about users and tokens with their roles, and without a cluster", async () => {
    const entries = async (action: string) => (await snapkeep.execute("audit.list", { action })).rows;
    const entry = (action: string, role: string) => ({
      action,
      clusterId: null,
      changes: { after: { grants: [{ role }] } },
    });
    expect(await entries("token.")).toMatchObject([
      entry("token.revoke", "operator"),
      entry("token.create", "operator"),
    ]);
    expect(await entries("person.")).toMatchObject([
      entry("person.grants", "viewer"),
      entry("person.add", "restorer"),
    ]);
  });

  it("lists everyone who can download secrets, also backup tokens", async () => {
    await snapkeep.execute("tokens.create", { name: "cron", grants: [{ role: "backup" }] }, systemCaller);
    const { secrets, people: users } = await jsonReport();
    expect(secrets.rolesHeld.map(({ name }) => name)).toEqual(["ops", "cron"]);
    expect(secrets.people).toEqual([{ name: "cron", kind: "token", roles: ["backup: all clusters"] }]);
    expect(users).toEqual([]);
  });

  it("names the days without a good snapshot, and who deleted some", async () => {
    const { id } = await snapkeep.take(dc);
    await snapkeep.execute("snapshots.delete", { id }, ada);
    const { datacenters } = await jsonReport();
    expect(datacenters[0]).toMatchObject({
      snapshots: { daysWithout: [] },
      deleted: [{ byName: "ada", count: 1, newest: [id] }],
    });
  });

  it("names a pin that someone shortened, but none that was set or extended", async () => {
    const { id } = await snapkeep.take(dc);
    const pin = (days: number | null) => {
      const until = days === null ? undefined : new Date(clock.nowMs() + days * 24 * hourMs).toISOString();
      return snapkeep.execute("snapshots.pin", { id, pinned: true, until }, bob);
    };
    const listChanges = async () =>
      (await jsonReport()).manualDeletions.filter(({ byName }) => byName === "bob");
    for (const days of [10, 20, 20, null]) await pin(days);
    expect(await listChanges()).toEqual([]);
    await pin(1);
    expect(await listChanges()).toMatchObject([{ action: "shorten-pin", count: 1, snapshots: [{ id }] }]);
    expect((await report()).content).toContain("deleted 1 snapshot and shortened the pin of 1 snapshot of");
  });

  it("has the datacenters of which no snapshot was ever taken", async () => {
    const { httpAddress } = consul.target();
    const { id: clusterId } = await snapkeep.execute("clusters.create", {
      name: "idle",
      addresses: [httpAddress],
    });
    await waitFor("its datacenter", async () => {
      const { datacenters } = await snapkeep.execute("clusters.datacenters", {});
      return datacenters.some((one) => one.clusterId === clusterId) ? true : null;
    });
    const { datacenters } = await jsonReport();
    expect(datacenters.find(({ clusterName }) => clusterName === "idle")).toMatchObject({
      datacenter: "dc1",
      addedAt: expect.stringMatching(/Z$/),
      snapshots: { good: 0, daysWithout: [{ from: quarter().to, to: quarter().to }] },
    });
  });

  it("counts no uploads as good snapshots, and lists deleted ones without a datacenter", async () => {
    const idle = (await snapkeep.execute("clusters.list", {})).clusters.find(({ name }) => name === "idle");
    const there = { clusterId: idle?.id ?? "", datacenter: "dc1" };
    await uploadArchive(snapkeep, readFileSync(archiveOfUnknownServers), there);
    const bytes = toAnotherFile(readFileSync(archiveOfUnknownServers));
    const id = await uploadArchive(snapkeep, bytes, { clusterId: null, datacenter: null });
    await snapkeep.execute("snapshots.delete", { id }, ada);
    await snapkeep.runtime.summarize();
    const found = await jsonReport();
    expect(found.datacenters.find(({ clusterName }) => clusterName === "idle")).toMatchObject({
      snapshots: { good: 0, daysWithout: [{ from: quarter().to, to: quarter().to }] },
    });
    expect(found.deletedOthers).toEqual([{ byName: "ada", count: 1, newest: [id] }]);
  });

  it("names a removed cluster, and when it was removed", async () => {
    const cluster = { name: "old", addresses: [consul.target().httpAddress] };
    const { id: clusterId } = await snapkeep.execute("clusters.create", cluster);
    const { id } = await snapkeep.take({ clusterId, datacenter: "dc1" });
    await snapkeep.execute("clusters.remove", { id: clusterId });
    await snapkeep.execute("snapshots.delete", { id }, ada);
    expect((await jsonReport()).datacenters.find(({ clusterName }) => clusterName === "old")).toMatchObject({
      removedAt: expect.stringMatching(/Z$/),
      deleted: [{ count: 1 }],
    });
  });

  it("is one file with its checksum in the audit log, and doesn't interpret users' text as markup", async () => {
    const { content, sha256 } = await report();
    expect(createHash("sha256").update(content).digest("hex")).toBe(sha256);
    const entry = (await snapkeep.auditRows()).findLast(({ action }) => action === "evidence.report");
    expect(entry).toMatchObject({ detail: `SHA-256 ${sha256}`, actorName: "eve" });
    expect(content).not.toContain(markup);
    expect(content).toContain("CHG-1 &lt;img src=x onerror=&quot;alert(1)&quot;&gt;");
    expect(content).not.toMatch(/<script|https?:\/\//);
  });

  it("of another datacenter has nothing of this one", async () => {
    const other = JSON.parse((await report({ format: "json", datacenter: "dc2" })).content);
    expect(other.datacenters).toEqual([]);
  });
});

it("lists a partial restore and its undoing, each with its reason and who approved it", async () => {
  await snapkeep.storeUsers(administrator);
  await writeKey(consul.target(), "payments/route", "old");
  const words = partialRestoreWords(() => snapkeep, "");
  const { id: snapshotId } = await snapkeep.take(dc);
  await writeKey(consul.target(), "payments/route", "new");
  const selections = [{ prefix: "payments/" }];
  const { id } = await snapkeep.execute("recoveries.plan", { ...dc, snapshotId, selections }, ada);
  await words.settled(id);
  const request = await snapkeep.execute("recoveries.request", { id, reason: "INC-4711" }, ada);
  await snapkeep.execute("approvals.agree", { id: request.id }, bob);
  await words.settled(id);
  await snapkeep.execute("recoveries.undo", { id, reason: `wrong ${markup}` }, bob);
  await words.settled(id);
  const common = { id, snapshotId, selected: ["payments/*"], outcome: "ok" };
  expect((await jsonReport()).datacenters.flatMap(({ partialRestores }) => partialRestores)).toMatchObject([
    {
      ...common,
      action: "apply",
      byName: "ada",
      approvedBy: "bob",
      reason: "INC-4711",
      text: "1 of 1 restored.",
    },
    {
      ...common,
      action: "undo",
      byName: "bob",
      approvedBy: null,
      reason: `wrong ${markup}`,
      text: "1 undone.",
    },
  ]);
  const { content } = await report();
  expect([content.includes("INC-4711"), content.includes(markup)]).toEqual([true, false]);
});

it("the log, the lists and the timeline name the same users as the report", async () => {
  const both = expect.stringMatching(/^bob restored .* \(requested by ada, approved by bob\)$/);
  const { rows } = await snapkeep.execute("audit.list", { action: restoreActions, outcome: "ok" });
  expect(rows.map(({ sentence }) => sentence.map(({ text }) => text).join(""))).toEqual([
    expect.stringMatching(/^bob undid [^(]*$/),
    both,
    expect.stringMatching(/^ada asked .* \(approved by bob\)$/),
    both,
    expect.stringMatching(/^bob approved .*, requested by ada$/),
    expect.stringMatching(/^ada asked .* \(approved by bob\)$/),
  ]);
  for (const { entry } of rows.slice(1)) {
    const { correlated, linked } = await snapkeep.execute("audit.get", { entry });
    const actions = [...correlated, ...linked].map(({ action }) => action).join();
    for (const step of [/request/, /approve|agree/, /run|apply(,|$)/]) expect(actions).toMatch(step);
  }
  expect((await snapkeep.execute("restores.list", {})).rows).toMatchObject([
    { byName: "ada", approvedByName: "bob" },
  ]);
  expect((await snapkeep.execute("recoveries.list", {})).rows).toMatchObject([
    { requestedBy: "ada", byName: "bob" },
  ]);
  const timeline = await snapkeep.execute("datacenters.timeline", dc);
  const listRowTexts = (kind: string) =>
    timeline.rows.filter((row) => row.kind === kind).map((row) => JSON.stringify(row));
  const approved = expect.stringMatching(/ada restored everything.*approved by bob/);
  expect(listRowTexts("restore")).toEqual([approved]);
  expect(listRowTexts("partialRestore")).toEqual([
    expect.stringContaining("bob undid"),
    expect.stringMatching(/ada restored.*approved by bob/),
  ]);
});

it("a search for a key finds the restore of its folder", async () => {
  expect((await snapkeep.execute("audit.list", { q: "payments/route" })).rows).toMatchObject([
    { action: "recovery.undo", detail: "1 undone. Keys: payments/route" },
    { action: "recovery.apply", detail: "1 of 1 restored. Keys: payments/route" },
  ]);
});

it("distinguishes a rollback from the restore that it rolled back", async () => {
  const [restore] = (await snapkeep.execute("restores.list", {})).rows;
  const id = restore?.id ?? "";
  const cluster = { id: dc.clusterId, name: "prod", addresses: [consul.target().httpAddress] };
  await snapkeep.execute("clusters.update", { ...cluster, restoreApproval: "none" }, systemCaller);
  const rollback = await snapkeep.execute(
    "restores.returnToSafety",
    { id, confirmDatacenter: "dc1", reason: "INC-1" },
    ada,
  );
  await waitFor("the rollback", async () => {
    const { state } = await snapkeep.execute("restores.get", { id: rollback.id });
    return state === "succeeded" ? state : null;
  });
  const { datacenters, exceptions } = await jsonReport();
  expect(datacenters.flatMap(({ restores }) => restores)).toMatchObject([
    { id, rollbackOf: null },
    { id: rollback.id, rollbackOf: id },
  ]);
  expect(exceptions.map(({ text }) => text)).toContain("1 restore was rolled back.");
  const { rows } = await snapkeep.execute("audit.list", { outcome: "ok" });
  expect(rows.map(({ sentence }) => sentence.map(({ text }) => text).join(""))).toEqual(
    expect.arrayContaining([
      expect.stringMatching(/^ada rolled back prod\/dc1 to s-\w+$/),
      "bob restored payments/route in prod/dc1 (requested by ada, approved by bob)",
    ]),
  );
});

it("says who downloaded an archive", async () => {
  const { id } = await snapkeep.take(dc);
  const { url } = await snapkeep.execute("snapshots.download", { id }, ada);
  const open = (user: typeof ada) =>
    snapkeep.runtime.streams.download(url.split("/").at(-1) ?? "", user, testRequest("stream"), "once");
  await (await open(ada)).finished(1, true);
  await expect(open(bob)).rejects.toMatchObject({ code: "ticket_invalid" });
  expect((await jsonReport()).disclosures).toMatchObject([
    { byName: "ada", action: "download", clusterName: "prod", completed: 1 },
  ]);
  expect((await report()).content).toContain(
    "<td>ada</td><td>Downloaded an archive</td><td>prod/dc1</td><td>1</td>",
  );
});

it("keeps two tokens with one name apart, and a second revocation changes nothing", async () => {
  const labels: string[] = [];
  for (let count = 0; count < 2; count += 1) {
    const input = { name: "twin", grants: [{ role: "operator" as const }] };
    const { token, text } = await snapkeep.execute("tokens.create", input, systemCaller);
    const caller = await snapkeep.runtime.identifyCaller(
      new Headers({ authorization: `Bearer ${text}` }),
      "127.0.0.1",
      "req-1",
    );
    const { id } = await snapkeep.take(dc);
    await snapkeep.execute("snapshots.delete", { id }, caller ?? ada);
    await snapkeep.execute("tokens.revoke", { id: token.id });
    const readTokens = async () =>
      (await snapkeep.execute("tokens.list", {})).tokens.map(({ revokedAt }) => revokedAt);
    const revoked = await readTokens();
    aheadMs += 1_000;
    await snapkeep.execute("tokens.revoke", { id: token.id });
    expect(await readTokens()).toEqual(revoked);
    labels.push(`twin (${token.id})`);
  }
  const { manualDeletions, accounts } = await jsonReport();
  expect(manualDeletions.map(({ byName }) => byName)).toEqual(
    expect.arrayContaining(labels.map((label) => `api:${label}`)),
  );
  expect(accounts.map(({ name }) => name)).toEqual(expect.arrayContaining(labels));
});

it("retention rules that change with a schedule have entries of their own, unless they stay the same", async () => {
  const { id: clusterId } = await snapkeep.execute("clusters.create", {
    name: "lab",
    addresses: [closed.url],
  });
  const save = (last: number) =>
    snapkeep.execute("schedules.save", { clusterId, cron: "0 1 * * *", retention: { last } });
  await save(10);
  await save(10);
  const { id } = await save(5);
  await snapkeep.execute("schedules.remove", { id, retention: "remove" });
  const { rows } = await snapkeep.execute("audit.list", { action: "retention.", clusterId });
  expect(rows.map(({ action, changes }) => [action, changes?.before?.last, changes?.after?.last])).toEqual([
    ["retention.remove", 5, undefined],
    ["retention.set", 10, 5],
    ["retention.set", undefined, 10],
  ]);
  await snapkeep.execute("clusters.remove", { id: clusterId });
});

it("work across two clusters is logged for the target of a restore, and the first side of a comparison", async () => {
  const cluster = { name: "other", addresses: [consul.target().httpAddress] };
  const other = { clusterId: (await snapkeep.execute("clusters.create", cluster)).id, datacenter: "dc1" };
  const { id: snapshotId } = await snapkeep.take(other);
  const words = partialRestoreWords(() => snapkeep, snapshotId);
  const selections = [{ prefix: "k" }];
  await words.settled((await snapkeep.execute("recoveries.plan", { ...dc, snapshotId, selections })).id);
  await endedPreflight(snapkeep, { ...dc, snapshotId });
  await snapkeep.execute("comparisons.start", { a: { snapshotId }, b: dc });
  const latest = new Map((await snapkeep.auditRows()).map(({ action, clusterId }) => [action, clusterId]));
  expect(Object.fromEntries(latest)).toMatchObject({
    "recovery.plan": dc.clusterId,
    "restore.preflight": dc.clusterId,
    "snapshot.compare": other.clusterId,
  });
});

it("every entry of all this work names its cluster, except those of the upload that has none", async () => {
  const unnamed = (await snapkeep.auditRows()).filter(
    ({ action, clusterId }) =>
      clusterId === null && !/^(evidence|person|token|channel|destination)\./.test(action),
  );
  expect(unnamed.map(({ action, outcome }) => `${action} ${outcome}`)).toEqual([
    "snapshot.upload intent",
    "snapshot.upload ok",
    "snapshot.delete intent",
    "snapshot.delete ok",
  ]);
});
