import path from "node:path";
import type { DriverConfig } from "#core/engine/storage/contract.ts";
import { resolveRealFolder } from "#core/engine/storage/index.ts";
import { createFieldError } from "#core/kernel/errors.ts";

/** With an aborted signal, it only waits for a moment. */
const resolveRealPathOrKeep = (folder: string): Promise<string> =>
  resolveRealFolder(folder, AbortSignal.abort()).catch(() => path.resolve(folder));
const containsFolder = (outer: string, inner: string): boolean =>
  `${inner}${path.sep}`.startsWith(`${outer}${path.sep}`);

/**
 * @throws AppError if a destination and the archive folder overlap, because each would mistake the other's files for
 * its own. Also if the folder doesn't respond, except for the settings file, which must not keep Snapkeep from
 * starting. Its path is then compared as written.
 */
export async function assertNoOverlap(
  config: DriverConfig,
  archivesFolder: string,
  { isSystem = false } = {},
): Promise<void> {
  if (config.kind !== "folder") return;
  const resolveFolder = isSystem ? resolveRealPathOrKeep : resolveRealFolder;
  const [location, archives] = await Promise.all([resolveFolder(config.path), resolveFolder(archivesFolder)]);
  if (!containsFolder(location, archives) && !containsFolder(archives, location)) return;
  throw createFieldError(
    "config",
    `Snapkeep stores its own archives in ${archives}. Choose a folder that doesn't overlap with it, on another disk.`,
  );
}
