import path from "node:path";
import { inRepo } from "../lib/paths.mjs";
import { runNode } from "../lib/run.mjs";
import { Trouble } from "../lib/trouble.mjs";

/**
 * Runs scripts/bench/many-snapshots.ts in a separate process from its sources, because it needs the database's native
 * code.
 */
async function runHistory({ snapshots, folder, environment }) {
  const program = inRepo("scripts", "bench", "many-snapshots.ts");
  const args = ["--import", "tsx", program, String(snapshots), path.join(folder, "history")];
  const { code, output } = await runNode(args, { env: environment });
  if (code !== 0) throw new Trouble(`The long history could not be measured:\n${output.slice(-2_000)}`);
  return JSON.parse(output.slice(output.indexOf("{")));
}

const times = ({ ms, cpuMs }) => `${ms} ms, of CPU ${cpuMs} ms`;

function figure(name, cells, target, isMet) {
  return { name, cells: [name, cells, "", "", target, isMet ? "pass" : "miss"], note: "" };
}

function onBoth(name, postgresql, sqlite) {
  const ratio = (postgresql.ms / Math.max(1, sqlite.ms)).toFixed(1);
  return { name, cells: [name, `${postgresql.ms} ms`, `SQLite ${sqlite.ms} ms`, ratio, "", ""], note: "" };
}

/** The start, the overview and the text search with a long history. */
export async function measureHistory(options) {
  const { start, overview, searches, keyHistory, sqlite, postgresql } = await runHistory(options);
  const slowest = Object.values(searches).reduce((a, b) => (b.cpuMs > a.cpuMs ? b : a));
  const of = `${options.snapshots} snapshots`;
  return [
    figure(`start with ${of}`, times(start), "< 5 s", start.cpuMs < 5_000),
    figure(`overview of ${of}`, times(overview), "< 50 ms", overview.cpuMs < 50),
    figure("a key over 1,000 snapshots of 100,000 keys", times(keyHistory), "< 1 s", keyHistory.ms < 1_000),
    figure(`text search over ${of}, the slowest of five`, times(slowest), "< 50 ms", slowest.cpuMs < 50),

    onBoth(`a page of ${of} on PostgreSQL`, postgresql.page, sqlite.page),
    onBoth("a change with its audit entry on PostgreSQL", postgresql.change, sqlite.change),
    figure(`moving ${of} to PostgreSQL`, times(postgresql.moved), "", true),
  ];
}
