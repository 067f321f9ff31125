import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { systemClock } from "#core/kernel/time/clock.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import { callConsul, readKey, writeKey } from "#testing/consul-http.ts";
import {
  openPartialRestoreFixture,
  type PartialRestoreFixture,
  partialRestoreWords,
} from "#testing/fixtures/partial-restore-fixture.ts";
import { clusterId, userWith } from "#testing/runtime.ts";
import type { DatacenterAction, TimelineInput } from "./contract.ts";
import { toPlainText } from "./phrase.ts";

// One story in its order.

let fixture: PartialRestoreFixture;
let aheadMs = 0;
const dc = { clusterId, datacenter: "dc1" };
const snapkeep = () => fixture.snapkeep();
const remove = (prefix: string) => callConsul(fixture.target, "DELETE", `/v1/kv/${prefix}?recurse`);
const pick = (snapshotId: string, key?: string) =>
  snapkeep().execute("datacenters.pick", { ...dc, snapshotId, key });
const timeline = (more: Partial<TimelineInput> = {}) =>
  snapkeep().execute("datacenters.timeline", { ...dc, ...more });
const titles = async (more?: Partial<TimelineInput>) =>
  (await timeline(more)).rows.map(({ title }) => toPlainText(title));

async function look() {
  await snapkeep().runtime.summarize();
  await snapkeep().runtime.checkLive();
  await snapkeep().runtime.watch();
  return snapkeep().execute("datacenters.get", dc);
}

async function restore(action: DatacenterAction | undefined): Promise<void> {
  if (action?.kind !== "restorePart") throw new Error(`Not a partial restore: ${JSON.stringify(action)}`);
  const { snapshotId, selections } = action;
  const { plan, apply } = partialRestoreWords(snapkeep, snapshotId);
  expect(await apply((await plan(selections)).id)).toMatchObject({ state: "applied" });
}

beforeAll(async () => {
  fixture = await openPartialRestoreFixture(
    async (target) => {
      for (const [folder, count] of [
        ["payments/routes/", 30],
        ["checkout/flags/", 60],
        ["search/synonyms/", 60],
      ] as const) {
        const set = (_: unknown, at: number) => ({
          KV: { Verb: "set", Key: `${folder}k${at}`, Value: "eA==" },
        });
        await callConsul(target, "PUT", "/v1/txn", Array.from({ length: count }, set));
      }
    },
    { clock: { ...systemClock, nowMs: () => Date.now() + aheadMs } },
  );
});
afterAll(() => fixture?.close());

describe("the page of a datacenter", () => {
  it("isn't green after the setup, and every list has the same status", async () => {
    const { verdict, facts, now, pickedId } = await look();
    expect(verdict).toMatchObject({
      kind: "gap",
      tone: "warning",
      headline: expect.stringContaining("but has no off-host copy"),
    });
    expect(facts.map(({ state }) => state)).toEqual(Array(5).fill("gap"));
    expect([now.title, pickedId]).toEqual(["Nothing missing", fixture.snapshotId]);
    expect((await snapkeep().execute("clusters.datacenters", {})).datacenters).toMatchObject([
      { state: "ok", verdict: "gap" },
    ]);
    expect((await snapkeep().execute("alerts.list", {})).datacenters).toMatchObject([
      { condition: "recoverable", verdict: "gap" },
    ]);
    expect((await snapkeep().execute("datacenters.list", {})).datacenters).toMatchObject([
      { verdict: { kind: "gap" }, facts: facts.map(({ name, state, title }) => ({ name, state, title })) },
    ]);
    expect((await snapkeep().execute("datacenters.cards", {})).datacenters).toMatchObject([
      { verdict: { kind: "gap", actions: [{ kind: "take" }] }, week: { latest: { id: fixture.snapshotId } } },
    ]);
    const [card] = (await snapkeep().execute("datacenters.cards", {})).datacenters ?? [];
    expect(card?.verdict.sentence).toMatch(/^The latest good snapshot is from .* UTC \(RPO/);
    expect((await look()).verdict.sentence).toContain(" ago (RPO");
  });

  it("is green once each safeguard is set up or marked as not needed", async () => {
    for (const { name } of (await look()).facts)
      await snapkeep().execute("protection.markNotNeeded", { clusterId, fact: name });
    expect((await look()).verdict).toMatchObject({ kind: "protected", tone: "good" });
  });

  it("has a deleted folder in its headline without a new snapshot, with one count everywhere", async () => {
    await remove("payments/routes/");
    const { verdict, now, pickedId } = await look();
    expect(verdict).toMatchObject({ kind: "loss", tone: "warning", headline: "dc1 lost payments/routes/" });
    expect([verdict.actions[0]?.label, now.title]).toEqual(["Restore 30 keys…", "30 keys are missing"]);
    expect(verdict.actions.at(-1)?.label).toBe("Mark as intended…");
    expect((await timeline()).rows[0]).toMatchObject({
      kind: "loss",
      detail: "30 keys",
      action: { kind: "intended", count: 30 },
    });
    expect((await pick(pickedId ?? "")).comesBack).toMatchObject([
      { countText: "30 keys", isPreselected: true },
    ]);
    expect((await timeline({ key: "payments/routes/" })).key).toMatchObject({
      existsNow: false,
      snapshotId: fixture.snapshotId,
    });
  });

  it("keeps the loss and its snapshot after the next one, in one row", async () => {
    await writeKey(fixture.target, "checkout/flags/k1", "overwritten");
    await snapkeep().take();
    expect(await look()).toMatchObject({ verdict: { kind: "loss" }, pickedId: fixture.snapshotId });
    expect(await titles()).toEqual([
      "Latest snapshot",
      "checkout/flags/k1 changed",
      "payments/routes/ was deleted",
      "Snapshot",
    ]);
    expect(await titles({ only: "losses" })).toEqual(["payments/routes/ was deleted"]);
  });

  it("restores only the loss with the status's action, and is green at once", async () => {
    await restore((await look()).verdict.actions[0]);
    expect((await look()).verdict.kind).toBe("protected");
    expect(await readKey(fixture.target, "checkout/flags/k1")).toBe("overwritten");
    expect(await titles()).toEqual([
      "ada restored 30 keys in payments/routes/",
      "Latest snapshot",
      "30 keys deleted from payments/routes/",
      "checkout/flags/k1 changed",
      "Snapshot",
    ]);
    expect((await pick(fixture.snapshotId)).comesBack).toEqual([]);
  });

  it("has the history of one key, and suggests names for a part of one", async () => {
    const key = "checkout/flags/k1";
    expect(await titles({ key })).toEqual([
      expect.stringMatching(/^Changed between/),
      "Present in the oldest snapshot",
    ]);
    await remove("search/synonyms/k1");
    await look();
    expect((await timeline({ key: "search/" })).key).toMatchObject({
      existsNow: true,
      text: expect.stringContaining("11 of 60 keys in search/ are missing now."),
    });
    const { comesBack } = await pick(fixture.snapshotId, "search/");
    expect(comesBack).toMatchObject([{ countText: "11 keys", isPreselected: true }]);
    await restore({
      kind: "restorePart",
      label: "",
      snapshotId: fixture.snapshotId,
      selections: comesBack[0]?.selections ?? [],
    });
    expect((await timeline({ key: "synon" })).key).toMatchObject({
      existsNow: false,
      similar: ["search/synonyms/"],
    });
  });

  it("is red as soon as an empty snapshot is compared, and picks the last full one", async () => {
    // Only records that were there for three hours count for a removal.
    aheadMs = 4 * hourMs;
    const full = await snapkeep().take();
    await look();
    await remove("");
    await snapkeep().take();
    const { verdict, pickedId } = await look();
    expect(verdict).toMatchObject({
      kind: "removal",
      tone: "bad",
      headline: "dc1 lost 150 keys in checkout/flags/, search/synonyms/ and payments/routes/",
    });
    expect(pickedId).toBe(full.id);
    await restore(verdict.actions[0]);
    expect((await look()).verdict.kind).toBe("protected");
  });

  it("shows a user of another cluster nothing of it", async () => {
    const other = await snapkeep().execute("clusters.create", {
      name: "other",
      addresses: [fixture.target.httpAddress],
    });
    await expect
      .poll(() => snapkeep().execute("datacenters.list", { limit: 1 }), { timeout: 30_000 })
      .toMatchObject({
        datacenters: [{ clusterName: "other", verdict: { kind: "none" } }],
        counts: { bad: 1 },
      });
    const caller = userWith("administrator", { clusterId: other.id, datacenter: null });
    for (const name of ["datacenters.list", "datacenters.cards", "clusters.datacenters"] as const)
      expect(JSON.stringify(await snapkeep().execute(name, {}, caller)), name).not.toContain(clusterId);
    const notFound = { code: "not_found" };
    for (const name of ["datacenters.get", "datacenters.check", "datacenters.timeline"] as const)
      await expect(snapkeep().execute(name, dc, caller)).rejects.toMatchObject(notFound);
    const own = { clusterId: other.id, datacenter: "dc1", snapshotId: fixture.snapshotId };
    await expect(snapkeep().execute("datacenters.pick", own, caller)).rejects.toMatchObject(notFound);
  });
});

it("says that other namespaces aren't checked if the servers' build tags name Consul Enterprise", async () => {
  const members = JSON.stringify(await callConsul(fixture.target, "GET", "/v1/agent/members"));
  const text = members.replace(/"build":"[\d.]+/g, "$&+ent");
  await fixture.proxy.use({ kind: "answer-at-once", status: 200, text }, { path: "/v1/agent/members" });
  await fixture.startAgain();
  await expect
    .poll(async () => (await snapkeep().execute("datacenters.check", dc)).now.detail)
    .toContain("no other namespaces");
});
