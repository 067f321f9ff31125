import path from "node:path";
import { beforeEach, expect, it } from "vitest";
import { toAppError } from "#core/kernel/errors.ts";
import { createConcurrencyLimiter } from "#core/kernel/operations/limits.ts";
import type { Scope } from "#core/kernel/operations/scope.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import { createExecute } from "#core/runtime/execution/execute.ts";
import {
  type ApprovalFixture,
  at,
  dc1,
  partialRestoreRow,
  prepareApprovalFixture,
  request,
  user,
} from "#testing/fixtures/approval-fixture.ts";
import { refusal } from "#testing/refusal.ts";
import { createPartialRestoreOperations } from "../operations.ts";
import { createPartialRestoreFiles } from "../plan-files/files.ts";

const [source, writer] = [
  { ...dc1, datacenter: "dc2" },
  { ...dc1, datacenter: "dc3" },
];
const idOf = (key: string) => Buffer.from(key).toString("base64url");
const [plain, secret] = [`kv:${idOf("app/name")}`, `kv:${idOf("app/password")}`];

let fixture: ApprovalFixture;
let restorerIn: Scope[];
let planCount = 0;
let id: string;
prepareApprovalFixture((opened) => {
  fixture = opened;
});

/** An applied plan from dc2 into dc1. */
beforeEach(async () => {
  planCount += 1;
  id = `v-${planCount}`;
  restorerIn = [dc1, source];
  await fixture.addSnapshot("s-1", source);
  await fixture.prisma.recovery.create({
    data: partialRestoreRow(id, { state: "applied", appliedAt: at(0) }),
  });
  const files = createPartialRestoreFiles(path.join(fixture.folder, "recoveries"), fixture.services.box);
  const values = await files.openAppender(id, "plan");
  const key = { at: values.add(Buffer.from("hunter2")), flags: "0" };
  const record = { at: values.addRecord({ body: { Token: "hunter2" }, ref: "" }), flags: "0" };
  await values.close();
  const common = { action: "update", parts: [], closed: null, index: 1, liveBytes: 7, snapshotBytes: 7 };
  const items = [
    ...["app/name", "app/password"].map((label) => ({
      kind: "kv",
      id: idOf(label),
      label,
      want: key,
      before: key,
    })),
    ...["acl-token", "config-entry"].map((kind) => ({
      kind,
      id: "a",
      label: "a",
      want: record,
      before: null,
    })),
  ];
  const itemsFile = await files.openAppender(id, "items");
  for (const [n, item] of items.entries())
    itemsFile.add(Buffer.from(`${JSON.stringify({ n, ...common, ...item })}\n`));
  await itemsFile.sync();
  await itemsFile.close();
});

function run(name: "get" | "value" | "reveal", item = plain) {
  const { services } = fixture;
  const unused = () => expect.unreachable();
  const operations = createPartialRestoreOperations({
    ...services,
    approvals: {
      requestApprovalIfRequired: unused,
      loadRequests: async () => () => null,
      readShownInput: () => ({}),
    },
    findLoss: unused,
  });
  const execute = createExecute({
    ...services,
    limits: createConcurrencyLimiter(),
    logFailure: toAppError,
  });
  const viewer = user("ada", "viewer");
  const grants = [...viewer.grants, ...restorerIn.map((scope) => ({ role: "restorer", ...scope }))];
  return execute(
    { name, ...operations[`recoveries.${name}`] },
    { ...viewer, grants },
    { id, item, reason: "a test" },
    request,
  );
}
const changePlan = (data: Parameters<typeof partialRestoreRow>[1] = {}) =>
  fixture.prisma.recovery.update({ where: { id }, data });
const mislabel = () =>
  changePlan({
    countsJson: JSON.stringify({ origin: { kind: "other", source: { ...writer, clusterName: "prod" } } }),
  });
async function audited(): Promise<string[]> {
  const { rows } = await fixture.services.audit.list({ targetId: id, outcome: "ok", limit: 10 });
  return rows.map(({ action, datacenter }) => `${action} ${datacenter}`).sort();
}

it.each([
  ["value", plain, "snapshot.values"],
  ["reveal", secret, "secret.reveal"],
] as const)(
  "%s answers a restorer of source and target, and is audited in both",
  async (name, item, action) => {
    expect(await run("get")).toMatchObject({ withoutValuesText: null });
    expect(await run(name, item)).toMatchObject({ after: { value: { base64: btoa("hunter2") } } });
    expect(await audited()).toEqual([`${action} dc1`, `${action} dc2`]);
  },
);

it.each<[string, string, () => unknown]>([
  ["the user only views the source", "forbidden", () => restorerIn.pop()],
  ["the user only views the target", "forbidden", () => restorerIn.shift()],
  ["the user only views the datacenter that wrote the file", "forbidden", mislabel],
  [
    "the user only views the source, and restores in the datacenter that wrote the file",
    "forbidden",
    () => {
      restorerIn = [dc1, writer];
      return mislabel();
    },
  ],
  ["the snapshot was deleted", "not_found", () => fixture.prisma.snapshot.deleteMany()],
  ["they have expired, but are still on the disk", "not_found", () => fixture.setTime(30 * dayMs)],
  ["the plan isn't ready", "not_found", () => changePlan({ state: "planning" })],
])("there are no values if %s", async (_, code, change) => {
  await change();
  expect(await run("get")).toMatchObject({ withoutValuesText: expect.any(String) });
  for (const name of ["value", "reveal"] as const) expect(await refusal(run(name))).toContain(code);
});

it.each([
  ["value", "acl-token:a", "conflict"],
  ["reveal", "config-entry:a", "conflict"],
  ["value", plain.slice(0, -1), "not_found"],
  ["value", "acl-policy:a", "not_found"],
] as const)("%s refuses the item %s", async (name, item, code) => {
  expect(await refusal(run(name, item))).toContain(code);
});

it("a secret is redacted on both sides, also if the plan's version didn't know its name", async () => {
  const closed = { value: { state: "closed" } };
  expect(await run("value", secret)).toMatchObject({ before: closed, after: closed });
});

it("a record is redacted, and audited in the datacenter that wrote its file", async () => {
  await mislabel();
  restorerIn.push(writer);
  expect(await run("value", "config-entry:a")).toMatchObject({ fields: [{ after: { redacted: true } }] });
  expect(await audited()).toEqual(["snapshot.values dc1", "snapshot.values dc3"]);
});

it("a key isn't called unchanged if the cluster may be another one now", async () => {
  await changePlan({ state: "planned", appliedAt: null, clusterUpdatedAt: at(-1) });
  expect(await run("value")).toMatchObject({
    live: { state: "unknown", text: expect.stringContaining("cluster settings have changed") },
  });
});
