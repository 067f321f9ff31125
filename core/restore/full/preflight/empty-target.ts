import type { ArchiveOutline } from "#core/engine/archive/changes/index.ts";
import type { RecordKind } from "#core/engine/archive/contract.ts";
import type { Origin } from "#core/inspect/origin/contract.ts";
import type { PreflightCheckResult } from "./check-result.ts";
import { toTextOrEmpty } from "./snapshot-facts.ts";

/** Record types that hold nothing of a user. Any type that this file doesn't name counts as data. */
const bookkeeping: readonly RecordKind[] = [
  "coordinate",
  "tombstone",
  "autopilot",
  "ca-root",
  "ca-provider-state",
  "ca-config",
  "index",
  "federation-state",
  "system-metadata",
  "service-virtual-ip",
  "free-virtual-ip",
  "chunking-state",
  "feature-gate",
];
const builtInId = /^0{8}-0{4}-0{4}-0{4}-0{11}\d$/;

/** Whether a datacenter only has what is written when servers start, agents register and ACLs are bootstrapped. */
export const isEmptyDatacenter = (live: ArchiveOutline): boolean =>
  [...live.kinds].every(([kind, count]) => hasOnlyBuiltInRecords(live, kind, count));

function hasOnlyBuiltInRecords(live: ArchiveOutline, kind: RecordKind, count: number): boolean {
  switch (kind) {
    case "acl-token":
      // These are the anonymous token and the bootstrap token.
      return count <= 2;
    case "node":
      return count <= live.agentNodes.size;
    case "service":
    case "check":
      // All nodes have an agent, which registers its services and checks again after any restore.
      return true;
    case "acl-policy":
      return live.records.every(
        (record) => record.kind !== kind || builtInId.test(toTextOrEmpty(record.fields.ID)),
      );
    default:
      return bookkeeping.includes(kind);
  }
}

export type TargetAndSnapshot = {
  isTargetEmpty: boolean;
  origin: Origin["kind"];
  /** Snapkeep knows which token took the snapshot, so it has one afterwards. */
  hasOwnToken: boolean;
  /** With a newer snapshot, restoring this one loses writes even if the target is empty. */
  hasNewerSnapshot: boolean;
};

/**
 * Marks the warnings that every restore onto empty servers has, so that nobody is asked about them. They stay
 * warnings, because strict callers and the next steps rely on them.
 */
export function markExpectedWarnings(
  lines: readonly PreflightCheckResult[],
  facts: TargetAndSnapshot,
): PreflightCheckResult[] {
  return lines.map((line) =>
    facts.isTargetEmpty && line.result === "warning" && isExpectedOnEmptyTarget(line, facts)
      ? { ...line, isExpected: true }
      : line,
  );
}

function isExpectedOnEmptyTarget(
  { name, reason }: PreflightCheckResult,
  { origin, hasOwnToken, hasNewerSnapshot }: TargetAndSnapshot,
): boolean {
  if (name === "same_cluster" || name === "origin") return origin !== "other";
  if (name === "token") return reason === "gone" && origin === "same" && hasOwnToken;
  if (name === "nodes") return reason === "gone";
  if (name === "age") return !hasNewerSnapshot;
  return name === "sessions" || name === "node_ids";
}
