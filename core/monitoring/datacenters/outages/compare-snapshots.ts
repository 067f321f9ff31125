import { compareHistories, summarizeChanges } from "#core/engine/archive/changes/index.ts";
import { type IndexDeps, openIndexWithRetry } from "#core/inspect/changes/index.ts";
import { isAclKind } from "#core/restore/partial/contract.ts";
import type { TakenSnapshot } from "./history-store.ts";

/** @returns null if an index can't be read */
export async function compareRaftHistories(deps: IndexDeps, earlier: TakenSnapshot, later: TakenSnapshot) {
  const before = await openIndexWithRetry(deps, earlier.id);
  const after = await openIndexWithRetry(deps, later.id);
  if (before === null || after === null) return null;
  const { contradictions, highestFork } = await compareHistories(
    { ...earlier, index: before },
    { ...later, index: after },
  );
  return {
    wentBack: later.raftIndex < earlier.raftIndex || contradictions > 0,
    highestFork,
    /** Whether their keys, ACLs, intentions or config entries differ by more than deleted keys. */
    hasWrites: async (): Promise<boolean> =>
      (await summarizeChanges(before, after, "writes")).kinds.some(({ kind, added, changed, removed }) => {
        if (kind === "kv") return added + changed > 0;
        return (
          (isAclKind(kind) || kind === "intention" || kind === "config-entry") &&
          added + changed + removed > 0
        );
      }),
  };
}
