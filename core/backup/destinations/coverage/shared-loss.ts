import { readFile } from "node:fs/promises";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { DestinationKind, DriverConfig } from "#core/engine/storage/contract.ts";
import { resolveRealFolder } from "#core/engine/storage/index.ts";
import { createOneJobPerKey } from "#core/kernel/concurrency/one-job-per-key.ts";
import type { SharedLoss } from "../names.ts";

/** A folder on an unavailable file server never responds. */
const lookupTimeoutMs = 200;
/**
 * Unlisted types count as a disk of this host, so that no copy looks safer than it is. That includes rclone, whose write
 * cache can keep a copy here and still read it back.
 */
const remoteFileSystems = new Set(
  ["nfs", "nfs4", "cifs", "smb3", "ceph", "glusterfs", "lustre", "gpfs", "beegfs", "afs"].concat(
    ["sshfs", "glusterfs", "ceph", "ceph-fuse", "s3fs", "juicefs", "gcsfuse", "blobfuse2"].map(
      (program) => `fuse.${program}`,
    ),
  ),
);

type Mount = { point: string; device: string; type: string };

/** The file system that a folder is on, by Linux's table of mounts (proc_pid_mountinfo(5)). */
export function findMountInTable(folder: string, table: string): Mount | null {
  let deepestMount: Mount | null = null;
  for (const line of table.split("\n")) {
    const [, device, escapedPoint, type] = /^\d+ \d+ (\S+) \S+ (\S+) .* - (\S+) /.exec(line) ?? [];
    if (device === undefined || escapedPoint === undefined || type === undefined) continue;
    const point = escapedPoint.replace(/\\(\d{3})/g, (_, octal: string) =>
      String.fromCharCode(Number.parseInt(octal, 8)),
    );
    const isAbove = point === "/" || folder === point || folder.startsWith(`${point}/`);
    // The later of two mounts at the same path hides the other.
    if (isAbove && point.length >= (deepestMount?.point.length ?? 0)) deepestMount = { point, device, type };
  }
  return deepestMount;
}

/** Finds the file system of a folder. Only Linux shows it. */
export function createMountFinder() {
  const pendingLookups = createOneJobPerKey<string>();

  /** Follows links. Pages ask often, so they share one request per folder. */
  function resolveRealPath(folder: string): Promise<string> {
    const absolutePath = path.resolve(folder);
    const lookup = pendingLookups.startUnlessBusy(absolutePath, () =>
      resolveRealFolder(absolutePath).catch(() => absolutePath),
    );
    return Promise.race([lookup, sleep(lookupTimeoutMs, absolutePath, { ref: false })]);
  }

  return async (folder: string): Promise<Mount | null> =>
    findMountInTable(
      await resolveRealPath(folder),
      await readFile("/proc/self/mountinfo", "utf8").catch(() => ""),
    );
}

/** Finds out whether copies would be lost together with the archives. An unknown disk counts as a part of this host. */
export function createSameDiskOrHostDetector(archivesFolder: string, findMount = createMountFinder()) {
  return async (kind: DestinationKind, config: DriverConfig | null): Promise<SharedLoss | null> => {
    if (kind !== "folder") return null;
    if (config?.kind !== "folder") return "host";
    const [disk, archiveDisk] = await Promise.all([findMount(config.path), findMount(archivesFolder)]);
    if (disk === null) return "host";
    if (disk.device === archiveDisk?.device) return "disk";
    return remoteFileSystems.has(disk.type) ? null : "host";
  };
}
