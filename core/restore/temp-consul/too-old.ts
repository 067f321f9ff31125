import {
  findNewestConsulVersion,
  isAtLeast,
  parseConsulVersion,
} from "#core/kernel/consul/consul-version.ts";
import { createConflictError } from "#core/kernel/errors.ts";
import type { TempConsulResult } from "./contract.ts";

/**
 * An earlier release of Consul crashes at newer records, or drops them, so its failure says nothing about the snapshot. An
 * earlier patch of the same release knows the same records. A drill that passes counts on any version.
 * @param minimumVersion the first version that knows the archive's records
 */
export function assertConsulNotTooOld(
  { outcome, isProof, archiveVersions }: Pick<TempConsulResult, "outcome" | "isProof" | "archiveVersions">,
  programVersion: string,
  minimumVersion: string,
): void {
  if (outcome === "passed" || !isProof) return;
  const [major, minor] = parseConsulVersion(
    findNewestConsulVersion([...archiveVersions, minimumVersion]),
  ) ?? [0, 0];
  if (isAtLeast(programVersion, major, minor)) return;
  throw createConflictError(
    `Consul ${programVersion} is too old for this snapshot, which is from Consul ${major}.${minor} or later. This doesn't mean that the snapshot is bad. Set CONSUL_BIN to the consul program of your servers.`,
  );
}
