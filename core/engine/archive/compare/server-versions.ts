import { findNewestConsulVersion } from "#core/kernel/consul/consul-version.ts";
import type { SnapshotMeta } from "../contract.ts";
import { getMapField, getTextField } from "../records/identity.ts";
import type { OtherRecord } from "../records/visitor.ts";

/** A cluster has three to seven servers, and only their versions are needed. */
const nodesMax = 100_000;

/** Collects the Consul version of each node, to find out which version wrote a snapshot. */
export function createServerVersions() {
  const versions = new Map<string, string>();
  return {
    add(record: OtherRecord): void {
      const version = findConsulVersionInRecord(record);
      if (version !== "" && versions.size < nodesMax) {
        versions.set(getTextField(record.fields, "ID"), version);
      }
    },
    /** The latest version among the servers of the raft configuration, or null if the catalog doesn't contain it. */
    findNewestServerVersion(meta: SnapshotMeta | null): string | null {
      const serverVersions = (meta?.servers ?? [])
        .map(({ id }) => versions.get(id))
        .filter((version) => version !== undefined);
      return findNewestConsulVersion(serverVersions);
    },
  };
}

/** The Consul version of a record's node, or an empty string if the record doesn't name it. */
export function findConsulVersionInRecord({ kind, fields }: OtherRecord): string {
  if (kind === "node") return getTextField(getMapField(fields, "NodeMeta"), "consul-version");
  const service = kind === "service" ? getMapField(fields, "Service") : null;
  return getTextField(service, "Service") === "consul"
    ? getTextField(getMapField(service, "Meta"), "version")
    : "";
}
