// @ts-nocheck
import { toRepoPath } from "../lib/paths.ts";
import { runNode } from "../lib/run.ts";
import { ScriptError } from "../lib/script-error.ts";
import { computeMedian, toRow } from "./statistics.ts";

/** About as many as the default retention rules keep. */
const snapshots = 140;

/** The time until the key search first answers, and until it has searched every snapshot. */
export async function measureSearch({ runs, keys, environment }) {
  const args = [toRepoPath("scripts/bench/search.ts"), ...[runs, keys, snapshots].map(String)];
  const { code, output } = await runNode(args, { env: environment });
  if (code !== 0) throw new ScriptError(`The key search could not be measured:\n${output.slice(-2_000)}`);
  return JSON.parse(output.slice(output.indexOf('{"results"'))).results.map(({ name, rounds }) => {
    const formatMedian = (field) => `${computeMedian(rounds.map((round) => round[field])).toFixed(0)} ms`;
    return toRow({
      name: `searching ${snapshots} snapshots for ${name}`,
      ours: `first answer ${formatMedian("firstMs")}, whole ${formatMedian("wholeMs")}, CPU ${formatMedian("cpuMs")}`,
    });
  });
}
