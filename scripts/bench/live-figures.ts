import type { Variables } from "../lib/run.ts";
import { runForResults } from "./commands.ts";
import type { LiveCheckCost, LiveCheckResult } from "./live.ts";
import { type BenchFigure, toRow } from "./statistics.ts";

const targetPercent = 0.5;

function toFigure(name: string, { consulMs, snapkeepMs, wallMs, grownMb }: LiveCheckCost): BenchFigure {
  // As in core/inspect/changes/deletion-check/pace.ts. Other work on this host must not lengthen the pause, and so lower the share.
  const everyMs = Math.max(60_000, 200 * Math.min(wallMs, consulMs + snapkeepMs));
  const toPercent = (ms: number) => (100 * ms) / everyMs;
  const formatTime = (ms: number) => `${ms.toFixed(0)} ms, ${toPercent(ms).toFixed(2)}%`;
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
export async function measureLive({
  runs,
  sizes,
  environment,
}: {
  runs: number;
  sizes: number[];
  environment: Variables;
}): Promise<BenchFigure[]> {
  const results = await runForResults<LiveCheckResult[]>(
    "live.ts",
    [runs, ...sizes],
    environment,
    "The live check could not be measured",
  );
  return results.flatMap(({ keys, quiet, busy }) => [
    toFigure(`live check, ${keys.toLocaleString("en-US")} keys, no writes`, quiet),
    toFigure(`live check, ${keys.toLocaleString("en-US")} keys, other names`, busy),
  ]);
}
