import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { findNewestConsulVersion } from "#core/engine/archive/loadable/index.ts";
import type { SnapshotFacts } from "./snapshot-facts.ts";

/** The Consul version from the history, otherwise from the registered servers. */
export const resolveSnapshotVersion = (
  { consulVersion }: SnapshotDetail,
  { inspection }: SnapshotFacts,
): string | null => consulVersion ?? findNewestConsulVersion(inspection.serverVersions.names);
