import { droppedEntries } from "#core/monitoring/alerts/index.ts";
import type { TimelineRow } from "../contract.ts";
import { say, sentences } from "../phrase.ts";
import { row } from "../timeline-rows.ts";
import { possibleCauses, proofText } from "./proofs.ts";
import type { Outage } from "./store.ts";

/** @param keptIds the snapshots that can still be picked */
export function lostWritesRow(
  { since, proof, snapshotId }: Outage,
  keptIds: ReadonlySet<string>,
): TimelineRow {
  const common = { id: `lostWrites:${since.getTime()}`, kind: "lostWrites" } as const;
  if (proof === null)
    return row({
      ...common,
      at: since,
      title: say("The datacenter may have dropped config entries"),
      detail: droppedEntries.text,
      action: droppedEntries.action,
    });
  return row({
    ...common,
    at: proof.foundAt,
    hasTime: false,
    ...(proof.newestSnapshotId === undefined
      ? {
          title: say("The datacenter went back in time"),
          detail: sentences(proofText(proof), possibleCauses),
        }
      : { title: say("The datacenter also went back behind an earlier snapshot"), detail: proofText(proof) }),
    ...(keptIds.has(snapshotId ?? "") && { snapshotId, focus: { view: "lost" } }),
  });
}
