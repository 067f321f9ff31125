// Restores a deleted prefix from a snapshot, in turns with `consul kv import` of the same keys into the same server.
// Arguments: the number of keys and of rounds. Prints all times in ms.
import { writeFileSync } from "node:fs";
import path from "node:path";
import { runConsul } from "#testing/consul/consul-cli.ts";
import { startConsulServer } from "#testing/consul-cluster.ts";
import {
  deleteTree,
  partialRestoreWords,
  readTree,
  writeKeys,
} from "#testing/fixtures/partial-restore-fixture.ts";
import { makeTempFolder } from "#testing/leftovers.ts";
import { startRuntime } from "#testing/runtime.ts";

const [keyCount = 10_000, runs = 3] = process.argv.slice(2).map(Number);
const valueBytes = 200;

const consul = await startConsulServer();
const target = consul.target();
const keys = Array.from({ length: keyCount }, (_, at) => ({
  key: `bench/${Math.floor(at / 100)}/key-${at}`,
  value: Buffer.alloc(valueBytes, at % 251),
}));
await writeKeys(target, keys);
const snapkeep = await startRuntime({ consulAddress: target.httpAddress });
const { id: snapshotId } = await snapkeep.take();
const words = partialRestoreWords(() => snapkeep, snapshotId);
const file = path.join(makeTempFolder("snapkeep-bench-recover-"), "export.json");
// The format of `consul kv export`.
writeFileSync(
  file,
  JSON.stringify(keys.map(({ key, value }) => ({ key, flags: 0, value: value.toString("base64") }))),
);

async function timed(work: () => Promise<unknown>): Promise<number> {
  const startedMs = performance.now();
  await work();
  return performance.now() - startedMs;
}

/** An incomplete result must not count. */
async function assertAllThere(): Promise<void> {
  const { size } = await readTree(target, "bench/");
  if (size !== keyCount) throw new Error(`${size} of ${keyCount} keys are there.`);
}

const times = { plan: [] as number[], apply: [] as number[], whole: [] as number[], import: [] as number[] };

async function restorePart(): Promise<void> {
  await deleteTree(target, "bench/");
  let id = "";
  const planMs = await timed(async () => {
    ({ id } = await words.plan([{ prefix: "bench/" }]));
  });
  const applyMs = await timed(() => words.apply(id));
  await assertAllThere();
  times.plan.push(planMs);
  times.apply.push(applyMs);
  times.whole.push(planMs + applyMs);
}

async function rival(): Promise<void> {
  await deleteTree(target, "bench/");
  times.import.push(await timed(() => runConsul(["kv", "import", `@${file}`], target)));
  await assertAllThere();
}

for (let run = 0; run < runs; run += 1) {
  for (const work of run % 2 === 0 ? [restorePart, rival] : [rival, restorePart]) await work();
}

console.log(JSON.stringify(times));
await snapkeep.remove();
await consul.stop();
