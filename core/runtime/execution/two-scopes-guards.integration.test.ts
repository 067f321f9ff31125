import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import type { OperationRunContext } from "#core/engine/db/index.ts";
import { everywhere, pickScope, type Scope } from "#core/kernel/operations/scope.ts";
import { writeArchive } from "#testing/data/archive-writer.ts";
import { inputsFor } from "#testing/data/operation-inputs.ts";
import { buildAccessWorld, type ClusterWorld } from "#testing/fixtures/access-world.ts";
import { reservePorts } from "#testing/free-ports.ts";
import { refusal } from "#testing/refusal.ts";
import { administrator, type OperationName, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { askRecords } from "#testing/test-records.ts";
import { uploadArchive } from "#testing/upload-archive.ts";
import { waitFor } from "#testing/wait-for.ts";
import type { AnyOperation } from "./execute.ts";

// Every object here joins two clusters: its snapshot is from the source, and its other side is in the target.

const operationsForViewers = [
  "comparisons.start",
  "comparisons.get",
  "comparisons.differences",
  "comparisons.restorable",
  "comparisons.outline",
  "comparisons.folderRows",
  "comparisons.matchItems",
  "comparisons.record",
  "comparisons.export",
  "restores.preflight",
  "recoveries.get",
  "recoveries.items",
] as const;
const operationsForRestorers = [
  "comparisons.value",
  "comparisons.reveal",
  "restores.startPreflight",
  "restores.checkToken",
  "restores.start",
  "restores.request",
  "recoveries.value",
  "recoveries.reveal",
  "recoveries.addFolders",
  "recoveries.plan",
  "recoveries.planDifferences",
  "recoveries.apply",
  "recoveries.request",
  "silences.create",
  "silences.end",
] as const;

let snapkeep: TestRuntime;
let source: ClusterWorld;
let target: ClusterWorld;
let inputs: ReturnType<typeof inputsFor>;
let releasePort: () => void;

beforeAll(async () => {
  const block = await reservePorts(1);
  releasePort = block.release;
  snapkeep = await startRuntime({ consulAddress: "" });
  ({ own: target, foreign: source } = await buildAccessWorld(snapkeep, `http://127.0.0.1:${block.ports[0]}`));
  const a = { snapshotId: await uploadNode(source, "password=of-the-source") };
  const b = { snapshotId: await uploadNode(target, "password=of-the-target") };
  const { id: comparisonId } = await snapkeep.execute("comparisons.start", { a, b });
  await waitFor("the comparison", async () =>
    (await snapkeep.execute("comparisons.get", { id: comparisonId })).state === "ready" ? true : null,
  );
  for (const table of ["Restore", "RestorePreflight", "Recovery"])
    await askRecords(snapkeep.dataFolder, `UPDATE "${table}" SET "snapshotId" = ?`, a.snapshotId);
  await askRecords(snapkeep.dataFolder, `UPDATE "Restore" SET "state" = 'waiting'`);
  const silence = { alerts: await findAlertInEachCluster(), minutes: 1, reason: "in two clusters" };
  const { id: silenceId } = await snapkeep.execute("silences.create", silence);
  inputs = {
    ...inputsFor({ ...target, ...a, comparisonId, silenceId }),
    "comparisons.start": { a, b },
    "silences.create": silence,
  };
});
afterAll(async () => {
  await snapkeep?.remove();
  releasePort?.();
});

function uploadNode({ clusterId, datacenter }: ClusterWorld, note: string): Promise<string> {
  const value = { Node: "n", Address: "10.0.0.9", Datacenter: datacenter, NodeMeta: { note } };
  return uploadArchive(snapkeep, writeArchive({ records: [{ type: 0, value }] }), { clusterId, datacenter });
}

const findAlertInEachCluster = (): Promise<string[]> =>
  waitFor("an alert in each cluster", async () => {
    await snapkeep.runtime.watch();
    const { alarms: alerts } = await snapkeep.execute("alerts.active", {});
    const ids = [source, target].map(
      (side) => alerts.find(({ clusterId }) => clusterId === side.clusterId)?.id,
    );
    return ids.every((id) => id !== undefined) ? ids : null;
  });

type Roles = readonly [inSource: string | null, inTarget: string | null];

function createUser([inSource, inTarget]: Roles) {
  const grant = (role: string | null, { clusterId }: Scope) =>
    role === null ? [] : [{ role, clusterId, datacenter: null }];
  // Another user than the requester, with limits of their own.
  const userId = `u-${inSource}-${inTarget}`;
  return { ...administrator, userId, grants: [...grant(inSource, source), ...grant(inTarget, target)] };
}

const runAs = (roles: Roles, name: OperationName): Promise<string> =>
  refusal(snapkeep.execute(name, inputs[name], createUser(roles)));

it("the tables below have every operation whose target is in two clusters", async () => {
  const context = { caller: administrator } as OperationRunContext;
  const names: string[] = [];
  for (const [name, operation] of Object.entries<AnyOperation>(snapkeep.runtime.operations)) {
    const loadTarget = async () =>
      operation.target(context, operation.input.parse(inputs[name as OperationName]));
    const { scopes = [] } = await loadTarget().catch(() => ({ scopes: [] }));
    if (new Set(scopes.map(({ clusterId }) => clusterId)).size > 1) names.push(name);
  }
  expect(names.toSorted()).toEqual([...operationsForViewers, ...operationsForRestorers].toSorted());
});

it.each(operationsForViewers)("%s needs a viewer of both", async (name) => {
  expect(await runAs(["viewer", null], name)).toMatch(/^not_found/);
  expect(await runAs([null, "viewer"], name)).toMatch(/^not_found/);
  expect(await runAs(["viewer", "viewer"], name)).not.toMatch(/^(?:not_found|forbidden|fault)/);
});

it.each(operationsForRestorers)("%s needs a restorer of both", async (name) => {
  expect(await runAs(["restorer", "viewer"], name)).toMatch(/^forbidden/);
  expect(await runAs(["viewer", "restorer"], name)).toMatch(/^forbidden/);
  expect(await runAs(["restorer", "restorer"], name)).not.toMatch(/^(?:forbidden|fault)/);
});

describe("once its snapshot is deleted, a plan", () => {
  const copyOfSource = () => ({ kind: "other", source: { ...pickScope(source), clusterName: "source" } });
  const viewerOfAll = { ...administrator, grants: [{ role: "viewer", ...everywhere }] };

  it.each<[string, () => object, isApplied: boolean, readers: string[]]>([
    ["keeps the snapshot's scope", () => ({ snapshotScope: pickScope(source) }), false, ["both", "all"]],
    ["also after it was applied", () => ({ snapshotScope: pickScope(source) }), true, ["both", "all"]],
    [
      "of a team stays its own",
      () => ({ snapshotScope: pickScope(target) }),
      false,
      ["target", "both", "all"],
    ],
    ["of an older version needs the role for all clusters", () => ({}), false, ["all"]],
    [
      "of an older version stays the team's own if it was applied",
      () => ({}),
      true,
      ["target", "both", "all"],
    ],
    ["unless it was a copy from another cluster", () => ({ origin: copyOfSource() }), true, ["both", "all"]],
  ])("%s", async (_, getFacts, isApplied, readers) => {
    const { id } = inputs["recoveries.get"];
    const { snapshotId } = inputs["recoveries.plan"];
    const changePlan = (...values: unknown[]) =>
      askRecords(
        snapkeep.dataFolder,
        `UPDATE "Recovery" SET "snapshotId" = ?, "countsJson" = ?, "appliedAt" = ${isApplied ? '"plannedAt"' : "NULL"} WHERE "id" = ?`,
        ...values,
        id,
      );
    await changePlan("s-deleted", JSON.stringify(getFacts()));
    onTestFinished(async () => void (await changePlan(snapshotId, "{}")));
    const callers = {
      target: createUser([null, "viewer"]),
      both: createUser(["viewer", "viewer"]),
      all: viewerOfAll,
    };
    const allowedNames: string[] = [];
    for (const [name, caller] of Object.entries(callers))
      if ((await refusal(snapkeep.execute("recoveries.get", { id }, caller))) === "ok")
        allowedNames.push(name);
    expect(allowedNames).toEqual(readers);
  });

  it("is still not applied by a restorer of only the target", async () => {
    const snapshotId = await uploadNode(source, "to be deleted");
    const { id } = await snapkeep.execute("recoveries.plan", { ...inputs["recoveries.plan"], snapshotId });
    await waitFor(
      "the plan",
      async () => (await snapkeep.execute("recoveries.get", { id })).state !== "planning" || null,
    );
    await snapkeep.execute("snapshots.delete", { id: snapshotId });
    const applyAs = (roles: Roles) =>
      refusal(snapkeep.execute("recoveries.apply", { ...inputs["recoveries.apply"], id }, createUser(roles)));
    expect(await applyAs([null, "restorer"])).toMatch(/^not_found/);
    expect(await applyAs(["restorer", "restorer"])).not.toMatch(/^(?:not_found|forbidden|fault)/);
  });
});

describe("besides the permission for its target,", () => {
  const rows: [Roles, boolean][] = [
    [["restorer", "restorer"], true],
    [["restorer", "viewer"], false],
    [["viewer", "restorer"], false],
  ];

  it.each(rows)("a compared record shows its secrets to %j: %s", async (roles, isShown) => {
    const name = "comparisons.record";
    const { fields } = await snapkeep.execute(name, inputs[name], createUser(roles));
    expect(fields.map(({ path }) => path)).toContain("NodeMeta.note");
    expect(JSON.stringify(fields).includes("password=of-the")).toBe(isShown);
  });

  it.each(rows)("a restore can be approved by %j: %s", async (roles, isAllowed) => {
    expect((await runAs(roles, "restores.approve")).startsWith("forbidden")).toBe(!isAllowed);
  });

  it.each(rows)("two live datacenters can be compared by %j: %s", async (roles, isAllowed) => {
    const [a, b] = [source, target].map(({ clusterId, datacenter }) => ({ clusterId, datacenter }));
    const sides = { a, b } as (typeof inputs)["comparisons.start"];
    const outcome = await refusal(snapkeep.execute("comparisons.start", sides, createUser(roles)));
    expect(outcome.startsWith("forbidden")).toBe(!isAllowed);
  });

  it("the rows of two comparisons are only matched for a viewer of both", async () => {
    const name = "comparisons.matchItems";
    const { a } = inputs["comparisons.start"];
    const { id: ownId } = await snapkeep.execute("comparisons.start", { a, b: a });
    await waitFor(
      "the comparison",
      async () => (await snapkeep.execute("comparisons.get", { id: ownId })).summary,
    );
    const match = (ids: { id?: string; earlierId?: string }) =>
      refusal(snapkeep.execute(name, { ...inputs[name], ...ids }, createUser(["viewer", null])));
    expect(await match({ id: ownId, earlierId: ownId })).not.toMatch(/^(?:not_found|forbidden|fault)/);
    expect(await match({ id: ownId })).toMatch(/^not_found/);
    expect(await match({ earlierId: ownId })).toMatch(/^not_found/);
  });

  it("a plan into the snapshot's own cluster needs a restorer of the comparison's other side", async () => {
    const input = { ...inputs["recoveries.planDifferences"], clusterId: source.clusterId };
    const planning = snapkeep.execute(
      "recoveries.planDifferences",
      input,
      createUser(["restorer", "viewer"]),
    );
    expect(await refusal(planning)).toMatch(/^forbidden/);
  });
});
