// @ts-nocheck
import { toRepoPath } from "../lib/paths.ts";
import { runNode } from "../lib/run.ts";
import { ScriptError } from "../lib/script-error.ts";
import { toRow } from "./statistics.ts";

const targetPercent = 0.5;

function toFigure(name, { consulMs, snapkeepMs, wallMs, grownMb }) {
  // As in core/inspect/changes/deletion-check/pace.ts. Other work on this host must not lengthen the pause, and so lower the share.
  const everyMs = Math.max(60_000, 200 * Math.min(wallMs, consulMs + snapkeepMs));
  const toPercent = (ms) => (100 * ms) / everyMs;
  const formatTime = (ms) => `${ms.toFixed(0)} ms, ${toPercent(ms).toFixed(2)}%`;
  const isMet = toPercent(Math.max(consulMs, snapkeepMs)) <= targetPercent;
  return toRow({
    name,
    ours: formatTime(snapkeepMs),
    rival: `Consul ${formatTime(consulMs)}`,
    target: { text: `≤ ${targetPercent}%`, isMet },
    note: `every ${(everyMs / 1_000).toFixed(0)} s; the fastest check took ${wallMs.toFixed(0)} ms; memory grew by ${grownMb.toFixed(0)} MB`,
  });
}

/** The CPU time of one live check, and its share of a core while no page is open. */
export async function measureLive({ runs, sizes, environment }) {
  const args = [toRepoPath("scripts", "bench", "live.ts"), ...[runs, ...sizes].map(String)];
  const { code, output } = await runNode(args, { env: environment });
  if (code !== 0) throw new ScriptError(`The live check could not be measured:\n${output.slice(-2_000)}`);
  const { results } = JSON.parse(output.slice(output.indexOf('{"results"')));
  return results.flatMap(({ keys, quiet, busy }) => [
    toFigure(`live check, ${keys.toLocaleString("en-US")} keys, no writes`, quiet),
    toFigure(`live check, ${keys.toLocaleString("en-US")} keys, other names`, busy),
  ]);
}
