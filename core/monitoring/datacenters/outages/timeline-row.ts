import { droppedConfigEntriesAdvice } from "#core/monitoring/alerts/index.ts";
import type { TimelineRow } from "../contract.ts";
import { buildPhrase, joinSentences } from "../phrase.ts";
import { createTimelineRow } from "../timeline/timeline-rows.ts";
import { describeLostWritesProof, wentBackCausesText } from "./proofs.ts";
import type { Outage } from "./store.ts";

/** @param keptIds the snapshots that can still be picked */
export function buildLostWritesRow(
  { since, proof, snapshotId }: Outage,
  keptIds: ReadonlySet<string>,
): TimelineRow {
  const common = { id: `lostWrites:${since.getTime()}`, kind: "lostWrites" } as const;
  if (proof === null)
    return createTimelineRow({
      ...common,
      at: since,
      title: buildPhrase("The datacenter may have dropped config entries"),
      detail: droppedConfigEntriesAdvice.text,
      action: droppedConfigEntriesAdvice.action,
    });
  return createTimelineRow({
    ...common,
    at: proof.foundAt,
    hasTime: false,
    ...(proof.newestSnapshotId === undefined
      ? {
          title: buildPhrase("The datacenter went back in time"),
          detail: joinSentences(describeLostWritesProof(proof), wentBackCausesText),
        }
      : {
          title: buildPhrase("The datacenter also went back behind an earlier snapshot"),
          detail: describeLostWritesProof(proof),
        }),
    ...(keptIds.has(snapshotId ?? "") && { snapshotId }),
  });
}
