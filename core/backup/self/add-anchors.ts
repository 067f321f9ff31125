import path from "node:path";
import { readAnchors } from "#core/platform/audit/index.ts";
import { anchorsName } from "./backup-file-names.ts";
import type { TarFile } from "./tar-file.ts";

/** Adds only the anchors of entries in the backup. A later one would look like a removed entry. */
export async function addAuditAnchorsToTar(
  tar: TarFile,
  dataFolder: string,
  lastEntry: number,
): Promise<void> {
  const anchors = (await readAnchors(path.join(dataFolder, anchorsName))).filter(
    ({ entry }) => entry <= lastEntry,
  );
  if (anchors.length > 0)
    await tar.addBytes(
      anchorsName,
      Buffer.from(anchors.map((anchor) => `${JSON.stringify(anchor)}\n`).join("")),
    );
}
