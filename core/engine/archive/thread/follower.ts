import { closeSync, openSync, readSync } from "node:fs";
import { unreadBytesMax } from "../container/gzip-reader.ts";
import type { RunningThreadJob } from "./job.ts";

const pieceBytes = 256 * 1024;
const ringBytes = unreadBytesMax;

/**
 * Reads a file while it is being written, as the first source of a job. The data is still in the system's cache, so a
 * synchronous read costs less than an asynchronous one.
 */
export function createGrowingFileReader(job: RunningThreadJob) {
  const ring = Buffer.allocUnsafeSlow(ringBytes);
  let file: number | null = null;
  let at = 0;
  let written = 0;
  let isWhole = false;
  let isReading = false;

  async function readWrittenBytes(from: number): Promise<void> {
    while (at < written) {
      const position = at % ringBytes;
      const bytesToRead = Math.min(pieceBytes, written - at, ringBytes - position);
      const bytes = readSync(from, ring, position, bytesToRead, at);
      if (bytes === 0) throw new Error("The file has fewer bytes than were written.");
      at += bytes;
      await job.write(0, ring.subarray(position, position + bytes));
    }
  }

  return {
    async onFileGrew(path: string, bytes: number, isLast: boolean): Promise<void> {
      written = bytes;
      isWhole = isLast;
      if (isReading) return;
      isReading = true;
      file ??= openSync(path, "r");
      await readWrittenBytes(file);
      isReading = false;
      if (!isWhole) return;
      closeSync(file);
      job.end(0);
    },
  };
}
