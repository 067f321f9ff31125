import { realpath } from "node:fs/promises";
import path from "node:path";
import type { DriverConfig } from "#core/engine/storage/contract.ts";
import { AppError } from "#core/kernel/errors.ts";

/** Follows links. A missing folder stays as written. */
const real = (folder: string): Promise<string> => realpath(folder).catch(() => path.resolve(folder));
const holds = (outer: string, inner: string): boolean =>
  `${inner}${path.sep}`.startsWith(`${outer}${path.sep}`);

/**
 * @throws AppError if a destination and the archive folder overlap, because each would mistake the other's files for
 * its own.
 */
export async function assertNoOverlap(config: DriverConfig, archivesFolder: string): Promise<void> {
  if (config.kind !== "folder") return;
  const [location, archives] = await Promise.all([real(config.path), real(archivesFolder)]);
  if (!holds(location, archives) && !holds(archives, location)) return;
  throw new AppError({
    code: "invalid_input",
    field: "config",
    userMessage: `Snapkeep stores its own archives in ${archives}. Choose a folder that doesn't overlap with it, on another disk.`,
  });
}
