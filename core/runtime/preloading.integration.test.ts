import { afterAll, beforeAll, expect, it } from "vitest";
import { operationNames, operationTable } from "#testing/data/operation-table.ts";
import {
  administrator,
  type OperationName,
  startRuntime,
  type TestRuntime,
  testRequest,
  userWith,
} from "#testing/runtime.ts";

let snapkeep: TestRuntime;
beforeAll(async () => {
  snapkeep = await startRuntime({ consulAddress: "" });
});
afterAll(() => snapkeep?.remove());

/** These write nothing, but contact every server of a datacenter or start a program. */
const startWork: readonly OperationName[] = [
  "clusters.servers",
  "clusters.agent",
  "datacenters.check",
  "drills.ability",
];
const isQuiet = (name: OperationName): boolean =>
  operationTable[name][0] === "none" && !startWork.includes(name);

const entries = async (): Promise<number | undefined> =>
  (await snapkeep.execute("audit.list", { limit: 1 })).rows[0]?.entry;

/** Renders a page, possibly for a prefetch. */
const ask = (name: OperationName, caller = administrator) =>
  snapkeep.runtime
    .execute(name, caller, {}, { ...testRequest("route"), isAhead: true })
    .then(() => "answered")
    .catch((error: Error) => error.message);

it.each(operationNames)("%s: answered for a page only if asking leaves nothing behind", async (name) => {
  const before = await entries();
  const refused = "This can't be loaded together with a page.";
  if (isQuiet(name)) expect(await ask(name)).not.toBe(refused);
  else expect(await ask(name)).toBe(refused);
  // The user hasn't opened the page yet, so a denial isn't recorded. The browser repeats the request, which is.
  await ask(name, userWith("nobody"));
  expect(await entries()).toBe(before);
});
