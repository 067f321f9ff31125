// A partial restore changes what its button says, and nothing else: from a loss, from the list of differences, and from a
// selection in the snapshot. Each story follows a week of recurring deletions.
import * as fc from "fast-check";
import { afterAll, beforeAll, expect, it } from "vitest";
import { dayMs } from "#core/kernel/time/durations.ts";
import type { PartialRestoreSelection, RestorableKind } from "#core/restore/partial/contract.ts";
import { type RecordState, readRecordState, tagsIn } from "#testing/consul/record-state.ts";
import { type Datacenter, recordWriters, type Version } from "#testing/consul/record-writers.ts";
import { createRoutineWeek, hotfixedKey, isOfShop, retiredService } from "#testing/consul/routine-week.ts";
import { type SingleServer, startConsulServer } from "#testing/consul-cluster.ts";
import { askConsul } from "#testing/consul-http.ts";
import { partialRestoreWords } from "#testing/fixtures/partial-restore-fixture.ts";
import { differs, isPartOf, judgePlan, namesIn } from "#testing/fixtures/plan-judge.ts";
import { clusterId, startRuntime, type TestRuntime } from "#testing/runtime.ts";
import { isSoaking } from "#testing/seed.ts";
import { waitFor } from "#testing/wait-for.ts";

const dc = { clusterId, datacenter: "dc1" };
const names = [...recordWriters.keys()];
let consul: SingleServer;
let datacenter: Datacenter;
let passedMs = 0;
const clock = { nowMs: () => Date.now() + passedMs, monotonicMs: () => performance.now() + passedMs };

beforeAll(async () => {
  consul = await startConsulServer({ dev: true, acl: true });
  const { status } = await askConsul(consul.target(), "GET", "/v1/config/service-intentions");
  datacenter = { target: consul.target(), isModern: status === 200 };
});
afterAll(() => consul?.stop());

/** A version for each record. undefined leaves it alone. */
type Writes = (Version | undefined)[];
const forEach = <One>(...choices: One[]) => fc.tuple(...names.map(() => fc.constantFrom(...choices)));
const untouched = (times: number): undefined[] => Array(times).fill(undefined);
const ofOtherTeams = forEach<Writes[number]>(...untouched(12), 0, 1, 2);
const stories = fc.record({
  start: forEach<Version>(null, 0, 0, 1, 1, 2, 2),
  intended: fc.subarray(["app/a", "team/a", "service-intentions/api|jobs", "terminating-gateway/out|jobs"]),
  earlier: ofOtherTeams,
  accident: forEach<Writes[number]>(...untouched(4), null, null, null, null, 0, 1, 2),
  later: ofOtherTeams,
  ticks: forEach(false, true),
  // A plan only names ten of the records that it leaves out.
  whileListed: fc.array(fc.tuple(fc.constantFrom(...names), fc.constantFrom<Version>(null, 0, 1, 2)), {
    minLength: 7,
    maxLength: 7,
  }),
});
type Story = typeof stories extends fc.Arbitrary<infer One> ? One : never;
type Scene = Awaited<ReturnType<typeof playStory>>;

const read = async (): Promise<RecordState> => (await readRecordState(datacenter.target)).state;
const isAcl = (name: string): boolean => tagsIn(name).length > 0 && !name.startsWith("query");
const recordOf = (name: string): string =>
  name.startsWith("service-intentions") && !datacenter.isModern ? name : (name.split("|")[0] ?? "");
const has = (state: RecordState, record: string): boolean =>
  Object.keys(state).some((name) => isPartOf(name, record));
const unique = (all: readonly string[]): string[] => [...new Set(all)].sort();

async function write(writes: Writes, mayWrite: (name: string) => boolean = () => true): Promise<void> {
  for (const [at, name] of names.entries()) {
    const version = writes[at];
    if (version !== undefined && mayWrite(name)) await recordWriters.get(name)?.(datacenter, version);
  }
}

async function playStory(snapkeep: TestRuntime, story: Story) {
  async function take() {
    const { id } = await snapkeep.take();
    await snapkeep.runtime.summarize();
    return { id, ...(await readRecordState(datacenter.target)) };
  }
  const week = createRoutineWeek(datacenter.target);
  await write(names.map(() => null));
  await week.begin();
  await write(story.start);
  // A deletion only counts as recurring after three similar ones.
  for (const days of [3, 3, 2]) {
    await week.turnOver();
    await snapkeep.take();
    await snapkeep.runtime.summarize();
    passedMs += days * dayMs;
  }
  await week.turnOver();
  await week.addYoungRecords();
  const good = await take();
  await write(story.earlier);
  await week.retireService();
  // An entry keeps another item, so that only the intended one is marked.
  const intended = story.intended.filter(
    (name) => !name.includes("|") || name.replace("jobs", "web") in good.state,
  );
  await write(
    names.map(() => null),
    (name) => intended.includes(name),
  );
  await snapkeep.runtime.checkLive();
  for (const { id, snapshot } of (await snapkeep.execute("losses.list", dc)).datacenters[0]?.losses ?? [])
    if (snapshot?.snapshotId === good.id)
      await snapkeep.execute("losses.markIntended", { id, reason: "no longer used" });
  const earlier = await read();
  await write(story.accident, (name) => !intended.includes(name));
  await week.haveAccident();
  await week.turnOver();
  const bad = await take();
  // Other teams don't create lost ACL records again.
  await write(story.later, (name) => !isAcl(name) || name in bad.state || !(name in good.state));
  const now = await take();
  const links = [good.state, earlier, bad.state, now.state]
    .flatMap(Object.keys)
    .filter((name) => isAcl(name) && name.includes("|"));
  const restores = partialRestoreWords(() => snapkeep, good.id);
  const planCase = { restores, read, wanted: good.state, links: new Set(links) };
  /** @returns the records that were written. ACL records are only changed, because a deletion also changes their holders. */
  async function writeWhileListed(): Promise<string[]> {
    const writes = story.whileListed.filter(
      ([name, version]) => !isAcl(name) || (version !== null && name in now.state),
    );
    for (const [name, version] of writes) await recordWriters.get(name)?.(datacenter, version);
    await week.hotfix();
    return [hotfixedKey, ...writes.map(([name]) => recordOf(name))];
  }
  const isTicked = (at: number) => story.ticks[at % story.ticks.length] === true;
  return {
    snapkeep,
    good,
    bad,
    now,
    intended: [...intended, retiredService],
    planCase,
    isTicked,
    writeWhileListed,
  };
}

async function restoreLoss({ snapkeep, good, now, intended, planCase }: Scene): Promise<void> {
  const wanted = Object.fromEntries(Object.entries(good.state).filter(([name]) => !intended.includes(name)));
  const missing = [...names, ...Object.keys(wanted).filter(isOfShop)].filter(
    (name) => name in wanted && !(name in now.state) && name !== "token-issued",
  );
  const lost = unique(missing.map((name) => (has(now.state, recordOf(name)) ? name : recordOf(name))));
  const { comesBack } = await snapkeep.execute("datacenters.pick", { ...dc, snapshotId: good.id });
  const groups = comesBack.filter(({ isPreselected }) => isPreselected);
  const selections = groups.flatMap((group) => group.selections);
  const { written, leftOut } = await judgePlan(
    { ...planCase, wanted },
    await planCase.restores.beginPlan(selections),
    lost,
  );
  expect(written).not.toContain("token-management");
  // Tokens that others have replaced are no loss.
  expect(
    lost.filter((name) => !name.startsWith("token") && !written.includes(name)),
    "lost, but not restored",
  ).toEqual([]);
  // The button counts a gateway once, however many services it has lost.
  const counted = unique(written.map((name) => (name.includes("gateway") ? recordOf(name) : name)));
  expect(
    groups.reduce((sum, { count }) => sum + count, 0),
    "the button's number",
  ).toBe(counted.length + leftOut.length);
}

async function restoreDifferences(scene: Scene): Promise<void> {
  const { snapkeep, good, bad, now, planCase, isTicked } = scene;
  const { id } = await snapkeep.execute("comparisons.start", { a: { snapshotId: good.id }, b: dc });
  await waitFor("the comparison", async () => (await snapkeep.execute("comparisons.get", { id })).summary);
  const request = { id, changedIn: bad.id };
  const { groups } = await snapkeep.execute("comparisons.restorable", request);
  const all = groups.flatMap(({ items, fate }) => items.map((item) => ({ ...item, fate })));
  const namesOf = (items: typeof all) => items.flatMap(({ label }) => namesIn(label)).sort();

  expect(
    groups.filter(({ isPreselected }) => isPreselected),
    "preselected",
  ).toEqual([]);
  const isHotfix = (key: string): boolean =>
    key in now.state && (key in good.state || key in bad.state) && differs(bad.state, now.state, key);
  const keysOf = (items: typeof all) => namesOf(items).filter((name) => /^(?:app|team)\//.test(name));
  expect(keysOf(all.filter(({ fate }) => fate === "rewritten")), "rewritten").toEqual(
    keysOf(all).filter(isHotfix),
  );

  const ticked = all.filter((_, at) => isTicked(at));
  const rewritten = await scene.writeWhileListed();
  const atPlan = await read();
  const plan = await snapkeep.execute("recoveries.planDifferences", {
    ...request,
    ...dc,
    items: ticked.map((item) => item.id),
  });
  const { written, leftOut } = await judgePlan(planCase, plan.id, namesOf(ticked));
  const isRepaired = (record: string) => rewritten.includes(record) && !differs(good.state, atPlan, record);
  const selected = namesOf(ticked).filter((record) => !isRepaired(record));
  expect(
    [...written, ...leftOut].filter((record) => !isRepaired(record)).sort(),
    "the button's changes",
  ).toEqual(selected);
  expect(
    written.filter((record) => differs(now.state, atPlan, record)),
    "overwritten, but never listed",
  ).toEqual([]);
  expect(
    leftOut.filter((record) => !rewritten.includes(record) && record !== "token-management"),
    "left out",
  ).toEqual([]);
  expect(written).not.toContain("token-management");
}

const kinds: Record<string, RestorableKind> = {
  policy: "acl-policy",
  role: "acl-role",
  token: "acl-token",
  method: "acl-auth-method",
  rule: "acl-binding-rule",
  query: "prepared-query",
};

async function restoreSelection({ good, planCase, isTicked }: Scene): Promise<void> {
  const chosen = names.filter(
    (name, at) => name in good.state && (!isTicked(at) || name.startsWith("team/")),
  );
  const selected = unique([...chosen.map(recordOf), "proxy-defaults/global"]);
  const selections = selected.map((name): PartialRestoreSelection => {
    if (name.startsWith("team/")) return { prefix: "team/" };
    if (name.startsWith("app/")) return { keyId: Buffer.from(name).toString("base64url") };
    const identity = good.ids.get(name);
    if (identity === undefined) return { kind: "config-entry", identity: name };
    return { kind: kinds[name.split("-")[0] ?? ""] ?? "intention", identity };
  });
  const before = await read();
  const { written } = await judgePlan(planCase, await planCase.restores.beginPlan(selections), selected);
  expect(written.sort()).toEqual(selected.filter((name) => differs(good.state, before, name)));
}

// Starting Consul for each of a soak's seeds would take longer than its story, so each of them stands for twenty.
const firstSeed = (fc.readConfigureGlobal().seed ?? 0) * 20;
const seeds = Array.from({ length: isSoaking ? 20 : 2 }, (_, at) => firstSeed + at);

it.each(seeds)(
  "each way restores its selection, changes nothing else, and can be undone (seed %i)",
  async (seed) => {
    const property = fc.property(stories, async (story) => {
      const snapkeep = await startRuntime({
        consulAddress: consul.server.httpAddress,
        token: consul.target().token,
        clock,
      });
      try {
        const scene = await playStory(snapkeep, story);
        for (const way of [restoreLoss, restoreDifferences, restoreSelection]) await way(scene);
      } finally {
        await snapkeep.remove();
      }
    });
    await fc.assert(property, {
      seed,
      numRuns: 1,
      plugins: [fc.unbiased(), fc.defaultReporter({ includeErrorInReport: true })],
      endOnFailure: true,
    });
  },
);
