import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { usualRules } from "#core/backup/retention/names.ts";
import { dayMs, hourMs } from "#core/kernel/time/durations.ts";
import { findConsul } from "#testing/consul-binary.mjs";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { writeKey } from "#testing/consul-http.ts";
import { startRuntime, type TestRuntime, userWith } from "#testing/runtime.ts";
import { type S3Server, startS3Server } from "#testing/s3-server.ts";
import { askRecords } from "#testing/test-records.ts";
import { waitFor } from "#testing/wait-for.ts";
import { evidenceReport } from "./contract.ts";

// Two clusters take a snapshot every two days for 70 days. In `bad`, the destination is disabled on day 10, only one
// drill runs, and an operator deletes a pinned snapshot.

vi.setConfig({ hookTimeout: 600_000 });

const startMs = Math.floor(Date.now() / dayMs) * dayMs + hourMs;
let passedMs = startMs - Date.now();
let monotonicMs = 0;
const clock = { nowMs: () => Date.now() + passedMs, monotonicMs: () => performance.now() + monotonicMs };
const formatDay = (days: number): string => new Date(startMs + days * dayMs).toISOString().slice(0, 10);
const operator = { ...userWith("operator"), userId: "u-otto", name: "otto" };

const consuls: SingleServer[] = [];
let s3: S3Server;
let snapkeep: TestRuntime;
let good: Awaited<ReturnType<typeof addCluster>>;
let bad: typeof good;
let pinnedId: string;
/** What 1.10 would have recorded in the first 20 days. */
const firstCopies: { id: string; at: string }[] = [];

const start = async (dataFolder?: string) =>
  startRuntime({
    consulAddress: "",
    clock,
    env: { CONSUL_BIN: (await findConsul({ fetch: true })).path },
    ...(dataFolder && { dataFolder }),
  });

async function addCluster(name: string) {
  const consul = await startConsulServer({ dev: true });
  consuls.push(consul);
  const cluster = { name, addresses: [consul.server.httpAddress], objectiveMinutes: 49 * 60 };
  const dc = { clusterId: (await snapkeep.execute("clusters.create", cluster)).id, datacenter: "dc1" };
  await s3.createBucket(`bucket-${name}`);
  const { endpoint, accessKeyId, secretAccessKey } = s3;
  const config = { kind: "s3", bucket: `bucket-${name}`, endpoint, accessKeyId, secretAccessKey } as const;
  const destination = {
    encryption: "none",
    name: `far-${name}`,
    clusterId: dc.clusterId,
    config,
    outliveDays: 1,
  };
  const { id } = await snapkeep.execute("copies.saveDestination", destination);
  return { dc, consul, destination: { ...destination, id } };
}

async function takeSnapshot({ dc, consul }: typeof good): Promise<string> {
  await writeKey(consul.target(), "k", String(clock.nowMs()));
  return (await snapkeep.take(dc)).id;
}

async function runDrill(snapshotId: string): Promise<void> {
  const { id } = await snapkeep.execute("drills.start", { snapshotId });
  await waitFor(
    "the drill",
    async () => (await snapkeep.execute("drills.get", { id })).state === "passed" || null,
  );
}

beforeAll(async () => {
  s3 = await startS3Server();
  snapkeep = await start();
  good = await addCluster("good");
  bad = await addCluster("bad");
  await snapkeep.execute("retention.save", {
    ...good.dc,
    ...usualRules,
    hourly: 0,
    daily: 3,
    weekly: 0,
    monthly: 0,
  });
  for (let day = 0; day <= 70; day += 2) {
    const goodId = await takeSnapshot(good);
    const badId = await takeSnapshot(bad);
    await snapkeep.runtime.summarize();
    await snapkeep.runtime.copy();
    await snapkeep.runtime.sweep();
    if (day % 30 === 0) await runDrill(goodId);
    if (day === 0) await runDrill(badId);
    if (day <= 20) firstCopies.push({ id: goodId, at: new Date(clock.nowMs()).toISOString() });
    if (day === 4) pinnedId = (await snapkeep.execute("snapshots.pin", { id: badId, pinned: true })).id;
    if (day === 10) await snapkeep.execute("copies.saveDestination", { ...bad.destination, enabled: false });
    if (day === 40) {
      await snapkeep.execute("snapshots.pin", { id: pinnedId, pinned: false }, operator);
      await snapkeep.execute("snapshots.delete", { id: pinnedId }, operator);
    }
    await snapkeep.runtime.watch();
    if (day === 70) break;
    passedMs += 2 * dayMs;
    monotonicMs += 2 * dayMs;
  }
});
afterAll(async () => {
  await snapkeep?.remove();
  for (const consul of consuls) await consul.stop();
  s3?.stop();
});

const period = { from: formatDay(0), to: formatDay(70) };
const createFile = (more: object = {}) => snapkeep.execute("evidence.report", { ...period, ...more });
const readReport = async (more: object = {}) =>
  evidenceReport.parse(JSON.parse((await createFile({ ...more, format: "json" })).content));
const readResults = async (more: object) =>
  Object.fromEntries((await readReport(more)).answers.map(({ question, result }) => [question, result]));

it("a healthy cluster has no exception and nothing unknown, although some of its copies have expired", async () => {
  const { verdict, answers, destinations } = await readReport(good.dc);
  expect(destinations).toMatchObject([
    { name: "far-good", state: "enabled", isOffHost: true, isEncrypted: false },
  ]);
  expect(destinations[0]?.copies.good).toBeLessThan(30);
  expect([verdict, answers.filter(({ result }) => result !== "met")]).toEqual(["passed", []]);
});

it("the other has the two exceptions that its page shows as missing safeguards", async () => {
  const { exceptions, datacenters, destinations } = await readReport(bad.dc);
  expect(exceptions.map(({ kind }) => kind)).toEqual(["off-host", "proof-gap"]);
  const { facts: safeguards } = await snapkeep.execute("datacenters.get", bad.dc);
  const missingNames = safeguards.filter(({ state }) => state === "gap").map(({ name }) => name);
  expect(missingNames).toEqual(expect.arrayContaining(["copy", "drill"]));
  const { calendar } = datacenters[0] ?? expect.unreachable();
  const firstDays = [calendar.offHost, calendar.proofs].map((periods) =>
    periods.find(({ state }) => state === "exception")?.from.slice(0, 10),
  );
  expect(firstDays).toEqual([formatDay(14), formatDay(36)]);
  expect(destinations).toMatchObject([
    { state: "disabled", stateSince: expect.stringContaining(formatDay(10)) },
  ]);
});

it("a deleted snapshot is named with its dates, and is to review without being an exception", async () => {
  const snapshots = [{ id: pinnedId, takenAt: expect.stringContaining(formatDay(4)), copiesIn: ["far-bad"] }];
  const common = { byName: "otto", at: expect.stringContaining(formatDay(40)), count: 1, snapshots };
  expect((await readReport()).manualDeletions).toMatchObject([
    { ...common, action: "unpin" },
    { ...common, action: "delete" },
  ]);
  expect(await readResults(bad.dc)).toMatchObject({ deletions: "review" });
});

it("a report for one cluster says so in its title, its file name and its audit entry, and has no credential", async () => {
  const { content, fileName } = await createFile({ clusterId: bad.dc.clusterId });
  expect(content).toContain("<h1>Backup evidence for bad only</h1>");
  expect(fileName).toBe(`backup-evidence-bad-${period.from}-to-${period.to}.html`);
  expect((await snapkeep.auditRows()).at(-1)?.target).toContain("for bad only");
  expect(content).not.toContain(s3.secretAccessKey);
});

it("a report for one cluster leaves out the changes to another one", async () => {
  const listActions = async (scope: object) => (await readReport(scope)).changes.map(({ action }) => action);
  expect(await listActions(good.dc)).toContain("retention.set");
  expect(await listActions(bad.dc)).toContain("destination.set");
  expect(await listActions(bad.dc)).not.toContain("retention.set");
});

it("three days between two drills are met, because the earlier drill still counts", async () => {
  const report = await readReport({ ...good.dc, from: formatDay(10), to: formatDay(12) });
  expect([report.verdict, report.datacenters[0]?.calendar.proofs]).toEqual(["passed", []]);
  const { content } = await createFile({ ...good.dc, from: formatDay(10), to: formatDay(12) });
  expect(content).toContain("a proof from before the period still counted");
});

it("a day without a snapshot isn't called free of losses", async () => {
  const toDay = (day: number) => ({ ...good.dc, from: formatDay(day), to: formatDay(day) });
  expect(await readResults(toDay(10))).toMatchObject({ incidents: "met" });
  expect(await readResults(toDay(11))).toMatchObject({ incidents: "unknown" });
  expect((await createFile(toDay(11))).content).toContain("a loss may have gone unnoticed");
});

it("a month before the installation is unknown, apart from the audit log", async () => {
  const results = await readResults({ from: formatDay(-40), to: formatDay(-10) });
  expect(Object.keys(results).filter((question) => results[question] !== "unknown")).toEqual(["audit-log"]);
});

it("after an upgrade, first copies and drills prove their time, and the rest is unknown", async () => {
  const { dataFolder } = snapkeep;
  await snapkeep.stop();
  await askRecords(dataFolder, `DELETE FROM "SafeguardRecord"`);
  await askRecords(dataFolder, `DELETE FROM "Setting" WHERE "key" = 'migrations.data'`);
  for (const { id, at } of firstCopies) {
    const time = at.replace("Z", "+00:00");
    await askRecords(
      dataFolder,
      `INSERT INTO "OffHostRecord" VALUES ('${id}', '${good.dc.clusterId}', 'dc1', '${time}', '${time}')`,
    );
  }
  snapkeep = await start(dataFolder);
  const { verdict, datacenters } = await readReport(good.dc);
  expect([verdict, await readResults(good.dc)]).toMatchObject([
    "passed",
    { "off-host": "unknown", proofs: "met" },
  ]);
  expect(datacenters[0]?.calendar.offHost).toMatchObject([
    { state: "unknown", from: expect.stringContaining(formatDay(22)) },
  ]);
  expect(await readResults({ ...bad.dc, to: formatDay(69) })).toMatchObject({
    "off-host": "unknown",
    proofs: "unknown",
  });
});
