import type { TestRuntime } from "./runtime.ts";

/** Whether the metrics have the size of the archive disk, which they leave out while its folder is missing. */
export async function hasArchiveDisk({ runtime }: TestRuntime): Promise<boolean> {
  const { text } = await runtime.metrics(null, {});
  return /^snapkeep_store_disk_bytes \d/m.test(text);
}
