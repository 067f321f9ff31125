// Works in a separate process, so that its peak memory can be measured.
// `index ARCHIVE INDEX` writes the index of an archive, and `summarize INDEX INDEX` finds the changes between two.
import { createReadStream, writeFileSync } from "node:fs";
import { open } from "node:fs/promises";
import { summarizeChanges } from "#core/engine/archive/changes/index.ts";
import {
  createContentsIndexWriter,
  createValueFingerprinter,
  openContentsIndex,
} from "#core/engine/archive/contents-index/index.ts";
import { verifySnapshotArchive } from "#core/engine/archive/index.ts";

const [task, first = "", second = ""] = process.argv.slice(2);

async function writeIndex(): Promise<void> {
  const pieces: Uint8Array[] = [];
  const writer = createContentsIndexWriter({
    onBytes: (bytes) => pieces.push(bytes),
    computeFingerprint: () => "",
    computeValueFingerprint: createValueFingerprinter("a key for the bench"),
  });
  const report = await verifySnapshotArchive(createReadStream(first), { visitor: writer, values: true });
  if (!report.ok) throw new Error(`The archive failed verification: ${JSON.stringify(report.findings)}`);
  writer.finish({ stateSha256: report.digests.stateSha256 ?? "", lastIndex: report.lastIndex ?? 0 });
  writeFileSync(second, Buffer.concat(pieces));
}

async function openIndex(file: string) {
  const handle = await open(file);
  const read = async (offset: number, length: number) =>
    (await handle.read(Buffer.allocUnsafe(length), 0, length, offset)).buffer;
  return openContentsIndex({ bytes: (await handle.stat()).size, read }, { cacheBytes: 0 });
}

async function summarize(): Promise<void> {
  const before = await openIndex(first);
  const after = await openIndex(second);
  const cpuBefore = process.cpuUsage();
  const { kinds } = await summarizeChanges(before, after);
  const { user, system } = process.cpuUsage(cpuBefore);
  const peakBytes = process.resourceUsage().maxRSS * 1024;
  process.stdout.write(JSON.stringify({ kinds, cpuMs: (user + system) / 1_000, peakBytes }));
}

await (task === "index" ? writeIndex() : summarize());
