import { parseRestoreNote } from "#core/kernel/text/restore-note.ts";
import type { AuditEntry, Mentions } from "../contract.ts";
import type { AuditStore } from "../store.ts";

/** The target of these is a datacenter, so only the detail names the offered snapshot. */
const offerActions = ["datacenter.went_back", "snapshot.dismiss"];

const getMentionedIds = ({ action, targetId, snapshotId, detail }: AuditEntry) => [
  targetId,
  snapshotId,
  offerActions.includes(action) ? /\bs-\w+/.exec(detail ?? "")?.[0] : null,
];

/** Looks up what the IDs in these entries stand for. @returns a function that gives the answer for one entry. */
export async function readMentions(
  store: Pick<AuditStore, "findMentionedObjects">,
  entries: readonly AuditEntry[],
): Promise<(entry: AuditEntry) => Mentions> {
  const findRestoreIdInReason = ({ reason }: AuditEntry) => parseRestoreNote(reason ?? "")?.id;
  const ids = new Set(entries.flatMap((entry) => [...getMentionedIds(entry), findRestoreIdInReason(entry)]));
  const { snapshots, restores, partialRestores } = await store.findMentionedObjects(
    [...ids].filter((id) => id != null),
  );
  return (entry) => ({
    snapshots: snapshots
      .filter(({ id }) => getMentionedIds(entry).includes(id))
      .map(({ id, takenAt }) => ({ id, takenAt: takenAt.toISOString() })),
    restoredTo:
      restores.find(({ id }) => id === findRestoreIdInReason(entry))?.snapshotTakenAt?.toISOString() ?? null,
    sentToClusterId:
      entry.action === "restore.send"
        ? ([...restores, ...partialRestores].find(({ id }) => id === entry.targetId)?.clusterId ?? null)
        : null,
  });
}
