import type { Driver } from "#core/engine/storage/index.ts";

/** Reads at most the first bytes of an object. @returns null if it doesn't exist. */
export async function readObjectStart(
  driver: Driver,
  name: string,
  bytesMax: number,
  version: string | null = null,
): Promise<Buffer | null> {
  const source = await driver.open(name, version);
  if (source === null) return null;
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of source) {
    chunks.push(chunk as Buffer);
    bytes += (chunk as Buffer).length;
    if (bytes >= bytesMax) break;
  }
  return Buffer.concat(chunks).subarray(0, bytesMax);
}
