// @ts-nocheck
import path from "node:path";
import { bundleInto } from "../lib/build/bundle.ts";
import { timeCommand } from "./commands.ts";
import { computeMedian, toRow } from "./statistics.ts";

const targetSeconds = 1.5;

/** Finds the changes between two snapshots of a million keys from their indexes. The first archive stays in `file`. */
export async function measureChanges({ runs, folder, file }, step) {
  // The folder has no packages next to it.
  await bundleInto(folder, { changes: "scripts/bench/changes.ts", keys: "scripts/bench/many-keys.ts" });
  const run = (program, ...args) =>
    timeCommand(process.execPath, [path.join(folder, program), ...args], { env: { NODE_ENV: "production" } });
  const indexes = [];
  for (const [version, archive] of Object.entries({ first: file, next: `${file}.next` })) {
    step.detail(`writing the ${version} snapshot`);
    await run("keys.mjs", archive, version);
    await run("changes.mjs", "index", archive, `${archive}.contents`);
    indexes.push(`${archive}.contents`);
  }
  const results = [];
  for (let round = 0; round < runs; round++)
    results.push(JSON.parse((await run("changes.mjs", "summarize", ...indexes)).output));
  const seconds = computeMedian(results.map(({ cpuMs }) => cpuMs)) / 1_000;
  const peakMb = Math.max(...results.map(({ peakBytes }) => peakBytes)) / 1e6;
  const [{ changed, removed }] = results[0].kinds;
  const name = "a million keys, what changed";
  const time = `${seconds.toFixed(2)} s of one core's time`;
  return [
    toRow({
      name,
      ours: time,
      target: { text: `< ${targetSeconds} s`, isMet: seconds < targetSeconds },
      note: `It found ${changed} changed and ${removed} removed keys; its memory peaks at ${peakMb.toFixed(0)} MB.`,
    }),
  ];
}
