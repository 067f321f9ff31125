import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { type Datacenter, everywhere, type Scope } from "#core/kernel/operations/scope.ts";
import { evidenceReport } from "#core/monitoring/evidence/contract.ts";
import { secretActions } from "#core/platform/audit/names.ts";
import type { RestoreDetail } from "#core/restore/full/contract.ts";
import type { ConsulAgent } from "#testing/consul/consul-agent.ts";
import { oldAddress } from "#testing/consul/rebuilt-cluster.ts";
import { type SingleServer, startConsulClient, startConsulServer } from "#testing/consul-cluster.ts";
import { fetchArchive, writeKey } from "#testing/consul-http.ts";
import { toAnotherFile } from "#testing/data/another-file.ts";
import { quickRestores, restoreWords } from "#testing/fixtures/restore-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { startRuntime, type TestRuntime, userWith } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";
import { uploadArchive } from "#testing/upload-archive.ts";
import { waitFor } from "#testing/wait-for.ts";

// One archive of production, which Snapkeep has in four ways. All datacenters are called dc1. None has a service mesh,
// whose cluster ID would tell them apart.

const snapshots = { taken: "", "rightly labelled": "", "wrongly labelled": "", unlabelled: "" };
let servers: Record<"production" | "staging" | "rebuilt", SingleServer>;
let client: ConsulAgent;
let snapkeep: TestRuntime;
let production: Datacenter;
let staging: Datacenter;

const startServer = (more = {}) =>
  startConsulServer({ extraConfig: { connect: { enabled: false } }, ...more });
const addressesOf = ({ server }: SingleServer) => [server.httpAddress];
const words = (snapshotId: string) => restoreWords(() => snapkeep, snapshotId);
const untilServersAreKnown = (dc: Datacenter, { server }: SingleServer) =>
  waitFor("the health check to list the server", async () => {
    const { health } = await snapkeep.execute("datacenters.check", dc);
    return health.leader?.endsWith(`:${server.ports.server}`) && health.serversHealthy === 1 ? true : null;
  });

async function connect(name: "production" | "staging"): Promise<Datacenter> {
  const { id } = await snapkeep.execute("clusters.create", { name, addresses: addressesOf(servers[name]) });
  const dc = { clusterId: id, datacenter: "dc1" };
  await untilServersAreKnown(dc, servers[name]);
  return dc;
}

/** A file can have any label if it was stored by 1.10 or earlier, or before its servers were known. */
async function storeWithLabel(archive: Buffer, { clusterId }: Scope): Promise<string> {
  const id = await uploadArchive(snapkeep, toAnotherFile(archive), everywhere);
  if (clusterId !== null)
    await askRecords(
      snapkeep.dataFolder,
      `UPDATE "Snapshot" SET "clusterId" = '${clusterId}', "clusterName" = 'staging', "datacenter" = 'dc1' WHERE "id" = '${id}'`,
    );
  return id;
}

const endedPlan = (id: string) =>
  waitFor("the partial restore", async () => {
    const row = await snapkeep.execute("recoveries.get", { id });
    return row.state === "planning" || row.state === "applying" ? null : row;
  });
const plan = async (snapshotId: string, dc: Datacenter) =>
  endedPlan(
    (await snapkeep.execute("recoveries.plan", { snapshotId, ...dc, selections: [{ prefix: "app/" }] })).id,
  );

beforeAll(async () => {
  const [first, second, third] = await Promise.all([
    startServer({ address: oldAddress }),
    startServer(),
    startServer(),
  ]);
  servers = { production: first, staging: second, rebuilt: third };
  client = await startConsulClient(first);
  await writeKey(first.target(), "app/owner", "production");
  snapkeep = await startRuntime({ consulAddress: "", env: quickRestores });
  production = await connect("production");
  staging = await connect("staging");
  snapshots.taken = (await snapkeep.take(production)).id;
  const archive = readFileSync(snapkeep.archivePath(snapshots.taken));
  snapshots["rightly labelled"] = await uploadArchive(snapkeep, toAnotherFile(archive), production);
  snapshots["wrongly labelled"] = await storeWithLabel(archive, staging);
  snapshots.unlabelled = await uploadArchive(snapkeep, toAnotherFile(archive), everywhere);
});
afterAll(async () => {
  await snapkeep?.remove();
  await Promise.all([client, ...Object.values(servers)].map((agent) => agent?.stop()));
});

type Row = [
  snapshot: keyof typeof snapshots,
  origin: string,
  warning: string | null,
  joinStep: "command" | "list" | null,
];

/** Restores as a script for an earlier version does, which only accepts the warnings that it knows. */
async function expectOrigin(
  dc: Datacenter,
  consul: SingleServer,
  [name, expected, warning, joinStep]: Row,
): Promise<void> {
  await writeKey(consul.target(), "app/owner", "someone else");
  const { preflight, restore } = words(snapshots[name]);
  const partial = await plan(snapshots[name], dc);
  const checked = await preflight(dc);
  const restored = await restore({ ...dc, preflightId: checked.id });
  expect(restored.state, restored.outcomeText ?? "").toBe("succeeded");
  for (const { origin } of [partial, checked, restored])
    expect(origin?.source?.clusterName ?? origin?.kind).toBe(expected);
  for (const warnings of [partial.warnings, checked.lines.filter(({ result }) => result === "warning")])
    expect(warnings.find((line) => ["same_cluster", "origin"].includes(line.name))?.name ?? null).toBe(
      warning,
    );
  expect(checked.lines.some(({ accept }) => accept.includes("losing the last"))).toBe(expected === "same");
  const step = restored.nextSteps.find(({ text, command }) => `${text} ${command}`.includes(oldAddress));
  expect(step === undefined ? null : step.command === null ? "list" : "command").toBe(joinStep);
  expect(JSON.stringify(restored.nextSteps)).not.toContain("ACL");
}

it("refuses the label of another datacenter or cluster for a file whose servers it knows, and stores nothing", async () => {
  const archive = readFileSync(snapkeep.archivePath(snapshots.taken));
  const listStored = async () => [
    await snapkeep.listRows(),
    readdirSync(path.dirname(snapkeep.archivePath("any"))).filter((name) => !name.endsWith(".contents")),
  ];
  const before = await listStored();
  for (const label of [staging, { ...staging, datacenter: null }, { ...production, datacenter: "dc2" }])
    expect(await refusal(uploadArchive(snapkeep, toAnotherFile(archive), label))).toMatch(
      /^conflict: This file was written by the servers of another/,
    );
  expect((await listStored()).map((list) => list.length)).toEqual(before.map((list) => list.length));
  const id = await uploadArchive(snapkeep, toAnotherFile(archive), { ...production, datacenter: null });
  await snapkeep.execute("snapshots.delete", { id });
});

describe("into the same servers", { tags: ["linux"] }, () => {
  it.each<Row>([
    ["taken", "same", null, null],
    ["rightly labelled", "same", null, null],
    ["wrongly labelled", "same", null, null],
    ["unlabelled", "same", null, null],
  ])("the %s snapshot has the origin %s", (...row) => expectOrigin(production, servers.production, row));
});

describe("into another cluster", { tags: ["linux"] }, () => {
  it("without ACLs, a node that Consul doesn't list is no member", async () => {
    const { lines } = await words(snapshots.taken).preflight(staging);
    expect(lines.find(({ name }) => name === "nodes")?.title).toContain("aren't members of the target");
  });

  it.each<Row>([
    ["taken", "production", "same_cluster", null],
    ["rightly labelled", "production", "same_cluster", null],
    ["wrongly labelled", "production", "origin", null],
    ["unlabelled", "production", "origin", null],
  ])("the %s snapshot has the origin %s", (...row) => expectOrigin(staging, servers.staging, row));

  it("the target's own snapshot from afterwards doesn't join the source's clients", async () => {
    await words(snapshots.taken).restore(staging);
    const { id } = await snapkeep.take(staging);
    expect(JSON.stringify((await words(id).restore(staging)).nextSteps)).not.toContain(oldAddress);
  });

  it("the wrongly labelled file shows no changes in the target's history", async () => {
    const changes = () => snapkeep.execute("changes.list", staging);
    await snapkeep.runtime.summarize();
    expect((await changes()).waiting).toBe(0);
    const { rows } = await changes();
    expect(rows.length).toBeGreaterThan(0);
    expect(JSON.stringify(rows)).not.toContain(snapshots["wrongly labelled"]);
  });

  it("a caller has to accept the warning", async () => {
    const start = words(snapshots.unlabelled).begin({
      ...staging,
      accepted: ["same_cluster"],
    });
    expect(await refusal(start)).toContain('"origin"');
  });

  it("the source's evidence report counts each full and partial restore", async () => {
    await writeKey(servers.staging.target(), "app/owner", "staging");
    const { id } = await plan(snapshots.unlabelled, staging);
    await snapkeep.execute("recoveries.apply", { id, reason: "a test", accepted: ["origin"] });
    await endedPlan(id);
    const report = await snapkeep.execute("evidence.report", { ...production, format: "json" });
    expect(evidenceReport.parse(JSON.parse(report.content)).disclosures).toMatchObject([
      { byName: "ada", action: "restore", route: "production/dc1 to staging/dc1", completed: 6 },
    ]);
    const { rows } = await snapkeep.execute("audit.list", { action: "restore.send" });
    expect(rows.map(({ mentions }) => mentions.sentToClusterId)).toEqual(Array(6).fill(staging.clusterId));
  });

  it("the warning of a copy keeps its facts if the source is hidden, and so does the step", async () => {
    const { preflight, restore } = words(snapshots["wrongly labelled"]);
    const user = userWith("restorer", staging);
    await writeKey(servers.staging.target(), "app/owner", "staging");
    const { id } = await preflight(staging);
    const { lines, isCopy } = await snapkeep.execute("restores.preflight", { id }, user);
    expect(isCopy).toBe(true);
    expect(lines.find(({ name }) => name === "origin")?.detail).toContain(
      "gets all secrets and tokens of another datacenter",
    );
    expect(lines.find(({ name }) => name === "age")).toMatchObject({ result: "warning", isFolded: true });
    const restored = await restore({ ...staging, preflightId: id });
    const { nextSteps } = await snapkeep.execute("restores.get", { id: restored.id }, user);
    expect(nextSteps[0]?.text).toContain("live hosts of another datacenter");
  });

  it.each(["wrongly labelled", "unlabelled"])(
    "entries about a file that is %s go under its writer",
    async (name) => {
      const label = name === "unlabelled" ? everywhere : staging;
      const id = await storeWithLabel(readFileSync(snapkeep.archivePath(snapshots.taken)), label);
      await snapkeep.execute("snapshots.download", { id });
      await snapkeep.execute("contents.value", { id, key: "app/owner" }, userWith("restorer", label));
      await snapkeep.execute("snapshots.delete", { id });
      const actionsOf = async (filter: object) =>
        (
          await snapkeep.execute("audit.list", { targetId: id, clusterId: production.clusterId, ...filter })
        ).rows.map(({ action }) => action);
      expect(await actionsOf({ action: secretActions })).toEqual(["snapshot.values", "snapshot.download"]);
      expect(await actionsOf({ outcome: "ok" })).toEqual([
        "snapshot.delete",
        "snapshot.values",
        "snapshot.upload",
      ]);
      const report = await snapkeep.execute("evidence.report", { ...production, format: "json" });
      expect(
        evidenceReport.parse(JSON.parse(report.content)).disclosures.map(({ action }) => action),
      ).toContain("reveal");
    },
  );

  it("a value that is read in a comparison counts once for each datacenter", async () => {
    await writeKey(servers.staging.target(), "app/owner", "staging");
    const own = await snapkeep.take(staging);
    const { id } = await snapkeep.execute("comparisons.start", {
      a: { snapshotId: own.id },
      b: { snapshotId: snapshots.unlabelled },
    });
    await expect.poll(async () => (await snapkeep.execute("comparisons.get", { id })).phase).toBe("done");
    const keyId = Buffer.from("app/owner").toString("base64url");
    await snapkeep.execute("comparisons.value", { id, keyId });
    await snapkeep.execute("comparisons.reveal", { id, keyId, reason: "a test of the log" });
    for (const { clusterId } of [production, staging]) {
      const { rows } = await snapkeep.execute("audit.list", {
        clusterId,
        targetId: own.id,
        action: secretActions,
        outcome: "ok",
      });
      expect(rows.map(({ action }) => action)).toEqual(["secret.reveal", "snapshot.values"]);
    }
    const { events } = await snapkeep.execute("audit.custody", { id: own.id });
    expect(events.filter(({ action }) => action === "secret.reveal")).toHaveLength(1);
  });

  it("a user whose role only covers the target never sees the source's name", async () => {
    const id = snapshots["wrongly labelled"];
    const user = userWith("restorer", staging);
    const answers = [
      await snapkeep.execute("restores.list", {}, user),
      await snapkeep.execute("recoveries.list", {}, user),
      await snapkeep.execute("snapshots.origin", { id }, user),
      await snapkeep.execute("audit.custody", { id }, user),
      (
        await snapkeep.execute("audit.list", { clusterId: staging.clusterId, action: "restore.run" })
      ).rows.map(({ detail }) => detail),
      await snapkeep.execute("restores.preflight", { id: (await words(id).preflight(staging)).id }, user),
    ];
    for (const list of ["restores.list", "recoveries.list"] as const) {
      const { rows } = await snapkeep.execute(list, {}, user);
      const copies = rows.filter(({ origin }) => origin?.kind === "other");
      expect(new Set(copies.map(({ snapshotDatacenter }) => snapshotDatacenter))).toEqual(new Set([null]));
    }
    expect(answers[2]).toEqual({ kind: "other", source: null });
    expect(JSON.stringify(answers)).not.toMatch(new RegExp(`production|${production.clusterId}`));
  });
});

describe("onto new servers", { tags: ["linux"] }, () => {
  beforeAll(async () => {
    const connection = { name: "production", addresses: addressesOf(servers.rebuilt) };
    await snapkeep.execute("clusters.update", { id: production.clusterId, ...connection });
    await untilServersAreKnown(production, servers.rebuilt);
  });

  it("a snapshot of empty servers isn't suggested instead of the only file", async () => {
    const empty = await startServer({ dev: true });
    onTestFinished(empty.stop);
    const { id } = await snapkeep.execute("clusters.create", {
      name: "empty",
      addresses: addressesOf(empty),
    });
    await snapkeep.take({ clusterId: id });
    const { lines } = await words(snapshots.unlabelled).preflight({ clusterId: id });
    expect(
      lines.filter(({ name }) => name === "age" || name === "origin").map(({ isExpected }) => isExpected),
    ).toEqual([true, true]);
  });

  it.each<Row>([
    ["taken", "same", null, "command"],
    ["rightly labelled", "same", null, "command"],
    ["wrongly labelled", "staging", "same_cluster", null],
    ["unlabelled", "same", null, "command"],
  ])("the %s snapshot has the origin %s", (...row) => expectOrigin(production, servers.rebuilt, row));

  it("the unlabelled file has an unknown origin if no snapshot of the target has its servers", async () => {
    const replaceServerAddress = (from: string, to: string) =>
      askRecords(
        snapkeep.dataFolder,
        `UPDATE "Snapshot" SET "metaJson" = replace("metaJson", '${from}', '${to}') WHERE "mode" <> 'file'`,
      );
    await replaceServerAddress(oldAddress, "192.0.2.77");
    await expectOrigin(production, servers.rebuilt, ["unlabelled", "unknown", "origin", "list"]);
    await replaceServerAddress("192.0.2.77", oldAddress);
  });
});

it("a copy of a source that is down has advice for a disaster recovery, too", {
  tags: ["linux"],
}, async () => {
  await servers.rebuilt.stop();
  // A preflight doesn't ask the source, and goes by its last health check.
  await expect
    .poll(async () => (await snapkeep.execute("datacenters.check", production)).health.state)
    .toBe("unreachable");
  const { preflight, restore } = words(snapshots.taken);
  const { id, lines } = await preflight(staging);
  expect(lines[0]).toMatchObject({ name: "same_cluster", todo: expect.stringContaining("takes its place") });
  const { nextSteps } = await restore({ ...staging, preflightId: id });
  expect(nextSteps[0]?.title).toContain("Unless this datacenter takes the place of production/dc1");
  expect(JSON.stringify([lines, nextSteps])).not.toContain("live hosts");
});

it("the rollback of a copy only names Vault if the target had one", { tags: ["linux"] }, async () => {
  await writeKey(servers.production.target(), "vault/core/keyring", "production");
  const fileId = await uploadArchive(snapkeep, await fetchArchive(servers.production.target()), production);
  const vaultSteps = ({ nextSteps }: RestoreDetail) =>
    nextSteps.map(({ title }) => title).filter((title) => title.includes("Vault"));
  async function copyAndRollBack(snapshotId: string): Promise<string[][]> {
    const { restore, ended } = words(snapshotId);
    const copy = await restore(staging);
    const input = { id: copy.id, confirmDatacenter: "dc1", reason: "a test" };
    const rollback = await ended((await snapkeep.execute("restores.returnToSafety", input)).id);
    expect(rollback.state).toBe("succeeded");
    return [vaultSteps(copy), vaultSteps(rollback)];
  }
  expect(await copyAndRollBack(fileId)).toEqual([[expect.stringContaining("source's Vault")], []]);
  await writeKey(servers.staging.target(), "vault/core/keyring", "staging");
  expect(await copyAndRollBack(snapshots.taken)).toEqual([[], ["Start Vault again"]]);
});
