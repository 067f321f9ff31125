import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { AppError, isAppError } from "#core/kernel/errors.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { createConcurrencyLimiter } from "#core/kernel/operations/limits.ts";
import type {
  AuditedAction,
  Caller,
  RequestContext,
  TicketOwner,
} from "#core/kernel/operations/operation.ts";
import type { Grant } from "#core/kernel/operations/permission.ts";
import { evaluateAccess, rolesWithoutFolder } from "#core/platform/access/contract.ts";
import { inputsFor } from "#testing/data/operation-inputs.ts";
import { mayRole, operationNames, operationTable } from "#testing/data/operation-table.ts";
import { noteSecret } from "#testing/evidence.ts";
import { buildAccessWorld, type ClusterWorld } from "#testing/fixtures/access-world.ts";
import { reservePorts } from "#testing/free-ports.ts";
import {
  type OperationName,
  startRuntime,
  type TestRuntime,
  testRequest,
  userWith,
} from "#testing/runtime.ts";
import { type AnyOperation, createExecute } from "./execute.ts";
import { createFailureLog } from "./failure-log.ts";

// Every operation with every role, in the role's cluster and in another one, for every kind of caller. Uses the real
// `execute` and targets and replaces only `run`, so that nothing is deleted or restored thousands of times. For the
// HTTP responses, see server/permissions.integration.test.ts.

let snapkeep: TestRuntime;
let world: { own: ClusterWorld; foreign: ClusterWorld };
let userId: string;
let release: () => void;

beforeAll(async () => {
  const block = await reservePorts(1);
  release = block.release;
  snapkeep = await startRuntime({ consulAddress: "" });
  world = await buildAccessWorld(snapkeep, `http://127.0.0.1:${block.ports[0]}`);
  const user = await snapkeep.execute("people.create", { name: "somebody", grants: [{ role: "viewer" }] });
  noteSecret(user.password);
  userId = user.id;
});
afterAll(async () => {
  await snapkeep?.remove();
  release?.();
});

const reached = () => new AppError("cancelled", "It would run now.");

const log = createLogger("silent");
/** The subjects of the audit entries. */
const written: AuditedAction[] = [];
const execute = createExecute({
  db: { prisma: null } as never,
  audit: { write: async (subject: AuditedAction) => written.push(subject) } as never,
  log,
  logFailure: createFailureLog(log),
  limits: createConcurrencyLimiter(),
});

/** The result of a call: "runs", or the error code. */
async function verdict(
  name: OperationName,
  caller: Caller,
  input: unknown,
  door: RequestContext["door"] = "route",
) {
  const real: AnyOperation = snapkeep.runtime.operations[name];
  const operation: AnyOperation = { ...real, run: () => Promise.reject(reached()) };
  try {
    await execute(stripTransaction(operation), caller, input, testRequest(door));
    return "ran";
  } catch (error) {
    if (!isAppError(error)) return `fault: ${String(error)}`;
    return error.code === "cancelled" ? "runs" : `${error.code}: ${error.userMessage}`;
  }
}

/** Nothing is written here, so no transaction is needed. */
const stripTransaction = (operation: AnyOperation): AnyOperation => ({
  ...operation,
  audit: operation.audit === "none" ? "none" : "act",
});

const inOwn = (role: string): Grant => ({ role, clusterId: world.own.clusterId, datacenter: null });

function wanted(name: OperationName, role: string, side: "own" | "foreign"): "runs" | "refused" {
  const scope = operationTable[name][3];
  if (scope === "own" || (mayRole(role, name) && scope === "somewhere")) return "runs";
  return mayRole(role, name) && scope === "target" && side === "own" ? "runs" : "refused";
}

const grantEverywhere = (role: string): Grant => ({ role, clusterId: null, datacenter: null });
const token = (grants: Grant[], within?: Grant[]): TicketOwner => ({
  kind: "token",
  tokenId: "k-test",
  name: "api:test",
  role: grants[0]?.role ?? "none",
  makerId: within === undefined ? null : "u-ada",
  grants,
  ...(within === undefined ? {} : { within }),
});
/** All kinds of callers with a role for one cluster. */
const holders: [string, (role: string) => TicketOwner][] = [
  ["a person", (role) => ({ ...userWith(role), grants: [inOwn(role)] })],
  ["a token of the command line", (role) => token([inOwn(role)])],
  ["a token whose maker holds more", (role) => token([inOwn(role)], [grantEverywhere("administrator")])],
  [
    "a token that holds more than its maker",
    (role) => token([grantEverywhere("administrator")], [inOwn(role)]),
  ],
];
/** Missing tokens and entries are reported only after the permission check. */
const runs = /^runs$|^not_found: This (token|entry|channel|request|destination|copy) doesn't exist/;

describe.each(holders)("a role for one cluster, held by %s", (_who, holderOf) => {
  it.each(operationNames)("%s: in that cluster alone", async (name) => {
    for (const side of ["own", "foreign"] as const) {
      const input = inputsFor(world[side], userId)[name];
      for (const role of rolesWithoutFolder) {
        const result = await verdict(name, holderOf(role), input);
        const about = `${role}, ${side}`;
        if (wanted(name, role, side) === "runs") expect(result, about).toMatch(runs);
        else expect(result, about).toMatch(/^forbidden|^not_found/);
      }
    }
  });
});

describe("the command line, available to any user with access to the host", () => {
  it.each(operationNames)("%s: refused nowhere", async (name) => {
    const caller: Caller = { kind: "system", name: "command line" };
    expect(await verdict(name, caller, inputsFor(world.foreign, userId)[name], "cli")).toMatch(runs);
  });
});

describe("a role for one cluster", () => {
  it.each(
    operationNames.filter((name) => name.startsWith("people.") && operationTable[name][3] === "everywhere"),
  )("%s: existing and unknown users get the same response", async (name) => {
    const caller: TicketOwner = { ...userWith("administrator"), grants: [inOwn("administrator")] };
    const result = await verdict(name, caller, inputsFor(world.own, userId)[name]);
    expect(result).toBe(await verdict(name, caller, inputsFor(world.own)[name]));
    expect(result).toMatch(/^forbidden|^not_found/);
  });

  it.each(operationNames.filter((name) => operationTable[name][3] === "target"))(
    "%s: an object in another cluster gets the same response as a missing one",
    async (name) => {
      // A user with the permission in one scope, for an object in another scope and for a missing one.
      const role =
        rolesWithoutFolder.find((candidateRole) => mayRole(candidateRole, name)) ?? "administrator";
      const user: TicketOwner = { ...userWith(role), grants: [inOwn(role)] };
      const nothing: ClusterWorld = {
        clusterId: "c-nothing",
        datacenter: "dc1",
        snapshotId: "s-nothing",
        comparisonId: "d-nothing",
        restoreId: "r-nothing",
        preflightId: "p-nothing",
        partialRestoreId: "v-nothing",
        revertId: "v-nothing",
        drillId: "l-nothing",
        drillScheduleId: "ls-nothing",
        scheduleId: "h-nothing",
        retentionId: "g-nothing",
        removalId: "m-nothing",
        silenceId: "q-nothing",
      };
      const foreign = await verdict(name, user, inputsFor(world.foreign)[name], "route");
      expect(foreign).toBe(await verdict(name, user, inputsFor(nothing)[name], "route"));
      expect(foreign).toMatch(/^not_found/);
    },
  );
});

it.each(operationNames.filter((name) => operationTable[name][3] === "target"))(
  "%s: its audit entries name the cluster, also if it is denied",
  async (name) => {
    written.length = 0;
    const input = inputsFor(world.own, userId)[name];
    await verdict(name, { ...userWith("viewer"), grants: [] }, input);
    // The world has no request for approval and no copy, so these belong to no cluster.
    const exists = (await verdict(name, userWith("administrator"), input)) === "runs";
    const clusterIds = new Set(written.map(({ target }) => target.scopes?.[0]?.clusterId));
    expect([...clusterIds]).toEqual([exists ? world.own.clusterId : undefined]);
  },
);

describe("a role for all clusters", () => {
  it.each(operationNames)("%s: everywhere", async (name) => {
    for (const role of rolesWithoutFolder) {
      for (const side of ["own", "foreign"] as const) {
        const result = await verdict(name, userWith(role), inputsFor(world[side], userId)[name]);
        if (mayRole(role, name)) expect(result, role).toMatch(runs);
        else expect(result, role).toMatch(/^forbidden/);
      }
    }
  });
});

it("restoring from one cluster into another needs the role in both", async () => {
  const input = { ...inputsFor(world.own)["restores.start"], snapshotId: world.foreign.snapshotId };
  const user: TicketOwner = { ...userWith("restorer"), grants: [inOwn("restorer")] };
  expect(await verdict("restores.start", user, input, "action")).toMatch(/^not_found/);
  const both = {
    ...user,
    grants: [inOwn("restorer"), { ...inOwn("restorer"), clusterId: world.foreign.clusterId }],
  };
  expect(await verdict("restores.start", both, input, "action")).toBe("runs");
});

it("a restore from or into a cluster without the role gets the same response as for an unknown one", async () => {
  const user: TicketOwner = { ...userWith("restorer"), grants: [inOwn("restorer")] };
  const own = inputsFor(world.own);
  for (const name of [
    "restores.start",
    "restores.request",
    "restores.startPreflight",
    "recoveries.plan",
  ] as const) {
    const from = (snapshotId: string) => verdict(name, user, { ...own[name], snapshotId }, "route");
    expect(await from(world.foreign.snapshotId)).toBe(await from("s-nothing"));
    const into = (clusterId: string) => verdict(name, user, { ...own[name], clusterId }, "route");
    expect(await into(world.foreign.clusterId)).toBe(await into("c-nothing"));
  }
});

it("a token has the permissions that both it and its creator have", () => {
  const everywhere = (role: string) => [{ role, clusterId: null, datacenter: null }];
  const token = { grants: everywhere("restorer"), within: everywhere("operator") };
  expect(evaluateAccess(token, "snapshot.take").allowed).toBe(true);
  expect(evaluateAccess(token, "restore.run")).toEqual({
    allowed: false,
    reason: "The token's creator no longer has the restorer or administrator role",
  });
});
