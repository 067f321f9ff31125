import { findSharedFolder, shortenLongKey } from "#core/engine/archive/contents-index/index.ts";
import type { PlanChanges, RestorableKind } from "../contract.ts";
import type { NewPlanItem } from "../plan-files/plan-item.ts";

/** Sums up the items that a plan writes, so that a list needn't read the plan's files. */
export function createPlanChangesTally() {
  const keyCounts = { restoredKeys: 0, deletedKeys: 0 };
  const recordKinds = new Set<RestorableKind>();
  /** Top folders and keys without a folder, with one character per byte. */
  const topNames = new Set<string>();
  let sharedPath: Buffer | null = null;
  return {
    add({ kind, id, action }: Pick<NewPlanItem, "kind" | "id" | "action">): void {
      if (action === "unchanged") return;
      if (kind !== "kv") {
        recordKinds.add(kind);
        return;
      }
      keyCounts[action === "delete" ? "deletedKeys" : "restoredKeys"] += 1;
      const key = Buffer.from(id, "base64url");
      sharedPath = sharedPath === null ? key : findSharedFolder(sharedPath, key);
      topNames.add(key.toString("latin1", 0, key.indexOf("/") + 1 || key.length));
    },
    summarize(): PlanChanges {
      const firstFolder = [...topNames].find((name) => name.endsWith("/")) ?? "";
      const path = sharedPath?.length ? sharedPath : Buffer.from(firstFolder, "latin1");
      return {
        ...keyCounts,
        recordKind: recordKinds.size === 1 ? ([...recordKinds][0] ?? null) : null,
        path: Buffer.from(shortenLongKey(path)).toString("utf8"),
        otherPaths: path.length === 0 ? 0 : topNames.size - 1,
      };
    },
  };
}
