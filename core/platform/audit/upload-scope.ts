import type { Tx } from "#core/engine/db/index.ts";
import type { AuditedAction } from "#core/kernel/operations/operation.ts";
import { type Scope, toScopeKey } from "#core/kernel/operations/scope.ts";
import { type AuditOutcome, secretActions } from "./names.ts";
import type { AuditStore } from "./store.ts";

type Target = AuditedAction["target"];
/** The datacenter whose servers wrote a file. null: it is the one of its label, or unknown. */
type FindWriter = (snapshotId: string) => Promise<Scope | null>;

/** Puts entries about an uploaded or imported file under the datacenter whose secrets it has, whatever its label says. */
export function createUploadScopeResolver(store: Pick<AuditStore, "listUploadsAmong">) {
  let findWriter: FindWriter = async () => null;
  // When the outcome of a deletion is written, only its intent still knows the file.
  const resolvedTargets = new WeakMap<Target, Target>();
  return {
    /** The services that know servers are created after the log. */
    setWriterLookup(lookup: FindWriter): void {
      findWriter = lookup;
    },

    async resolveTarget({ action, target }: AuditedAction, tx?: Tx): Promise<Target> {
      // A restore also names a snapshot, but is about its target. The source gets `restore.send`.
      if (!target.id?.startsWith("s-") && !action.startsWith("drill.")) return target;
      const ids = [target.id, target.snapshotId].filter((id) => id != null);
      for (const file of await store.listUploadsAmong(ids, tx)) {
        const writer = await findWriter(file.id);
        if (writer !== null)
          resolvedTargets.set(
            target,
            moveTargetToSourceDatacenter(resolvedTargets.get(target) ?? target, file, writer),
          );
      }
      return resolvedTargets.get(target) ?? target;
    },
  };
}

/** An entry has one datacenter, but a comparison can show the secrets of two. The second gets an entry of its own. */
export function findSecondScope({ action, target }: AuditedAction, outcome: AuditOutcome): Scope | null {
  if (outcome !== "ok" || !secretActions.split(",").includes(action)) return null;
  const [first, second] = target.scopes?.filter(({ clusterId }) => clusterId !== null) ?? [];
  return first && second && toScopeKey(first) !== toScopeKey(second) ? second : null;
}

function moveTargetToSourceDatacenter(target: Target, file: Scope & { id: string }, writer: Scope): Target {
  const { label, scopes = [] } = target;
  return {
    ...target,
    label: label.replace(
      `${file.datacenter ?? "archive"}, ${file.id}`,
      () => `${writer.datacenter}, ${file.id}`,
    ),
    // The other side of a comparison keeps its datacenter.
    scopes:
      scopes.length < 2
        ? [writer]
        : scopes.map((scope) => (toScopeKey(scope) === toScopeKey(file) ? writer : scope)),
  };
}
