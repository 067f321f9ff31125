// Measures the key search in a history of real snapshots. Arguments: the numbers of rounds, keys and snapshots.
import type { FoundKeys } from "#core/inspect/changes/contract.ts";
import { startConsulServer } from "#testing/consul-cluster.ts";
import { deleteTree, writeKeys } from "#testing/fixtures/partial-restore-fixture.ts";
import { startRuntime } from "#testing/runtime.ts";

const [runs = 5, keys = 30_000, snapshots = 140] = process.argv.slice(2).map(Number);
const consul = await startConsulServer({ dev: true });
const target = consul.target();
const snapkeep = await startRuntime({ consulAddress: target.httpAddress });

const formatKey = (at: number): string => `apps/team-${at % 300}/settings/key-${at}.json`;

/** Each snapshot has lost a key. The oldest third is thinned as by retention, so its summaries don't help the search. */
async function takeHistory(): Promise<void> {
  const thinnedIds: string[] = [];
  for (let at = 0; at < snapshots; at += 1) {
    await snapkeep.takeIndexed();
    await deleteTree(target, formatKey(at));
    if (at < snapshots / 3) thinnedIds.push((await snapkeep.takeIndexed()).id);
  }
  await snapkeep.runtime.summarize();
  for (const id of thinnedIds) await snapkeep.execute("snapshots.delete", { id });
}

async function measure(q: string) {
  const cpuBefore = process.cpuUsage();
  const startedMs = performance.now();
  let page: FoundKeys = await snapkeep.execute("changes.findKeys", { q });
  const firstMs = performance.now() - startedMs;
  let matches = page.rows.length;
  while (page.nextCursor !== null) {
    page = await snapkeep.execute("changes.findKeys", { q, cursor: page.nextCursor });
    matches += page.rows.length;
  }
  if (matches === 0) throw new Error(`The search missed ${q}.`);
  const { user, system } = process.cpuUsage(cpuBefore);
  return { firstMs, wholeMs: performance.now() - startedMs, cpuMs: (user + system) / 1_000 };
}

await writeKeys(
  target,
  Array.from({ length: keys }, (_, at) => ({ key: formatKey(at), value: "x" })),
);
await takeHistory();
const searches = {
  "a key of the oldest snapshot": "key-0.json",
  "one folder": "team-299",
  "300 folders": "team",
};
export type SearchTimes = Awaited<ReturnType<typeof measure>>;
const results = [];
for (const [name, q] of Object.entries(searches)) {
  const rounds = [];
  for (let run = 0; run < runs; run += 1) rounds.push(await measure(q));
  results.push({ name, rounds });
}

console.log(JSON.stringify({ results }));
await snapkeep.remove();
await consul.stop();
