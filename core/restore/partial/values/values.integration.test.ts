import * as fc from "fast-check";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { callConsul, writeKey } from "#testing/consul-http.ts";
import {
  deleteTree,
  openPartialRestoreFixture,
  type PartialRestoreFixture,
  partialRestoreWords,
  readTree,
  writeKeys,
} from "#testing/fixtures/partial-restore-fixture.ts";
import { clusterId } from "#testing/runtime.ts";
import type { PlannedValues } from "../contract.ts";

let fixture: PartialRestoreFixture;
let policyId: string;
const proxyDefaults = (Config: object) => ({ Kind: "proxy-defaults", Name: "global", Config });
const resolver = (DefaultSubset: string) => ({
  Kind: "service-resolver",
  Name: "web",
  ConnectTimeout: "5s",
  DefaultSubset,
  Subsets: { v1: {}, v2: {} },
});
const policy = (access: string) => ({ Name: "shop", Rules: `key "a" { policy = "${access}" }` });

beforeAll(async () => {
  fixture = await openPartialRestoreFixture(async (target) => {
    await writeKey(target, "app/timeout", "2500");
    await callConsul(
      target,
      "PUT",
      "/v1/config",
      proxyDefaults({ password: "old-hunter2", sink: "https://ada:hunter2@logs.invalid", level: "info" }),
    );
    await callConsul(target, "PUT", "/v1/config", resolver("v1"));
    policyId = (await callConsul<{ ID: string }>(target, "PUT", "/v1/acl/policy", policy("read"))).ID;
  });
});
afterAll(() => fixture?.close());
beforeEach(() => fixture.proxy.clear());

const valuesOf = (id: string, item: string) => fixture.snapkeep().execute("recoveries.value", { id, item });
const itemOf = (key: string) => `kv:${Buffer.from(key).toString("base64url")}`;

describe("what a plan shows", () => {
  const names = ["p/a", "p/a/b", "p/ü ber", "p/password", 'p/"quoted"', "p/z"];
  const value = fc.oneof(
    fc.constantFrom("", "a\n", "a\r\n", "a ", "\ufeffa", '{"a": 1}'),
    fc
      .tuple(fc.constantFrom("password: ", "a=1\r\ntoken=", "redis://a:b@"), fc.string({ minLength: 1 }))
      .map((parts) => parts.join("")),
    fc.string({ unit: "grapheme" }),
    fc.uint8Array(),
  );
  const state = fc.option(fc.record({ value, flags: fc.constantFrom("0", "1", "18446744073709551615") }), {
    freq: 4,
  });
  const key = fc.record({
    inSnapshot: state,
    atPlan: state,
    isWrittenLater: fc.constantFrom(false, false, true),
  });

  async function replaceKeys(states: readonly ({ value: string | Uint8Array; flags: string } | null)[]) {
    await deleteTree(fixture.target, "p/");
    await writeKeys(
      fixture.target,
      names.flatMap((name, at) => (states[at] ? { key: name, ...states[at] } : [])),
    );
  }
  async function inConsul(): Promise<Record<string, string | undefined>> {
    const keys = [...(await readTree(fixture.target, "p/"))];
    return Object.fromEntries(
      keys.map(([name, { flags, value }]) => [name, `${flags} ${value.toString("base64")}`]),
    );
  }
  const shown = (side: PlannedValues["before"]) =>
    side === null ? undefined : `${side.entry.flags} ${side.value.state === "open" && side.value.base64}`;

  /** Only a plan from the list of differences also deletes. */
  async function planEverything(snapshotId: string): Promise<string> {
    const { execute } = fixture.snapkeep();
    const dc = { clusterId, datacenter: "dc1" };
    const { id } = await execute("comparisons.start", { a: { snapshotId }, b: dc });
    await expect.poll(async () => (await execute("comparisons.get", { id })).state).toBe("ready");
    const groups = (await execute("comparisons.restorable", { id })).groups.map((group) => group.id);
    return (await fixture.settled((await execute("recoveries.planDifferences", { id, ...dc, groups })).id))
      .id;
  }

  it("is what Consul has before it, after it, and after its undo, whatever a page has masked", () =>
    fc.assert(
      fc.property(fc.array(key, { minLength: names.length, maxLength: names.length }), async (keys) => {
        const { execute, take } = fixture.snapkeep();
        await replaceKeys(keys.map(({ inSnapshot }) => inSnapshot));
        await writeKey(fixture.target, "p/deleted", "so that each plan writes something");
        const snapshot = await take();
        await replaceKeys(keys.map(({ atPlan }) => atPlan));
        const id = await planEverything(snapshot.id);
        const atPlan = await inConsul();
        const later = names.filter((_, at) => keys[at]?.isWrittenLater);
        await writeKeys(
          fixture.target,
          later.map((name) => ({ key: name, value: "a hotfix" })),
        );
        const atApply = await inConsul();
        const promised = { ...atApply };
        for (const { key: item, label, closed } of await fixture.items(id, "create,update,delete")) {
          await execute("recoveries.value", { id, item, masked: true });
          const values = await valuesOf(id, item);
          const { before, after } =
            closed === null ? values : await execute("recoveries.reveal", { id, item, reason: "a test" });
          expect(shown(before)).toBe(atPlan[label]);
          expect(values.live?.state).toBe(later.includes(label) ? "changed" : "unchanged");
          if (values.live?.state === "unchanged") promised[label] = shown(after);
        }
        await fixture.apply(id);
        expect(await inConsul()).toEqual(promised);
        const applied = await valuesOf(id, itemOf("p/deleted"));
        expect([applied.before, shown(applied.after), applied.live]).toEqual([
          null,
          promised["p/deleted"],
          null,
        ]);
        await fixture.undo(id);
        expect(await inConsul()).toEqual(atApply);
      }),
      { numRuns: 6 },
    ));
});

it("a key with a long name and 512 KiB is shown whole", async () => {
  const [name, value] = [`long/${"n".repeat(5_000)}`, "x".repeat(512 * 1024)];
  await writeKey(fixture.target, name, value);
  const snapshot = await fixture.snapkeep().take();
  await deleteTree(fixture.target, "long/");
  const { id } = await partialRestoreWords(fixture.snapkeep, snapshot.id).plan([{ prefix: "long/" }]);
  const item = (await fixture.items(id))[0]?.key ?? "";
  const { after } = await fixture.snapkeep().execute("recoveries.reveal", { id, item, reason: "a test" });
  expect(after?.value).toMatchObject({ base64: btoa(value), isCut: false });
});

it.each([
  ["matched", "someone has written the planned value", () => writeKey(fixture.target, "app/timeout", "2500")],
  ["changed", "the key was deleted", () => deleteTree(fixture.target, "app/")],
  [
    "unknown",
    "Consul fails",
    () =>
      fixture.proxy.use({ kind: "answer-at-once", status: 500, text: "No cluster leader" }, { path: /txn/ }),
  ],
  ["unknown", "Consul hangs", () => fixture.proxy.use({ kind: "delay-first-byte", delayMs: 60_000 })],
])("a key is %s if %s, and still has its stored values", async (state, _, change) => {
  await writeKey(fixture.target, "app/timeout", "250");
  const { id } = await fixture.plan([{ prefix: "app/" }]);
  await change();
  expect(await valuesOf(id, itemOf("app/timeout"))).toMatchObject({
    before: { value: { base64: btoa("250") } },
    after: { value: { base64: btoa("2500") } },
    live: { state },
  });
});

it("config entries and policies show their changed fields, and no secret of either side", async () => {
  const put = (path: string, body: object) => callConsul(fixture.target, "PUT", `/v1/${path}`, body);
  await put("config", proxyDefaults({ password: "new-hunter2", sink: "ada hunter2 logs", level: "debug" }));
  await put("config", resolver("v2"));
  await put(`acl/policy/${policyId}`, policy("write"));
  const { id } = await fixture.plan([
    { kind: "config-entry", identity: "proxy-defaults/global" },
    { kind: "config-entry", identity: "service-resolver/web" },
    { kind: "acl-policy", identity: policyId },
  ]);
  const secret = { before: { redacted: true }, after: { redacted: true } };
  expect(await valuesOf(id, "config-entry:proxy-defaults/global")).toMatchObject({
    fields: [
      { path: "Config.level", before: "debug", after: "info" },
      { path: "Config.password", ...secret },
      { path: "Config.sink", ...secret },
    ],
    live: { state: "unchanged" },
  });
  await put("config", resolver("v1"));
  expect(await valuesOf(id, "config-entry:service-resolver/web")).toMatchObject({
    fields: [{ path: "DefaultSubset", before: "v2", after: "v1" }],
    live: { state: "matched" },
  });
  await put(`acl/policy/${policyId}`, policy("deny"));
  expect(await valuesOf(id, `acl-policy:${policyId}`)).toMatchObject({
    fields: [{ path: "Rules", before: policy("write").Rules, after: policy("read").Rules }],
    live: { state: "changed" },
  });
});
