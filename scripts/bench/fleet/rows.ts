import type { LapTimes } from "../inside.ts";
import { type BenchFigure, toRow } from "../statistics.ts";
import type { FleetLap } from "./round.ts";
import type { FleetSizes } from "./sizes.ts";

export type FleetRound = { laps: FleetLap[]; peakBytes: number; sizes: FleetSizes; backupBytes: number };

const targets = { peakBytes: 350e6, pauseMs: 100, readMs: 200, memorySpread: 1.15, growth: 10 };
/** These read a period of the user's choice, or simulate a year. No page waits for them. */
const longReads = ["evidence.report", "audit.export", "retention.preview", "copies.preview"];
/** Snapkeep rejects calls if there is nothing to approve, undo or cancel. Any other error is a fault. */
const rejections = ["not_found", "conflict", "invalid_input", "forbidden"];
/** Shorter times vary too much for a ratio. */
const shortestMs = 50;

const formatMegabytes = (bytes: number): string => `${(bytes / 1e6).toFixed(0)} MB`;
const formatCount = (number: number | bigint): string => number.toLocaleString("en-US");
const sortWorstFirst = (laps: FleetLap[], getValue: (lap: FleetLap) => number): FleetLap[] =>
  laps.toSorted((a, b) => getValue(b) - getValue(a));

/** The worst lap by one of its times. The note names all that miss the target. */
function toTimeRow(
  name: string,
  laps: FleetLap[],
  { ms, cpuMs, targetMs }: { ms: keyof LapTimes; cpuMs: keyof LapTimes; targetMs: number },
): BenchFigure {
  const formatLap = (lap: FleetLap) =>
    `${lap[ms].toFixed(0)} ms, of CPU ${lap[cpuMs].toFixed(0)} ms (${lap.name})`;
  const sorted = sortWorstFirst(laps, (lap) => lap[ms]);
  const missed = sorted.filter((lap) => lap[ms] > targetMs);
  return toFleetRow(
    name,
    sorted.map(formatLap)[0] ?? "",
    [`< ${targetMs} ms`, missed.length === 0],
    missed.slice(0, 12).map(formatLap).join("; "),
  );
}

function toFleetRow(
  name: string,
  value: string,
  target: [string, boolean] | null = null,
  note = "",
): BenchFigure {
  return toRow({ name, ours: value, target: target && { text: target[0], isMet: target[1] }, note });
}

function toSizeRow(
  name: string,
  { sizes: { snapshots, copies, runs, auditEntries, tables }, backupBytes }: FleetRound,
): BenchFigure {
  const bytes = tables.reduce((sum, table) => sum + table.bytes, 0);
  const rows = `${formatCount(snapshots)} snapshots, ${formatCount(copies)} copies, ${formatCount(runs)} runs, ${formatCount(auditEntries)} audit entries`;
  const largest = tables.slice(0, 7).map((entry) => `${entry.table} ${formatMegabytes(entry.bytes)}`);
  const backup = backupBytes === 0 ? "" : `, a whole backup ${formatMegabytes(backupBytes)}`;
  return toFleetRow(name, `${formatMegabytes(bytes)}${backup}`, null, `${rows}; ${largest.join(", ")}`);
}

/** The figures of one database. */
export function toRows(database: string, [year, tenfold]: FleetRound[], isLimited: boolean): BenchFigure[] {
  if (year === undefined || tenfold === undefined) throw new Error("The fleet needs two rounds.");
  const formatName = (what: string) => `fleet on ${database}: ${what}`;
  const serving = year.laps.filter(({ kind }) => kind !== "start");
  const reads = serving.filter(({ kind, name }) => kind === "read" && !longReads.includes(name));
  const rejected = serving
    .filter(({ error }) => rejections.includes(error?.code ?? ""))
    .map(({ name }) => name);
  const failed = [...year.laps, ...tenfold.laps]
    .filter(({ error }) => error && !rejections.includes(error.code ?? ""))
    .map(({ name, error }) => `${name}: ${error?.text.slice(0, 200)}`);
  const operations = serving.filter(({ kind }) => kind === "read" || kind === "change");
  const computeGrowth = ({ name, ms }: FleetLap) =>
    ms / Math.max(shortestMs, year.laps.find((lap) => lap.name === name)?.ms ?? 0);
  const [grown] = sortWorstFirst(tenfold.laps, computeGrowth);
  const growth = Math.max(...tenfold.laps.map(computeGrowth));
  const spread = tenfold.peakBytes / year.peakBytes;
  const limit = isLimited ? "under a limit of 512 MB" : "without a limit, because no cgroup could be created";
  return [
    toSizeRow(formatName("database"), year),
    toFleetRow(
      formatName("failed steps"),
      String(failed.length),
      ["0", failed.length === 0],
      failed.join("; "),
    ),
    toFleetRow(
      formatName("operations"),
      `${operations.length}, ${rejected.length} rejected`,
      null,
      rejected.join(", "),
    ),
    toFleetRow(
      formatName("memory"),
      formatMegabytes(year.peakBytes),
      [`< ${formatMegabytes(targets.peakBytes)}`, year.peakBytes < targets.peakBytes],
      limit,
    ),
    toTimeRow(formatName("longest pause"), serving, {
      ms: "pauseMs",
      cpuMs: "pauseCpuMs",
      targetMs: targets.pauseMs,
    }),
    toTimeRow(formatName("slowest read"), reads, { ms: "ms", cpuMs: "cpuMs", targetMs: targets.readMs }),
    toSizeRow(formatName("tenfold, database"), tenfold),
    toFleetRow(
      formatName("tenfold, memory"),
      `${formatMegabytes(tenfold.peakBytes)}, ${spread.toFixed(2)} times`,
      [`≤ ${targets.memorySpread}`, spread <= targets.memorySpread],
    ),
    toFleetRow(formatName("tenfold, time"), `${growth.toFixed(1)} times (${grown?.name})`, [
      `≤ ${targets.growth}`,
      growth <= targets.growth,
    ]),
  ];
}
