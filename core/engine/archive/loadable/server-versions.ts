import { findNewestConsulVersion } from "#core/kernel/consul/consul-version.ts";
import type { Inspection } from "../inspect/contract.ts";
import { findUnknownRecords } from "./unknown-records.ts";

/** Only the raft configuration counts, because the catalog also has the servers that left days ago. */
const listRaftServerVersions = ({ servers }: Pick<Inspection, "servers">): string[] =>
  servers.map(({ version }) => version).filter((version) => version !== null);

/** The version of a snapshot is the newest among its servers. null: its catalog names none of them. */
export const findSnapshotVersion = (inspection: Pick<Inspection, "servers"> | null): string | null =>
  inspection && findNewestConsulVersion(listRaftServerVersions(inspection));

/**
 * The versions that the servers ran when they wrote an archive. After a restore, the catalog has the restored
 * snapshot's versions until the leader corrects them. So they don't count if the newest can't have written the archive.
 */
export function listCurrentServerVersions(
  inspection: Pick<Inspection, "servers" | "types" | "configEntriesByKind">,
): string[] {
  const newestVersion = findSnapshotVersion(inspection);
  if (newestVersion === null) return [];
  const { refused } = findUnknownRecords({
    types: inspection.types,
    configKinds: inspection.configEntriesByKind.names.map(({ name }) => name),
    snapshotVersion: null,
    targetVersion: newestVersion,
  });
  return refused.length === 0 ? listRaftServerVersions(inspection) : [];
}
