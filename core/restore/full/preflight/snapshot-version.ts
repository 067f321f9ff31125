import type { Inspection } from "#core/engine/archive/contract.ts";
import { findSnapshotVersion, listCurrentServerVersions } from "#core/engine/archive/loadable/index.ts";
import { findNewestConsulVersion, findOldestConsulVersion } from "#core/kernel/consul/consul-version.ts";

/**
 * The version that may have written a snapshot. Its archive decides, because a stored label can be the version of
 * any of its servers.
 */
export function resolveSnapshotVersion(inspection: Inspection, label: string | null): string | null {
  const currentVersions = listCurrentServerVersions(inspection);
  return findNewestConsulVersion(
    currentVersions.length > 0
      ? currentVersions
      : [findSnapshotVersion(inspection), label].filter((version) => version !== null),
  );
}

/** The version that must be able to load a snapshot, from a snapshot of the target's live data. null unless it names all. */
export function findLiveVersion(live: Inspection): string | null {
  const versions = listCurrentServerVersions(live);
  return versions.length < live.servers.length ? null : findOldestConsulVersion(versions);
}
