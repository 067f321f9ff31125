import { parseRestoreNote } from "#core/kernel/restore-note.ts";
import type { AuditEntry, Mentions } from "./contract.ts";
import type { AuditStore } from "./store.ts";

/** Looks up what the IDs in these entries stand for. @returns a function that gives the answer for one entry. */
export async function readMentions(
  store: Pick<AuditStore, "mentioned">,
  entries: readonly AuditEntry[],
): Promise<(entry: AuditEntry) => Mentions> {
  const notedId = ({ reason }: AuditEntry) => parseRestoreNote(reason ?? "")?.id;
  const ids = new Set(entries.flatMap((entry) => [entry.targetId, entry.snapshotId, notedId(entry)]));
  const { snapshots, restores, partialRestores } = await store.mentioned([...ids].filter((id) => id != null));
  return (entry) => ({
    snapshots: snapshots
      .filter(({ id }) => id === entry.targetId || id === entry.snapshotId)
      .map(({ id, takenAt }) => ({ id, takenAt: takenAt.toISOString() })),
    restoredTo: restores.find(({ id }) => id === notedId(entry))?.snapshotTakenAt?.toISOString() ?? null,
    sentToClusterId:
      entry.action === "restore.send"
        ? ([...restores, ...partialRestores].find(({ id }) => id === entry.targetId)?.clusterId ?? null)
        : null,
  });
}
