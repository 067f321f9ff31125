// Reads archives in a separate process, like the command, including its start-up time. The first argument is the task:
// verify, inspect, compare, index, changes, missing, or keys, which also measures the time to open a prefix.
import { createReadStream, writeFileSync } from "node:fs";
import { open as openFile } from "node:fs/promises";
import { findLastHolders, summarizeChanges } from "#core/engine/archive/changes/index.ts";
import { compareArchives } from "#core/engine/archive/compare/index.ts";
import { createContentsIndexWriter, openContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { inspectArchive, verifyArchive } from "#core/engine/archive/index.ts";

const open = (file: string) => createReadStream(file, { highWaterMark: 1024 * 1024 });
const [task = "verify", first = "", second = ""] = process.argv.slice(2);

async function verify() {
  const report = await verifyArchive(open(first));
  const { ok, findings, stateBytes, archiveBytes } = report;
  return { ok, findings, stateBytes, archiveBytes };
}

async function inspect() {
  const startedAt = performance.now();
  const cpuBefore = process.cpuUsage();
  const { report, inspection } = await inspectArchive(open(first));
  const cpu = process.cpuUsage(cpuBefore);
  return {
    ok: report.ok,
    findings: report.findings,
    records: report.records.total,
    keys: inspection.kv.count,
    insideMs: performance.now() - startedAt,
    cpuMs: (cpu.user + cpu.system) / 1_000,
  };
}

async function compare() {
  let differences = 0;
  const result = await compareArchives(
    () => open(first),
    () => open(second),
    {
      onDifference: () => {
        differences += 1;
      },
    },
  );
  return {
    ok: result.outcome === "compared",
    findings: result.reports.map((one) => one.findings),
    differences,
  };
}

/** Makes the index of an archive in memory. */
async function makeIndex(file: string) {
  const pieces: Uint8Array[] = [];
  const writer = createContentsIndexWriter({
    onBytes: (bytes) => pieces.push(bytes),
    fingerprintOf: () => "",
  });
  const report = await verifyArchive(open(file), { visitor: writer });
  writer.finish({ stateSha256: report.digests.stateSha256 ?? "", lastIndex: report.lastIndex ?? 0 });
  const index = Buffer.concat(pieces);
  const read = async (offset: number, length: number) => index.subarray(offset, offset + length);
  return { report, index, read };
}

/** Writes the index of an archive into a file, for `changes`. */
async function index() {
  const { report, index } = await makeIndex(first);
  writeFileSync(second, index);
  return { ok: report.ok, findings: report.findings };
}

async function openIndex(file: string) {
  const handle = await openFile(file);
  const read = async (offset: number, length: number) =>
    (await handle.read(Buffer.allocUnsafe(length), 0, length, offset)).buffer;
  return openContentsIndex({ bytes: (await handle.stat()).size, read }, { cacheBytes: 0 });
}

/** Finds the changes between the snapshots of two indexes. */
async function changes() {
  const [before, after] = [await openIndex(first), await openIndex(second)];
  const cpuBefore = process.cpuUsage();
  const { kinds } = await summarizeChanges(before, after);
  return { ok: true, findings: [], kinds, cpuMs: cpuSince(cpuBefore) };
}

/** Finds the keys of an index that are missing in an empty one. */
async function missing() {
  const [before, latest] = [await openIndex(first), await indexOfKeys(0)];
  const all = { keyId: "", text: "", isUtf8: true, isFolder: true };
  const cpuBefore = process.cpuUsage();
  const { keyPaths } = await findLastHolders(latest, [
    { source: first, keyPaths: [all], open: async () => before },
  ]);
  return { ok: true, findings: [], keys: keyPaths[0]?.keys, cpuMs: cpuSince(cpuBefore) };
}

/** Writes the index of a snapshot with this many keys of 500 kB. An index contains no values, so none are created. */
async function large() {
  const { index } = await indexOfKeys(Number(second));
  writeFileSync(first, index);
  return { ok: true, findings: [] };
}

async function indexOfKeys(count: number) {
  const pieces: Uint8Array[] = [];
  const writer = createContentsIndexWriter({
    onBytes: (bytes) => pieces.push(bytes),
    fingerprintOf: () => "",
  });
  const common = { type: 2, value: null, flags: 0n, lockIndex: 0, session: "", namespace: "", partition: "" };
  for (let at = 0; at < count; at++) {
    const key = Buffer.from(`large/key-${String(at).padStart(6, "0")}`);
    const range = { offset: 12 + at * 500_100, bytes: 500_100, valueBytes: 500_000 };
    writer.kv({ ...common, ...range, key, createIndex: at + 1, modifyIndex: at + 1 });
  }
  writer.finish({ stateSha256: "00".repeat(32), lastIndex: count });
  const index = Buffer.concat(pieces);
  const read = async (offset: number, length: number) => index.subarray(offset, offset + length);
  return { index, ...(await openContentsIndex({ bytes: index.length, read })) };
}

function cpuSince(before: NodeJS.CpuUsage): number {
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1_000;
}

/** Opens prefixes of an index in a random order, with only the directory in memory. */
async function keys() {
  const { report, index, read } = await makeIndex(first);
  const prefixes = second.split(",");
  const times: number[] = [];
  for (const prefix of prefixes) {
    const { kv } = await openContentsIndex({ bytes: index.length, read });
    const startedAt = performance.now();
    await kv.children(prefix, { limit: 200 });
    times.push(performance.now() - startedAt);
  }
  times.sort((a, b) => a - b);
  const at = (share: number) => times[Math.floor((times.length - 1) * share)];
  return { ok: report.ok, findings: report.findings, indexBytes: index.length, p50Ms: at(0.5), maxMs: at(1) };
}

const tasks: Record<string, () => Promise<object>> = {
  verify,
  inspect,
  compare,
  keys,
  index,
  changes,
  missing,
  large,
};
const answer = await tasks[task]?.();
process.stdout.write(JSON.stringify({ ...answer, peakBytes: process.resourceUsage().maxRSS * 1024 }));
