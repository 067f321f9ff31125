import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { type KillableServer, startKillableServer } from "#testing/faults/killable-server.ts";
import {
  openPartialRestoreFixture,
  type PartialRestoreFixture,
  partialRestoreWords,
  readTree,
  writeKeys,
} from "#testing/fixtures/partial-restore-fixture.ts";
import { removeTempFolder } from "#testing/leftovers.ts";
import { startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { waitFor } from "#testing/wait-for.ts";

const names = Array.from({ length: 200 }, (_, at) => `cut/${String(at).padStart(3, "0")}`);
const asSnapshot = names.map((key) => ({ key, value: `snapshot ${key}` }));
/** Half of the keys exist with other values, the other half was deleted. */
const changed = names.filter((_, at) => at % 2 === 0).map((key) => ({ key, value: `before ${key}` }));
/** Matches transactions that write. Those that read have a consistency parameter. */
const writes = { path: /^\/v1\/txn\?dc=dc1$/ };

let fixture: PartialRestoreFixture;
beforeAll(async () => {
  fixture = await openPartialRestoreFixture((target) => writeKeys(target, asSnapshot));
});
afterAll(() => fixture?.close());
beforeEach(() => fixture.proxy.clear());

async function damage(): Promise<void> {
  for (let from = 0; from < names.length; from += 64) {
    const ops = names.slice(from, from + 64).map((key) => ({ KV: { Verb: "delete", Key: key } }));
    const response = await fetch(`${fixture.target.httpAddress}/v1/txn`, {
      method: "PUT",
      headers: { "X-Consul-Token": fixture.target.token ?? "" },
      body: JSON.stringify(ops),
    });
    expect(response.status).toBe(200);
  }
  await writeKeys(fixture.target, changed);
}

async function valuesNow(): Promise<Map<string, string>> {
  const found = await readTree(fixture.target, "cut/");
  return new Map([...found].map(([key, { value }]) => [key, value.toString()]));
}
const toMap = (keys: readonly { key: string; value: string }[]) =>
  new Map(keys.map(({ key, value }) => [key, value]));
const writesSeen = () => fixture.proxy.requests.filter(({ url }) => writes.path.test(url));

describe("a connection that is cut", () => {
  it("after Consul has executed the request: the keys show the result, and nothing is written twice", async () => {
    await damage();
    const plan = await fixture.plan([{ prefix: "cut/" }]);
    await fixture.proxy.use({ kind: "cut-request", when: "after-body" }, { ...writes, times: 2 });
    expect(await fixture.apply(plan.id)).toMatchObject({
      state: "applied",
      counts: { applied: 200, unknown: 0 },
    });
    expect(await valuesNow()).toEqual(toMap(asSnapshot));
    // 200 keys are four transactions, each sent once.
    expect(writesSeen()).toHaveLength(4);
    await fixture.proxy.use(
      { kind: "cut-response", at: { afterBytes: 20 }, ending: "close" },
      { ...writes, times: 3 },
    );
    expect(await fixture.undo(plan.id)).toMatchObject({ state: "undone", counts: { undone: 200 } });
    expect(await valuesNow()).toEqual(toMap(changed));
  });

  it("before Consul received the request: it is sent again", async () => {
    await damage();
    const plan = await fixture.plan([{ prefix: "cut/" }]);
    await fixture.proxy.use({ kind: "cut-request", when: "before-body" }, { ...writes, times: 1 });
    expect(await fixture.apply(plan.id)).toMatchObject({ state: "applied", counts: { applied: 200 } });
    expect(writesSeen()).toHaveLength(5);
    await fixture.proxy.use({ kind: "cut-request", when: "after-body" }, { ...writes, times: 1 });
    await fixture.proxy.use({ kind: "cut-request", when: "before-body" }, { ...writes, times: 1 });
    expect(await fixture.undo(plan.id)).toMatchObject({ state: "undone", counts: { undone: 200 } });
    expect(await valuesNow()).toEqual(toMap(changed));
  });

  it("so that the keys can't be read either: unknown results are shown as unknown, and resolved before the undo", async () => {
    await damage();
    const plan = await fixture.plan([{ prefix: "cut/" }]);
    // The first transaction gets its response. That of the second is lost, and from then on no key can be read.
    await fixture.proxy.use(
      {
        kind: "at-response-byte",
        atByte: 0,
        run: async () => {
          await fixture.proxy.use({ kind: "cut-request", when: "after-body" }, { ...writes, times: 1 });
          await fixture.proxy.use({ kind: "cut-request", when: "before-body" }, { path: /consistent/ });
        },
      },
      { ...writes, times: 1 },
    );
    const applied = await fixture.apply(plan.id);
    expect(applied).toMatchObject({
      state: "interrupted",
      counts: { applied: 136, unknown: 64, conflict: 0 },
      canUndo: true,
    });
    expect((await fixture.items(plan.id, "unknown"))[0]?.resultText).toBe(
      "Consul's response was lost. The key could not be read afterwards.",
    );
    expect(await valuesNow()).toEqual(toMap(asSnapshot));
    await fixture.proxy.clear();
    expect(await fixture.undo(plan.id)).toMatchObject({
      state: "undone",
      counts: { undone: 200, unknown: 0 },
    });
    expect(await valuesNow()).toEqual(toMap(changed));
  });

  it("to an address without a server: the results written before stay", async () => {
    await damage();
    const plan = await fixture.plan([{ prefix: "cut/" }]);
    await fixture.proxy.use(
      {
        kind: "at-response-byte",
        atByte: 0,
        run: () => void fixture.proxy.use({ kind: "refuse-connections" }),
      },
      { ...writes, times: 1 },
    );
    const applied = await fixture.apply(plan.id);
    await fixture.proxy.clear();
    const now = await valuesNow();
    const items = await fixture.items(plan.id);
    for (const { label, result } of items) {
      const isThere = now.get(label) === `snapshot ${label}`;
      // Unknown results may be either, the others must be right.
      if (result === "applied") expect(isThere, label).toBe(true);
      if (result === null) expect(isThere, label).toBe(false);
    }
    expect(applied.counts.applied + applied.counts.unknown).toBe(64);
    const undone = await fixture.undo(plan.id);
    expect(undone.counts).toMatchObject({ applied: 0, unknown: 0, undoConflict: 0 });
    expect(await valuesNow()).toEqual(toMap(changed));
  });
});

describe("a lost response, while another client writes the same values", () => {
  const text = "leadership lost while committing log";
  const lost = { kind: "answer-at-once", status: 500, text } as const;
  const unknownText = "It is unknown whether Snapkeep wrote the current value, so it can't be undone safely.";

  it.each([["one key", 1] as const, ["keys, each by itself", 3] as const])(
    "%s: the keys exist, and an undo doesn't remove them",
    async (_name, count) => {
      await damage();
      const chosen = asSnapshot.slice(0, count);
      const selections = chosen.map(({ key }) => ({ keyId: Buffer.from(key).toString("base64url") }));
      const plan = await fixture.plan(selections);
      // Consul doesn't receive the request, but Snapkeep can't know that.
      await fixture.proxy.use(lost, { ...writes, times: 1 });
      for (const one of chosen) await writeKeys(fixture.target, [one]);
      const theirs = await valuesNow();
      expect(await fixture.apply(plan.id)).toMatchObject({ state: "applied", counts: { applied: count } });
      const items = await fixture.items(plan.id);
      expect(items.map(({ resultText }) => resultText)).toEqual(chosen.map(() => unknownText));
      expect(await fixture.undo(plan.id)).toMatchObject({
        state: "undone-partial",
        counts: { undone: 0, undoConflict: count },
      });
      expect(await valuesNow()).toEqual(theirs);
    },
  );
});

describe("Snapkeep killed with SIGKILL", () => {
  let victim: KillableServer | null = null;
  let after: TestRuntime | null = null;

  async function begin() {
    victim = await startKillableServer({ consulAddress: fixture.proxy.address, token: fixture.target.token });
    await writeKeys(fixture.target, asSnapshot);
    const { id: snapshotId } = await victim.take();
    await damage();
    const server = victim;
    return { server, words: partialRestoreWords(() => after ?? server, snapshotId) };
  }

  async function restart(server: KillableServer): Promise<TestRuntime> {
    await server.kill();
    await fixture.proxy.clear();
    after = await startRuntime({
      consulAddress: fixture.proxy.address,
      token: fixture.target.token,
      dataFolder: server.dataFolder,
    });
    return after;
  }

  afterEach(async () => {
    await victim?.kill();
    await after?.stop();
    if (victim !== null) removeTempFolder(victim.dataFolder);
    [victim, after] = [null, null];
  });

  /** The result of each item matches the datacenter. */
  async function expectTrue(words: ReturnType<typeof partialRestoreWords>, id: string): Promise<void> {
    const now = await valuesNow();
    for (const { label, result } of await words.items(id))
      expect([label, now.get(label) === `snapshot ${label}`]).toEqual([label, result === "applied"]);
  }

  const seen = (count: number) =>
    waitFor("the transactions to arrive", async () => (writesSeen().length >= count ? true : null));

  it("before its first transaction reached Consul: failed, and nothing was written", async () => {
    const { server, words } = await begin();
    const plan = await words.plan([{ prefix: "cut/" }]);
    await fixture.proxy.use({ kind: "cut-request", when: "before-body" }, { path: "/v1/txn" });
    await server.execute("recoveries.apply", { id: plan.id, reason: "a test" });
    await seen(1);
    const snapkeep = await restart(server);
    const row = await words.get(plan.id);
    expect(row).toMatchObject({
      state: "failed",
      counts: { applied: 0, unknown: 0 },
      outcomeText: "Nothing was written. 0 of 200 restored. Interrupted because Snapkeep stopped.",
    });
    expect(await valuesNow()).toEqual(toMap(changed));
    const own = (await snapkeep.auditRows()).filter((one) => one.correlationId === row.correlationId);
    expect(own.map((one) => `${one.action} ${one.outcome} ${one.actorName}`)).toEqual([
      "recovery.apply intent ada",
      "recovery.apply failed restart",
    ]);
  });

  it("between transactions: interrupted, every item is right, and written keys can be undone", async () => {
    const { server, words } = await begin();
    const plan = await words.plan([{ prefix: "cut/" }]);
    const run = () => fixture.proxy.use({ kind: "cut-request", when: "before-body" }, { path: "/v1/txn" });
    await fixture.proxy.use({ kind: "at-response-byte", atByte: 0, run }, { ...writes, times: 1 });
    await server.execute("recoveries.apply", { id: plan.id, reason: "a test" });
    await seen(2);
    await restart(server);
    expect(await words.get(plan.id)).toMatchObject({
      state: "interrupted",
      counts: { applied: 64, unknown: 0, conflict: 0 },
      canUndo: true,
      canApply: false,
    });
    await expectTrue(words, plan.id);
    // A new plan finds the restored keys unchanged.
    expect((await words.plan([{ prefix: "cut/" }])).counts).toMatchObject({ unchanged: 64 });
    expect(await words.undo(plan.id)).toMatchObject({ state: "undone", counts: { undone: 64 } });
    expect(await valuesNow()).toEqual(toMap(changed));
  });

  it("after a transaction was sent and before its response: the keys show that it was written", async () => {
    const { server, words } = await begin();
    const plan = await words.plan([{ prefix: "cut/" }]);
    const run = async () => void (await fixture.proxy.hold("answer", writes));
    await fixture.proxy.use({ kind: "at-response-byte", atByte: 0, run }, { ...writes, times: 1 });
    await server.execute("recoveries.apply", { id: plan.id, reason: "a test" });
    const last = names[127] ?? "";
    await waitFor("the second transaction to be applied", async () =>
      (await valuesNow()).get(last) === `snapshot ${last}` ? true : null,
    );
    await restart(server);
    expect(await words.get(plan.id)).toMatchObject({
      state: "interrupted",
      counts: { applied: 128, unknown: 0, conflict: 0 },
    });
    await expectTrue(words, plan.id);
    expect(await words.undo(plan.id)).toMatchObject({ state: "undone", counts: { undone: 128 } });
    expect(await valuesNow()).toEqual(toMap(changed));
  });

  it("during an undo, after sending a transaction: shown as undone, and the rest can still be undone", async () => {
    const { server, words } = await begin();
    const plan = await words.plan([{ prefix: "cut/" }]);
    await words.apply(plan.id);
    await fixture.proxy.hold("answer", writes);
    await server.execute("recoveries.undo", { id: plan.id, reason: "a test" });
    // Every second key is a deletion, which takes two operations.
    const last = names[42] ?? "";
    await waitFor("the transaction to be applied", async () =>
      (await valuesNow()).get(last) === `before ${last}` ? true : null,
    );
    await restart(server);
    expect(await words.get(plan.id)).toMatchObject({
      state: "undone-partial",
      counts: { undone: 43, applied: 157 },
      canUndo: true,
    });
    await expectTrue(words, plan.id);
    expect(await words.undo(plan.id)).toMatchObject({ state: "undone", counts: { undone: 200 } });
    expect(await valuesNow()).toEqual(toMap(changed));
  });

  it("while it plans: failed, and no file of it is left", async () => {
    const { server, words } = await begin();
    const held = await fixture.proxy.hold("answer", { path: "/v1/kv/" });
    const id = await words.beginPlan([{ prefix: "cut/" }]);
    await held.reached;
    await restart(server);
    expect(await words.get(id)).toMatchObject({
      state: "failed",
      outcomeText: "Snapkeep stopped before the plan was ready. Nothing was written.",
    });
    expect((await words.items(id)).length).toBe(0);
  });
});
