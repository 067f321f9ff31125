import { createReadStream, rmSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import path from "node:path";

export const openFileStream = (file: string) => createReadStream(file, { highWaterMark: 1024 * 1024 });

/** Provides the name for a temporary snapshot. It has the cluster's secrets, so it is also removed after Ctrl-C. */
export async function withScratchFile<Result>(work: (file: string) => Promise<Result>): Promise<Result> {
  const folder = await mkdtemp(path.join(tmpdir(), "snapkeep-check-"));
  const onExit = () => rmSync(folder, { recursive: true, force: true });
  process.on("exit", onExit);
  try {
    return await work(path.join(folder, "fresh.snap"));
  } finally {
    process.off("exit", onExit);
    await rm(folder, { recursive: true, force: true });
  }
}
