import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { z } from "zod";
import { defineOperation } from "#core/engine/db/index.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { concurrencyLimits } from "#core/kernel/operations/limits.ts";
import { type Caller, getRateLimitKey } from "#core/kernel/operations/operation.ts";
import { permissions } from "#core/kernel/operations/permission.ts";
import { evaluateAccess, permissionsOfRole, recommendedPolicy } from "#core/platform/access/contract.ts";
import { needsTwoFactor } from "#core/platform/access/policy/policy.ts";
import { createExecute } from "#core/runtime/execution/execute.ts";
import { inputsFor } from "#testing/data/operation-inputs.ts";
import { operationNames } from "#testing/data/operation-table.ts";
import { noteSecret } from "#testing/evidence.ts";
import { buildAccessWorld, type ClusterWorld } from "#testing/fixtures/access-world.ts";
import { reservePorts } from "#testing/free-ports.ts";
import { refusal } from "#testing/refusal.ts";
import {
  administrator,
  startRuntime,
  systemCaller,
  type TestRuntime,
  testRequest,
  type UserCaller,
  userWith,
} from "#testing/runtime.ts";

let snapkeep: TestRuntime;
let world: { own: ClusterWorld; foreign: ClusterWorld };
let release: () => void;
/** For `app/`, which is the folder of the world's inputs and of its revert. */
let token: Caller;
let member: UserCaller;

async function createToken(folder: string, datacenter = "dc1"): Promise<Caller> {
  const grants = [{ role: "folder" as const, clusterId: world.own.clusterId, datacenter, folder }];
  const { text } = await snapkeep.execute("tokens.create", { name: "ci", grants }, systemCaller);
  const headers = new Headers({ authorization: `Bearer ${noteSecret(text)}` });
  return (await snapkeep.runtime.identifyCaller(headers, "127.0.0.1")) ?? expect.unreachable();
}

beforeAll(async () => {
  const block = await reservePorts(1);
  release = block.release;
  snapkeep = await startRuntime({ consulAddress: "" });
  world = await buildAccessWorld(snapkeep, `http://127.0.0.1:${block.ports[0]}`);
  token = await createToken("app/");
  member = userWith("folder", { clusterId: world.own.clusterId, datacenter: "dc1", folder: "app/" });
});
afterAll(async () => {
  await snapkeep?.remove();
  release?.();
});

const folderOperations = [
  "folders.log",
  "folders.planRevert",
  "folders.getRevert",
  "folders.applyRevert",
  "folders.takeSnapshot",
  "folders.getSnapshot",
] as const;
const refused = /^forbidden: The folder role can only take snapshots, and read the log of/;

describe("a folder's token", () => {
  it("has permissions that only six operations use", () => {
    const names = Object.values(snapkeep.runtime.operations)
      .filter(({ permission }) => permission !== null && permissionsOfRole.folder.includes(permission))
      .map(({ name }) => name);
    expect(names).toEqual(folderOperations);
  });

  it.each(operationNames.filter((name) => !name.startsWith("folders.")))(
    "can't call %s, nor can a member",
    async (name) => {
      for (const caller of name.startsWith("account.") ? [token] : [token, member])
        expect(await refusal(snapkeep.execute(name, inputsFor(world.own)[name], caller))).toMatch(refused);
    },
  );

  it.each([null, ...permissions.filter((permission) => !permission.startsWith("folder."))])(
    "can't call a new operation with the permission %s",
    async (permission) => {
      const log = createLogger("silent");
      const execute = createExecute({
        db: { prisma: null } as never,
        audit: { write: async () => undefined } as never,
        log,
        logFailure: snapkeep.runtime.logFailure,
        limits: snapkeep.runtime.limits,
      });
      const operation = defineOperation({
        output: z.string(),
        permission,
        audit: "none",
        auditAction: "new.read",
        target: () => ({ kind: "cluster", id: null, label: "anything" }),
        run: async () => "a secret",
      });
      const call = (caller: Caller) =>
        refusal(execute({ ...operation, name: "new.read" }, caller, {}, testRequest()));
      expect(await call(administrator)).toBe("ok");
      for (const caller of [token, member]) expect(await call(caller)).toMatch(refused);
    },
  );

  it.each(folderOperations)("can't tell another cluster from an unknown one with %s", async (name) => {
    const unknown = {
      ...world.foreign,
      clusterId: "c-nothing",
      snapshotId: "s-nothing",
      revertId: "v-nothing",
    };
    for (const caller of [token, member]) {
      const answer = await refusal(snapkeep.execute(name, inputsFor(world.foreign)[name], caller));
      expect(answer).toMatch(/^not_found/);
      expect(answer).toBe(await refusal(snapkeep.execute(name, inputsFor(unknown)[name], caller)));
    }
  });

  it.each(folderOperations)("of another datacenter gets nothing from %s", async (name) => {
    const other = await createToken("app/", "dc2");
    expect(await refusal(snapkeep.execute(name, inputsFor(world.own)[name], other))).toMatch(
      /^forbidden|^not_found/,
    );
  });

  it.each([
    ["app/", /^ok$/],
    ["app/web/", /^ok$/],
    ["app-admin/", refused],
    ["other/app/", refused],
    ["app", /Did you mean app\/\?/],
    ["/app/", /Did you mean app\/\?/],
    ["app//web/", /Did you mean app\/web\/\?/],
    ["app/../other/", /Did you mean other\/\?/],
    ["app/./", /Did you mean app\/\?/],
    ["/", /below the root/],
    ["", /below the root/],
  ])("for app/ reads and reverts %j: %s", async (folder, answer) => {
    for (const caller of [token, member]) {
      expect(await refusal(snapkeep.execute("folders.log", { folder }, caller))).toMatch(answer);
      const input = { folders: ["app/", folder], to: world.own.snapshotId };
      expect(await refusal(snapkeep.execute("folders.planRevert", input, caller))).toMatch(answer);
    }
  });

  it("only sees the reverts inside its folder", async () => {
    const { revertId: id, partialRestoreId } = world.own;
    const missing = "not_found: This partial restore doesn't exist.";
    expect((await snapkeep.execute("folders.getRevert", { id }, token)).folder).toBe("app/");
    expect(await refusal(snapkeep.execute("folders.getRevert", { id: partialRestoreId }, token))).toBe(
      missing,
    );
    for (const folder of ["app/web/", "app-admin/"]) {
      const other = await createToken(folder);
      expect(await refusal(snapkeep.execute("folders.getRevert", { id }, other))).toBe(missing);
      expect(await refusal(snapkeep.execute("folders.applyRevert", { id, reason: "a test" }, other))).toBe(
        missing,
      );
    }
  });

  it("learns only the state and the time of a snapshot", async () => {
    const snapshot = await snapkeep.execute("folders.getSnapshot", { id: world.own.snapshotId }, token);
    expect(Object.keys(snapshot)).toEqual([
      "id",
      "state",
      "clusterName",
      "datacenter",
      "takenAt",
      "failureText",
    ]);
  });

  it("has its own limit, which is neither its creator's nor that of restores", async () => {
    const busy = { ...(await createToken("app/")), makerId: administrator.userId } as Caller;
    const releases = Array.from({ length: concurrencyLimits.folderRole.each }, () =>
      snapkeep.runtime.limits.acquireSlot("folderRole", getRateLimitKey(busy)),
    );
    const plan = (caller: Caller) =>
      refusal(snapkeep.execute("folders.planRevert", inputsFor(world.own)["folders.planRevert"], caller));
    const answers = [
      await plan(busy),
      await plan(administrator),
      await plan({ ...busy, tokenId: "k-other" } as Caller),
    ];
    for (const releaseSlot of releases) releaseSlot();
    expect(answers).toEqual([expect.stringContaining("5 requests with the folder role"), "ok", "ok"]);
  });

  it("stops working if its creator is no longer a restorer", async () => {
    const demoted = { ...token, within: userWith("operator").grants };
    const input = inputsFor(world.own)["folders.planRevert"];
    expect(await refusal(snapkeep.execute("folders.planRevert", input, demoted))).toContain(
      "creator no longer",
    );
  });
});

describe("the folder role", () => {
  const toGrant = (fields: object) => ({
    role: "folder" as const,
    clusterId: world.own.clusterId,
    datacenter: "dc1",
    folder: "app/",
    ...fields,
  });

  it.each<[string, object[], string, RegExp]>([
    ["can be given to a token", [{}], "restorer", /^ok$/],
    ["needs a folder", [{ folder: undefined }], "restorer", /needs a cluster, a datacenter and a folder/],
    ["needs a datacenter", [{ datacenter: null }], "restorer", /needs a cluster, a datacenter and a folder/],
    ["needs the final slash", [{ folder: "app" }], "restorer", /Did you mean app\/\?/],
    [
      "is a token's only role",
      [{}, { role: "viewer", folder: undefined }],
      "restorer",
      /can't have other roles/,
    ],
    ["can have two folders", [{}, { folder: "flags/" }], "restorer", /^ok$/],
    ["has its folders in one datacenter", [{}, { datacenter: "dc2" }], "restorer", /in one datacenter/],
    ["is the only one with a folder", [{ role: "restorer" }], "restorer", /Only the folder role/],
    ["needs a creator who can revert", [{}], "operator", /more permissions than its creator/],
  ])("%s", async (_, grants, role, answer) => {
    const input = { name: "ci", grants: grants.map(toGrant) };
    const created = snapkeep
      .execute("tokens.create", input, userWith(role))
      .then(({ text }) => noteSecret(text));
    expect(await refusal(created)).toMatch(answer);
  });

  it("is stored with its folder for a user, who can have it anywhere and beside other roles", async () => {
    const viewer = { role: "viewer" as const, clusterId: null, datacenter: null };
    const grants = [toGrant({}), toGrant({ datacenter: "dc2", folder: "flags/" }), viewer];
    noteSecret((await snapkeep.execute("people.create", { name: "maria", grants })).password);
    const { people } = await snapkeep.execute("people.list", {});
    expect(people.find(({ name }) => name === "maria")?.grants).toEqual(grants);
  });

  it.each<[string, object, boolean]>([
    ["with its folder", {}, true],
    ["without a folder", { folder: undefined }, false],
    ["without a datacenter", { datacenter: null }, false],
  ])("%s reads values: %j", (_, fields, isAllowed) => {
    const grants = [toGrant(fields), { role: "viewer", clusterId: null, datacenter: null }];
    expect(evaluateAccess({ grants }, "folder.restore", [toGrant({})]).allowed).toBe(isAllowed);
  });

  it("leaves a viewer every operation of a viewer, and adds values only in its folder", async () => {
    const viewer = userWith("viewer");
    const both = { ...viewer, grants: [...viewer.grants, ...member.grants] };
    const dc = { clusterId: world.own.clusterId, datacenter: "dc1" };
    for (const permission of permissions)
      expect(evaluateAccess(both, permission, [dc]).allowed, permission).toBe(
        evaluateAccess(viewer, permission, [dc]).allowed,
      );
    const readLog = (folder: string, values: boolean) =>
      refusal(snapkeep.execute("folders.log", { ...dc, folder, values }, both));
    expect([
      await readLog("app/", true),
      await readLog("other/", false),
      await readLog("other/", true),
    ]).toEqual(["ok", "ok", expect.stringMatching(/^forbidden/)]);
  });

  it("counts as a role with access to secrets in the sign-in policy", () => {
    expect(needsTwoFactor({ ...recommendedPolicy }, member.grants)).toBe(true);
  });
});
