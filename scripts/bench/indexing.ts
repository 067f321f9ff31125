// Works in a separate process, so that its processor time and peak memory can be measured.
// `write ARCHIVE KEYS BYTES` writes an archive with so many values of that size. `index ARCHIVE JOB` verifies and indexes
// it as an archive thread does. JOB is the bundled `verify-job.ts` of any checkout.
import { createHash } from "node:crypto";
import { createReadStream, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import type { VerifyJobResult } from "#core/engine/archive/thread/messages.ts";
import type { startVerifyJob } from "#core/engine/archive/thread/verify-job.ts";
import { encodeMsgpack, kvsEntry, writeArchive } from "#testing/data/archive-writer.ts";

const [task, archive = "", ...args] = process.argv.slice(2);
const kvsType = Buffer.from([2]);

function write(keys: number, valueBytes: number): void {
  const pieces = [encodeMsgpack({ LastIndex: keys })];
  for (let at = 0; at < keys; at += 1) {
    const digits = String(at).padStart(6, "0");
    // Text that gzip reduces to about a half.
    const value = createHash("shake128", { outputLength: valueBytes / 2 })
      .update(digits)
      .digest("hex");
    const key = `config/app-${digits.slice(0, 4)}/key-${digits.slice(4)}`;
    pieces.push(kvsType, encodeMsgpack(kvsEntry(key, Buffer.from(value), at + 1)));
  }
  writeFileSync(archive, writeArchive({ state: Buffer.concat(pieces.splice(0)), gzipLevel: 1 }));
}

async function index(jobFile: string): Promise<void> {
  const jobModule: { startVerifyJob: typeof startVerifyJob } = await import(pathToFileURL(jobFile).href);
  let indexBytes = 0;
  const ignore = () => undefined;
  const put = (bytes: Uint8Array): void => {
    indexBytes += bytes.length;
  };
  const cpuBefore = process.cpuUsage();
  const job = jobModule.startVerifyJob(
    { kind: "verify", index: { fingerprintKey: "a key for the bench" } },
    { put, flush: ignore, onWritten: ignore, waitForDrain: ignore },
  );
  for await (const chunk of createReadStream(archive, { highWaterMark: 256 * 1024 }))
    await job.write(0, chunk);
  job.end(0);
  const { isIndexed, report } = (await job.result) as VerifyJobResult;
  if (!isIndexed) throw new Error(`The archive wasn't indexed: ${JSON.stringify(report.findings)}`);
  const { user, system } = process.cpuUsage(cpuBefore);
  const peakBytes = process.resourceUsage().maxRSS * 1024;
  process.stdout.write(JSON.stringify({ cpuMs: (user + system) / 1_000, peakBytes, indexBytes }));
}

if (task === "write") write(Number(args[0]), Number(args[1]));
else await index(args[0] ?? "");
