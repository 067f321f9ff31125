import { copyFileSync, linkSync, mkdirSync } from "node:fs";
import path from "node:path";
import { buildCopyObjectName } from "#core/backup/destinations/copying/object-name.ts";
import type { Rows, Slot } from "./seed-rows.ts";

/** Makes files with the content of a real one, as hard links. A file can only have some ten thousand of them. */
function createLinker(file: string): (to: string) => void {
  let first = file;
  let count = 0;
  return (to) => {
    if (count % 30_000 === 0) {
      copyFileSync(file, to);
      first = to;
    } else linkSync(first, to);
    count += 1;
  };
}

/** Adds archives with their indexes, and copies. Each destination is a folder of its name beside the data folder. */
export function addFiles(
  { real, datacenters, destinationNames }: Rows,
  dataFolder: string,
  { stored, copied }: { stored: readonly Slot[]; copied: readonly Slot[] },
): void {
  const toArchivePath = (name: string): string => path.join(dataFolder, "archives", name);
  for (const ending of [".snap", ".contents"]) {
    const link = createLinker(toArchivePath(`${real.id}${ending}`));
    for (const { suffix } of datacenters)
      for (const { id } of stored) link(toArchivePath(`${id}${suffix}${ending}`));
  }
  const link = createLinker(toArchivePath(`${real.id}.snap`));
  for (const destination of destinationNames)
    for (const { suffix, clusterName } of datacenters) {
      const folder = path.join(dataFolder, "..", destination);
      mkdirSync(path.join(folder, clusterName, "dc1"), { recursive: true });
      for (const { id, atMs } of copied) {
        const takenAt = new Date(atMs).toISOString();
        link(
          path.join(
            folder,
            buildCopyObjectName({ id: `${id}${suffix}`, clusterName, datacenter: "dc1", takenAt }),
          ),
        );
      }
    }
}
