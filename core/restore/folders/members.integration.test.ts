import { afterAll, beforeAll, expect, it } from "vitest";
import { openPipelineFixture, type PipelineFixture } from "#testing/fixtures/pipeline-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { administrator, type UserCaller } from "#testing/runtime.ts";

const folders = ["config/orders/", "flags/orders/"] as const;
const [config, flags] = folders;
/** Everything of the sibling team and of the restorer has this mark. */
const mark = /MARKED|orders-admin/;

let pipeline: PipelineFixture;
let maria: UserCaller;
let restorer: UserCaller;
let scheduledId: string;

function createMember(name: string, ownFolders: readonly string[]): UserCaller {
  const grants = ownFolders.map((folder) => ({ role: "folder", ...pipeline.dc, folder }));
  return { ...administrator, userId: `u-${name}`, name, role: "folder", grants };
}

async function planBoth(to: string) {
  const { id } = await pipeline.snapkeep.execute(
    "folders.planRevert",
    { folders: [flags, config, `${config}db/`], to },
    maria,
  );
  return pipeline.waitForRevert(id, maria);
}

beforeAll(async () => {
  pipeline = await openPipelineFixture();
  maria = createMember("maria", folders);
  restorer = { ...administrator, userId: "u-restorer", name: "MARKED-restorer" };
  await pipeline.snapkeep.storeUsers(maria, restorer);
  const filler = Object.fromEntries(Array.from({ length: 50 }, (_, at) => [`other/${at}`, "x"]));
  await pipeline.write({
    ...filler,
    [`${config}pool`]: "40",
    [`${flags}cart`]: "on",
    "config/orders-admin/MARKED": "MARKED",
  });
  scheduledId = (await pipeline.snapkeep.take({ note: "MARKED note" })).id;
});
afterAll(() => pipeline?.close());

it("a member reverts two folders in one plan to her pipeline's snapshot, without approval", async () => {
  const to = await pipeline.take(await pipeline.createFolderToken(config, flags), "before 43");
  await pipeline.write({
    [`${config}pool`]: "4",
    [`${flags}new`]: "on",
    "config/orders-admin/MARKED": "MARKED 2",
  });
  await pipeline.take(createMember("MARKED-member", ["config/orders-admin/"]), "MARKED note");
  const plan = await planBoth(to);
  expect(plan).toMatchObject({ folders, approvalText: null, counts: { update: 1, delete: 1 } });
  const revert = await pipeline.apply(plan.id, maria);
  expect(revert).toMatchObject({ state: "applied", outcomeText: "The folders match the snapshot." });
  expect(await pipeline.readValues("flags/")).toEqual({ [`${flags}cart`]: "on" });
  expect(await pipeline.readValues("config/")).toEqual({
    [`${config}pool`]: "40",
    "config/orders-admin/MARKED": "MARKED 2",
  });
  expect(await pipeline.snapkeep.auditRows()).toContainEqual(
    expect.objectContaining({ action: "recovery.apply", outcome: "ok", actorName: "maria" }),
  );
  expect(JSON.stringify([plan, revert])).not.toMatch(mark);
  const withOneFolder = createMember("otto", [config]);
  expect(
    await refusal(pipeline.snapkeep.execute("folders.getRevert", { id: plan.id }, withOneFolder)),
  ).toMatch(/^not_found/);
});

it("a revert of two folders to another snapshot waits for one approval", async () => {
  await pipeline.write({ [`${config}added`]: "1", [`${flags}added`]: "1" });
  const { id } = await pipeline.apply((await planBoth(scheduledId)).id, maria);
  await pipeline.snapkeep.runtime.watch();
  const { alarms } = await pipeline.snapkeep.execute("alerts.list", {});
  expect(alarms.filter(({ condition }) => condition === "approval" || condition === "revert")).toMatchObject([
    { severity: "warning", title: "A revert is waiting for approval." },
  ]);
  expect(await pipeline.waitForRevert(id, maria)).toMatchObject({
    state: "planned",
    requestState: "waiting",
  });
  const listWaiting = async (caller: UserCaller) =>
    (await pipeline.readLog({ folder: flags }, caller)).waitingRevertIds;
  expect([await listWaiting(maria), await listWaiting(createMember("otto", [flags]))]).toEqual([[id], []]);
  const { waiting: requests } = await pipeline.snapkeep.execute("approvals.list", {}, restorer);
  expect(requests).toHaveLength(1);
  const input = { id: requests[0]?.id ?? "" };
  expect(await refusal(pipeline.snapkeep.execute("approvals.agree", input, maria))).toMatch(/^forbidden/);
  await pipeline.snapkeep.execute("approvals.agree", input, restorer);
  expect(await pipeline.waitForRevert(id, maria)).toMatchObject({ state: "applied", counts: { delete: 2 } });
});

it("a new token and a member read the team's notes and reverts, and nothing of a sibling or a restorer", async () => {
  await pipeline.write({ [`${config}pool`]: "5" });
  const { id } = await pipeline.plan(config, scheduledId, restorer);
  await pipeline.snapkeep.execute("folders.applyRevert", { id, reason: "MARKED reason" }, restorer);
  await pipeline.waitForRevert(id);
  for (const caller of [maria, await pipeline.createFolderToken(config)]) {
    const log = await pipeline.readLog({ folder: config, values: true }, caller);
    expect(log.rows.filter((row) => row.type === "restore").map(({ byName }) => byName)).toEqual([
      null,
      "maria",
      "maria",
    ]);
    expect(JSON.stringify(log)).toContain("before 43");
    expect(JSON.stringify([log, await pipeline.waitForRevert(id, caller)])).not.toMatch(mark);
  }
  const alsoViewer = { ...maria, grants: [...maria.grants, { role: "viewer", ...pipeline.dc }] };
  expect(JSON.stringify(await pipeline.readLog({ folder: config }, alsoViewer))).toContain("MARKED reason");
});

it("a snapshot for one folder spares no approval for the other one, or for a subfolder's team", async () => {
  await pipeline.write({ [`${config}db/url`]: "1" });
  const to = await pipeline.take(await pipeline.createFolderToken(config));
  await pipeline.write({ [`${config}db/added`]: "1" });
  expect((await pipeline.plan(config, to, maria)).approvalText).toBeNull();
  expect((await planBoth(to)).approvalText).toContain("deletes keys");
  const subfolder = `${config}db/`;
  const plan = await pipeline.plan(subfolder, to, createMember("otto", [subfolder]));
  expect(plan.approvalText).toContain("deletes keys");
});

it("a misspelled second folder isn't emptied", async () => {
  const input = { ...pipeline.dc, folders: [config, "new/"], to: scheduledId };
  await pipeline.write({ "new/key": "1" });
  const { id } = await pipeline.snapkeep.execute("folders.planRevert", input);
  const { causeText, rows } = await pipeline.waitForRevert(id);
  expect(causeText).toContain("has no keys in new/");
  expect(rows.map(({ text }) => text)).toEqual([`${config}db/added`, `${config}db/url`]);
});

it("a plan's values are masked and audited, and only its requester reads why it was declined", async () => {
  const { execute, auditRows } = pipeline.snapkeep;
  await pipeline.write({ [`${flags}url`]: "postgres://app:hunter2secret@db/app" });
  const { id } = await pipeline.plan(flags, scheduledId, maria);
  const { rows } = await execute("folders.getRevert", { id, values: true, masked: true }, maria);
  expect(rows).toMatchObject([{ values: { before: { value: { state: "masked" } }, after: null } }]);
  expect((await auditRows()).at(-1)).toMatchObject({
    action: "folder.values",
    actorName: "maria",
    targetId: id,
  });

  await pipeline.apply(id, maria);
  const { waiting } = await execute("approvals.list", {}, restorer);
  await execute("approvals.decline", { id: waiting[0]?.id ?? "", reason: "it is in use" }, restorer);
  expect((await pipeline.waitForRevert(id, maria)).decline).toEqual({
    byName: restorer.name,
    reason: "it is in use",
  });
  for (const caller of [createMember("otto", [flags]), await pipeline.createFolderToken(flags)])
    expect(await pipeline.waitForRevert(id, caller)).toMatchObject({
      requestState: "declined",
      decline: null,
    });
});
