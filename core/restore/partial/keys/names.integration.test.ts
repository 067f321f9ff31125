import * as fc from "fast-check";
import { afterAll, beforeAll, expect, it } from "vitest";
import { isAtLeast } from "#core/kernel/consul/consul-version.ts";
import { findConsul } from "#testing/consul-binary.mjs";
import { startConsulClient, startConsulServer } from "#testing/consul-cluster.ts";
import { kvsEntry, writeArchive } from "#testing/data/archive-writer.ts";
import {
  deleteTree,
  openPartialRestoreFixture,
  type PartialRestoreFixture,
  partialRestoreWords,
  readTree,
} from "#testing/fixtures/partial-restore-fixture.ts";
import { clusterId, startRuntime } from "#testing/runtime.ts";
import { isSoaking } from "#testing/seed.ts";
import { uploadArchive } from "#testing/upload-archive.ts";
import type { PartialRestoreSelection } from "../contract.ts";

let fixture: PartialRestoreFixture;
/** Consul 2.0 and later checks the names of keys in transactions, too. */
let checksNames: boolean;
beforeAll(async () => {
  fixture = await openPartialRestoreFixture(async () => undefined);
  checksNames = isAtLeast(fixture.consul.server.version, 2, 0);
});
afterAll(() => fixture?.close());

/** Consul rejects deleting under an invalid name, but deletes everything below the root. */
const deleteAll = () => deleteTree(fixture.target, "");

/** A snapshot with keys that an older Consul accepted. The value of each key is its name. */
async function snapshotOf(names: readonly string[], snapkeep = fixture.snapkeep()) {
  const keys = names.map((one) => Buffer.from(one)).sort(Buffer.compare);
  const records = keys.map((key, at) => ({ type: 2, value: kvsEntry(key.toString(), key, at + 1) }));
  const archive = writeArchive({ lastIndex: names.length, records });
  const id = await uploadArchive(snapkeep, archive, { clusterId, datacenter: "dc1" });
  await snapkeep.waitForSnapshot(id);
  return partialRestoreWords(() => snapkeep, id);
}

async function cleanUpAfterCrash(names: readonly string[], selections: PartialRestoreSelection[]) {
  const words = await snapshotOf(names);
  const plan = await words.plan(selections);
  expect(plan.state).toBe("planned");
  const applied = await words.apply(plan.id);
  const items = await words.items(plan.id);
  const live = await readTree(fixture.target, "");
  return { words, plan, applied, items, live };
}

const leftOutIn = (notes: readonly string[]): number =>
  notes.reduce((sum, note) => sum + Number(/^(\d+) keys? (?:is|are) not included/.exec(note)?.[1] ?? 0), 0);

const pieces = [
  "a",
  "b/",
  "/",
  "//",
  " ",
  ".",
  "..",
  "%",
  "%20",
  "%2e%2E",
  "%2F",
  "%zz",
  "?",
  "#",
  "+",
  "&=",
];
const others = ["ü", "😀", "'", '"', "\\", "\n", "\t", "\u0001", "\u2028", "\ufffd", "{}", '"Flags":1,', "*"];
const name = fc
  .array(fc.constantFrom(...pieces, ...others), { minLength: 1, maxLength: 7 })
  .map((all) => all.join(""));

it("any name is restored exactly or listed as left out, and no other key is written", async () => {
  const names = fc.uniqueArray(name, { minLength: 30, maxLength: 90 });
  const property = fc.property(names, async (all) => {
    await deleteAll();
    const { words, plan, items, live } = await cleanUpAfterCrash(all, [{ prefix: "" }]);
    expect(items.filter(({ result }) => result !== "applied")).toEqual([]);
    expect([...live.keys()].sort()).toEqual(items.map(({ label }) => label).sort());
    for (const [key, { value }] of live) expect(value.toString()).toBe(key);
    expect(items.length + leftOutIn(plan.notes)).toBe(all.length);
    if (!checksNames) expect(items).toHaveLength(all.length);
    // Consul rejects names only because of spaces, slashes, dots and percent signs.
    const wrong = all.filter((one) => !live.has(one) && !/^[/ ]| $|\.\.|%[0-9a-f]{2}/i.test(one));
    expect(wrong).toEqual([]);
    expect((await words.plan([{ prefix: "" }])).counts).toMatchObject({ create: 0, unchanged: items.length });
    expect(await words.undo(plan.id)).toMatchObject({ counts: { undone: items.length, applied: 0 } });
    expect((await readTree(fixture.target, "")).size).toBe(0);
  });
  await fc.assert(property, { numRuns: 4, endOnFailure: !isSoaking });
});

it("a prefix with spaces and special characters is used literally", async () => {
  await deleteAll();
  const prefixes = ["my app/", "my ", "50%", "a b#c?d+e/", 'quote\'s "x"/', "ünï/ключ "];
  const names = prefixes.flatMap((prefix) => [`${prefix}one`, `${prefix}two three`]);
  for (const [at, prefix] of prefixes.entries()) {
    const { plan, live } = await cleanUpAfterCrash([...names, "my", "other"], [{ prefix }]);
    expect(plan.selections).toEqual([{ prefix }]);
    expect(live.has(`${prefix}one`), prefix).toBe(true);
    expect(live.has(`${prefix}two three`), prefix).toBe(true);
    // "my " comes before "my app/", which was already restored.
    expect(live.size).toBe((at + 1) * 2);
  }
});

it("a rejected name doesn't affect other keys, and the plan lists it with a solution", async () => {
  await deleteAll();
  const odd = [" first", "last ", "a%20b", "/slash", "up/../down"];
  const names = [...Array.from({ length: 200 }, (_, at) => `plain/${at}`), ...odd];
  const { plan, applied, live } = await cleanUpAfterCrash(names, [{ prefix: "" }]);
  expect(applied).toMatchObject({ state: checksNames ? "partial" : "applied" });
  expect(live.size).toBe(checksNames ? 200 : 205);
  if (!checksNames) return expect(plan.notes).toEqual([]);
  expect(plan.notes).toEqual([
    expect.stringMatching(
      /^3 keys are not included, because Consul doesn't accept their names: " first", "a%20b", "last "\. Set /,
    ),
    expect.stringMatching(
      /^2 keys are not included, because Consul's API can't write such a name.*"\/slash", "up\/\.\.\/down"\./,
    ),
  ]);
});

const { version } = await findConsul({ fetch: true });
it.skipIf(!isAtLeast(version, 2, 0))(
  "with disable_kv_key_validation (tried on Consul 2.0 and later) names with blanks come back and go again, by path",
  async () => {
    const extraConfig = { disable_kv_key_validation: true };
    const consul = await startConsulServer({ dev: true, acl: true, extraConfig });
    const target = consul.target();
    const agent = await startConsulClient(consul, "client-1", extraConfig);
    const snapkeep = await startRuntime({ consulAddress: agent.httpAddress, token: target.token });
    try {
      const names = [" first", "a%20b", "last ", "plain"];
      const words = await snapshotOf(names, snapkeep);
      const plan = await words.plan([{ prefix: "" }]);
      expect(plan).toMatchObject({ notes: [], counts: { create: 4 } });
      expect(await words.apply(plan.id)).toMatchObject({ state: "applied", counts: { applied: 4 } });
      expect([...(await readTree(target, "")).keys()]).toEqual(names);
      expect((await words.plan([{ prefix: "last " }])).counts).toMatchObject({ unchanged: 1 });
      expect(await words.undo(plan.id)).toMatchObject({ state: "undone", counts: { undone: 4 } });
    } finally {
      await snapkeep.remove();
      await agent.stop();
      await consul.stop();
    }
  },
);
