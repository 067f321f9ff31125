import type { ChangeType } from "#core/engine/archive/changes/index.ts";
import { shortenLongKey } from "#core/engine/archive/contents-index/index.ts";
import type { CountedChange } from "#core/inspect/changes/index.ts";
import { getDeepestFolder } from "#core/kernel/consul/key-folders.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import type { SummarizedChange } from "#core/restore/differences/index.ts";
import { toPlainText } from "../phrase.ts";
import type { DatacenterStore } from "../store.ts";
import { type ChangeDigestReader, sortLargestFirst } from "../timeline/change-digests.ts";
import { describeChanges } from "../timeline/change-text.ts";

type Deps = {
  store: Pick<DatacenterStore, "findChangeSummary">;
  goodAmong: (ids: string[]) => Promise<ReadonlySet<string>>;
};

/** Each way in which a summary can count a key or record. @param id a key's bytes in base64url */
function listCountNames(kind: string, id: string): string[] {
  if (kind !== "kv") return [`kind ${kind}`];
  const bytes = Buffer.from(id, "base64url");
  const key = bytes.toString("latin1");
  const names = [
    `key ${Buffer.from(shortenLongKey(bytes)).toString("latin1")}`,
    `folder ${getDeepestFolder(key)}`,
  ];
  for (let end = key.indexOf("/"); end !== -1; end = key.indexOf("/", end + 1))
    names.push(`prefix ${key.slice(0, end + 1)}`);
  return names;
}

/** Whether one of these counts covers a key or record. Without a `change`, any type of change does. */
function createCountedTest(changes: readonly CountedChange[]) {
  const typesByName = new Map<string, ChangeType[]>();
  for (const { scope, kind, name, change } of changes) {
    const countName = `${scope} ${scope === "kind" ? kind : name}`;
    typesByName.getOrInsert(countName, []).push(change);
  }
  return (kind: string, id: string, change?: ChangeType): boolean =>
    listCountNames(kind, id).some((name) =>
      typesByName.get(name)?.some((type) => change === undefined || type === change),
    );
}

/** What the list of differences needs to know of the change that a user wants to undo. */
export function createSummarizedChangeFinder({ store, goodAmong }: Deps, digestReader: ChangeDigestReader) {
  /** null: the datacenter has no such snapshot, or it wasn't compared with an earlier one. */
  return async function findSummarizedChange(
    dc: Datacenter,
    snapshotId: string,
  ): Promise<SummarizedChange | null> {
    const summary = await store.findChangeSummary(dc, snapshotId);
    if (summary === null || summary.beforeId === null || summary.beforeAt === null) return null;
    const [classified] = await digestReader.readClassifiedChanges(dc, [summary]);
    if (classified === undefined) return null;
    const keptIds = await goodAmong([snapshotId, summary.beforeId]);
    const isInForeground = createCountedTest(classified.foreground);
    const isInBackground = createCountedTest(classified.background);
    return {
      takenAt: summary.takenAt.toISOString(),
      title: toPlainText(describeChanges(sortLargestFirst(classified.foreground))),
      beforeId: summary.beforeId,
      isBeforeKept: keptIds.has(summary.beforeId),
      isAfterKept: keptIds.has(snapshotId),
      isBackground: (kind, id, change) =>
        isInBackground(kind, id, change) && !isInForeground(kind, id, change),
      isInItsFolders: isInForeground,
    };
  };
}
