import { toRow } from "../statistics.mjs";

const targets = { peakBytes: 350e6, pauseMs: 100, readMs: 200, memorySpread: 1.15, growth: 10 };
/** These read a period of the user's choice, or simulate a year. No page waits for them. */
const longReads = ["evidence.report", "audit.export", "retention.preview", "copies.preview"];
/** Snapkeep rejects calls if there is nothing to approve, undo or cancel. Any other error is a fault. */
const rejections = ["not_found", "conflict", "invalid_input", "forbidden"];
/** Shorter times vary too much for a ratio. */
const shortestMs = 50;

const megabytes = (bytes) => `${(bytes / 1e6).toFixed(0)} MB`;
const count = (number) => number.toLocaleString("en-US");
const worst = (laps, of) => laps.toSorted((a, b) => of(b) - of(a));

/** The worst lap by one of its times. The note names all that miss the target. */
function byTime(name, laps, { ms, cpuMs, targetMs }) {
  const text = (lap) => `${lap[ms].toFixed(0)} ms, of CPU ${lap[cpuMs].toFixed(0)} ms (${lap.name})`;
  const sorted = worst(laps, (lap) => lap[ms]);
  const missed = sorted.filter((lap) => lap[ms] > targetMs);
  return row(
    name,
    text(sorted[0]),
    [`< ${targetMs} ms`, missed.length === 0],
    missed.slice(0, 12).map(text).join("; "),
  );
}

/** @param {[string, boolean] | null} target */
function row(name, value, target = null, note = "") {
  return toRow({ name, ours: value, target: target && { text: target[0], isMet: target[1] }, note });
}

function sizeRow(name, { sizes: { snapshots, copies, runs, auditEntries, tables }, backupBytes }) {
  const bytes = tables.reduce((sum, table) => sum + table.bytes, 0);
  const rows = `${count(snapshots)} snapshots, ${count(copies)} copies, ${count(runs)} runs, ${count(auditEntries)} audit entries`;
  const largest = tables.slice(0, 7).map((one) => `${one.table} ${megabytes(one.bytes)}`);
  const backup = backupBytes === 0 ? "" : `, a whole backup ${megabytes(backupBytes)}`;
  return row(name, `${megabytes(bytes)}${backup}`, null, `${rows}; ${largest.join(", ")}`);
}

/** The figures of one database. */
export function toRows({ database, rounds: [year, tenfold], isLimited }) {
  const of = (what) => `fleet on ${database}: ${what}`;
  const serving = year.laps.filter(({ kind }) => kind !== "start");
  const reads = serving.filter(({ kind, name }) => kind === "read" && !longReads.includes(name));
  const rejected = serving.filter(({ error }) => rejections.includes(error?.code)).map(({ name }) => name);
  const failed = [...year.laps, ...tenfold.laps]
    .filter(({ error }) => error && !rejections.includes(error.code))
    .map(({ name, error }) => `${name}: ${error.text.slice(0, 200)}`);
  const operations = serving.filter(({ kind }) => kind === "read" || kind === "change");
  const growthOf = ({ name, ms }) => ms / Math.max(shortestMs, year.laps.find((lap) => lap.name === name).ms);
  const [grown] = worst(tenfold.laps, growthOf);
  const spread = tenfold.peakBytes / year.peakBytes;
  const limit = isLimited ? "under a limit of 512 MB" : "without a limit, because no cgroup could be created";
  return [
    sizeRow(of("database"), year),
    row(of("failed steps"), String(failed.length), ["0", failed.length === 0], failed.join("; ")),
    row(of("operations"), `${operations.length}, ${rejected.length} rejected`, null, rejected.join(", ")),
    row(
      of("memory"),
      megabytes(year.peakBytes),
      [`< ${megabytes(targets.peakBytes)}`, year.peakBytes < targets.peakBytes],
      limit,
    ),
    byTime(of("longest pause"), serving, { ms: "pauseMs", cpuMs: "pauseCpuMs", targetMs: targets.pauseMs }),
    byTime(of("slowest read"), reads, { ms: "ms", cpuMs: "cpuMs", targetMs: targets.readMs }),
    sizeRow(of("tenfold, database"), tenfold),
    row(of("tenfold, memory"), `${megabytes(tenfold.peakBytes)}, ${spread.toFixed(2)} times`, [
      `≤ ${targets.memorySpread}`,
      spread <= targets.memorySpread,
    ]),
    row(of("tenfold, time"), `${growthOf(grown).toFixed(1)} times (${grown.name})`, [
      `≤ ${targets.growth}`,
      growthOf(grown) <= targets.growth,
    ]),
  ];
}
