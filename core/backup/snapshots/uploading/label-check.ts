import { extractServers, type RaftServers } from "#core/kernel/consul/consul-servers.ts";
import { createConflictError } from "#core/kernel/errors.ts";
import type { Scope } from "#core/kernel/operations/scope.ts";
import { parseStoredSnapshotMeta } from "../history/rows.ts";

export type LabelCheckDeps = {
  /** The known datacenter that has one of a file's servers, if it isn't the labelled one. */
  findOtherWriter: (servers: RaftServers, label: Scope) => Promise<Scope | null>;
};

/**
 * A label decides who can read a file. The error doesn't name the other datacenter, in which the user may have no role.
 * @throws AppError `conflict` if the label would hand another datacenter's data to its users.
 */
export async function assertLabelFitsFile(
  { findOtherWriter }: LabelCheckDeps,
  metaJson: string | null,
  label: Scope,
): Promise<void> {
  if (label.clusterId === null) return;
  const writer = await findOtherWriter(extractServers(parseStoredSnapshotMeta(metaJson ?? "")), label);
  const isInLabelledCluster = label.datacenter === null && writer?.clusterId === label.clusterId;
  if (writer === null || isInLabelledCluster) return;
  throw createConflictError(
    "This file was written by the servers of another datacenter that Snapkeep knows, so it wasn't stored with this label. Label it with its own datacenter, or with none. You can still restore it into any datacenter.",
  );
}
