// What a user has restored was deleted by accident, whether Snapkeep had reported it or not.
import {
  addKey,
  createMissingKeyFinder,
  createNameSet,
  isKeyInNameSet,
  type ListedKey,
  type NameSet,
  readIndexKeyNames,
  rootFolder,
  toRecordVersion,
} from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { toNameSet } from "../losses/missing.ts";
import { extractEntryItems, readNamedRecords, readRecordNameSet } from "../losses/record-names.ts";
import type { LossStore } from "../losses/store.ts";
import { type AbsentRecord, individuallyTrackedKinds } from "./absent-records.ts";
import { addParentFolders } from "./find-absent.ts";
import type { OpenSnapshot } from "./observation.ts";

/** A restored record can have a new ID, so only its last name counts. */
const toStoredName = ({ kind, names }: Pick<AbsentRecord, "kind" | "names">) =>
  Buffer.from(`\0${kind} ${names.at(-1)}`);

/** Says which records Snapkeep has restored since a time. */
export async function loadWasRestoredPredicates(dc: Datacenter, since: Date, store: LossStore) {
  const restores = (await store.ages.listRestoredNamesSince(dc, since)).map((restore) => ({
    ...restore,
    names: toNameSet(restore.names),
  }));
  const wasRestored = (createIndex: number, hasName: (names: NameSet) => boolean) =>
    restores.some(({ names, lastIndex }) => createIndex <= lastIndex && hasName(names));
  return {
    hasKey: (key: ListedKey) => wasRestored(key.createIndex, (names) => isKeyInNameSet(names, key)),
    hasRecord: (record: AbsentRecord) =>
      wasRestored(record.createIndex, (names) => names.has(toStoredName(record))),
  };
}

type SurroundingSnapshots = { before: ContentsIndex; after: ContentsIndex };

/**
 * Notes the records that Snapkeep has restored between two snapshots. Their groups learn nothing from their deletion or
 * from their return.
 * @param sources the snapshots that were restored, in full or in part
 */
export async function saveRestoredNamesAndResetAges(
  dc: Datacenter,
  sources: readonly OpenSnapshot[],
  before: ContentsIndex,
  { id, index: after }: OpenSnapshot,
  store: LossStore,
): Promise<void> {
  const names = createNameSet();
  for (const { index, takenAt } of sources) {
    const groups = createNameSet();
    for await (const keys of streamRestoredKeys(index, { before, after }))
      for (const key of keys) {
        addKey(names, key);
        addParentFolders(groups, key);
      }
    for await (const record of streamRestoredRecords(index, { before, after })) {
      names.add(toStoredName(record));
      groups.add(Buffer.from(record.kind));
    }
    await store.ages.deleteAgesOfGroupsSince(dc, takenAt, (group) =>
      groups.has(Buffer.from(group, "latin1")),
    );
  }
  if (names.size() > 0)
    await store.ages.saveRestoredNames(id, { names: names.hashes(), lastIndex: after.facts.lastIndex });
}

/** A new CreateIndex shows a record that was deleted and restored without a snapshot in between. */
async function* streamRestoredKeys(source: ContentsIndex, { before, after }: SurroundingSnapshots) {
  const sourceNames = await readIndexKeyNames(source);
  const earlierNames = await readIndexKeyNames(before);
  yield* createMissingKeyFinder(
    after,
    (key) => key.createIndex > before.facts.lastIndex || !isKeyInNameSet(earlierNames, key),
  )
    .where((key) => isKeyInNameSet(sourceNames, key))
    .list([rootFolder]);
}

async function* streamRestoredRecords(source: ContentsIndex, { before, after }: SurroundingSnapshots) {
  for (const kind of individuallyTrackedKinds) {
    const sourceNames = await readRecordNameSet(source, kind);
    const earlierNames = await readRecordNameSet(before, kind);
    for await (const { names, fields } of readNamedRecords(after, kind))
      for (const record of [{ kind, names }, ...(kind === "config-entry" ? extractEntryItems(fields) : [])]) {
        const name = Buffer.from(record.names.at(-1) ?? "");
        if (
          sourceNames.has(name) &&
          (toRecordVersion(fields).created > before.facts.lastIndex || !earlierNames.has(name))
        )
          yield record;
      }
  }
}
