import type { z } from "zod";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { type ChangedKeys, countRecordChanges, findChangedKeys } from "#core/engine/archive/changes/index.ts";
import type { RestorableMissingRecords } from "#core/inspect/changes/contract.ts";
import { type LossService, recurringWindowMs } from "#core/inspect/changes/index.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import { createNotFoundError } from "#core/kernel/errors.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { formatElapsedTime } from "#core/kernel/text/time-text.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { groupNamesMax, type PickedSnapshot, type PickGroup, type pickedSnapshotInput } from "../contract.ts";
import { readKeyPresence } from "../key-history/key-presence.ts";
import type { OutageService } from "../outages/service.ts";
import { buildPhrase, joinSentences, toNamePhrase } from "../phrase.ts";
import type { DatacenterStore } from "../store.ts";
import { countSummaryKeys } from "../timeline/change-rows.ts";
import { buildMissingGroups, createRecurringPartPredicate } from "./missing-groups.ts";

type Deps = {
  snapshots: Pick<SnapshotService, "get">;
  contents: Pick<ContentsService, "openForSinglePass">;
  losses: Pick<LossService, "findRestorableRecords" | "hasKey" | "listSummaries">;
  outages: Pick<OutageService, "showsAccident">;
  store: Pick<DatacenterStore, "findChangeSummary">;
  clock: Clock;
};
type ChangedData = ChangedKeys & { configEntries: string[] };
type PickInput = z.output<typeof pickedSnapshotInput>;
type PickedRow = Datacenter & Pick<PickInput, "rowId">;
type PickLists = Pick<PickedSnapshot, "comesBack" | "warning"> & {
  /** What the lists don't cover, or that they are empty. */
  note: string;
  /** What was written between this snapshot and the latest one. */
  changed?: ChangedData | null;
  /** The searched key or folder, if some of it still exists. */
  existing?: PickGroup;
};

const foldersMax = 20;
const cachedPairsMax = 16;
const accidentText =
  "This snapshot lacks records that were deleted and came back later. A full restore would delete them again.";
const createEmptyLists = (warning: string): PickLists => ({ comesBack: [], note: warning, warning });
const unreadableLists = createEmptyLists(
  "Could not read the key names in this snapshot. Open Details to see its contents.",
);

/** What a restore of one snapshot would change. Reads only indexes and the stored deletion check. */
export function createPickedSnapshotReader({ snapshots, contents, losses, outages, store, clock }: Deps) {
  const changesByPair = new Map<string, ChangedData>();
  const openIndexOrNull = (id: string) => contents.openForSinglePass(id, null).catch(() => null);

  /** Pages ask again after every change, and a million keys take a second. null: an index can't be read. */
  async function readChangesBetween(id: string, latestId: string): Promise<ChangedData | null> {
    const cachedChanges = changesByPair.get(`${id} ${latestId}`);
    if (cachedChanges !== undefined) return cachedChanges;
    const before = await openIndexOrNull(id);
    const after = await openIndexOrNull(latestId);
    if (before === null || after === null) return null;
    const { keyPaths, ...counts } = await findChangedKeys(before.kv, after.kv, groupNamesMax);
    const configEntries: string[] = [];
    await countRecordChanges("config-entry", before, after, (identity) => configEntries.push(identity));
    const changedData = { ...counts, configEntries, keyPaths: keyPaths.slice(0, foldersMax) };
    if (changesByPair.size >= cachedPairsMax) changesByPair.clear();
    changesByPair.set(`${id} ${latestId}`, changedData);
    return changedData;
  }

  async function loadRestoreChoices(
    { rowId, ...dc }: PickedRow,
    takenAt: string,
    missingRecords: RestorableMissingRecords | null,
    changed: ChangedData | null,
  ): Promise<PickLists> {
    if (missingRecords === null) return unreadableLists;
    const nowMs = clock.nowMs();
    const hasOthers = missingRecords.parts.some(({ lossId }) => lossId === null);
    const history = hasOthers ? await losses.listSummaries(dc, new Date(nowMs - recurringWindowMs)) : [];
    const listed = changed?.keyPaths.reduce((sum, { count }) => sum + count, 0) ?? 0;
    const unlisted = (changed?.changed ?? 0) - listed;
    const isLive = missingRecords.comparedWith === "live";
    const note = joinSentences(
      !isLive && changed !== null ? "Compared with the latest snapshot." : "",
      isLive && missingRecords.count === 0 ? "Nothing from this snapshot is missing in Consul." : "",
      unlisted > 0 ? `Keys have changed in more than ${foldersMax} folders.` : "",
      `To see ${isLive ? "changed values" : "all that differs from Consul"}, use Compare with now.`,
    );
    const comesBack = buildMissingGroups(
      missingRecords,
      createRecurringPartPredicate(history, takenAt, nowMs),
      rowId,
    );
    const warning =
      isLive || comesBack.length === 0 ? "" : "Compared with the latest snapshot, and not with Consul.";
    return { comesBack, changed, note, warning };
  }

  /** One key or folder. Its old values can be restored although nothing is missing. */
  async function loadKeyRestoreChoices(
    { rowId, ...dc }: PickedRow,
    id: string,
    name: string,
  ): Promise<PickLists> {
    const index = await openIndexOrNull(id);
    if (index === null) return unreadableLists;
    const {
      isKey,
      keys: count,
      present,
      missing,
    } = await readKeyPresence(index, name, (key) => losses.hasKey(dc, key));
    if (count === 0) return createEmptyLists("This key or folder isn't in this snapshot.");
    const selection = isKey ? { keyId: Buffer.from(name).toString("base64url") } : { prefix: name };
    const whole: PickGroup = {
      id: "key",
      title: toNamePhrase(name),
      count,
      countText: formatCountWithNoun(count, "key"),
      names: [],
      // Unless the picked change has removed all keys, only a comparison tells its own from later ones.
      isPreselected: rowId === undefined || rowId.startsWith("removed:"),
      note: "",
      selections: [selection],
    };
    const selections = [{ ...selection, onlyMissing: true }];
    if (missing === count) return { comesBack: [{ ...whole, selections }], note: "", warning: "" };
    const note = "To see changed values, use Compare with now.";
    if (missing === 0) return { comesBack: [], existing: whole, note, warning: "" };
    const onlyMissing: PickGroup = {
      ...whole,
      id: "key:missing",
      title: buildPhrase("Missing keys in ", toNamePhrase(name)),
      count: missing,
      countText: `${present + missing < count ? "at least " : ""}${formatCountWithNoun(missing, "key")}`,
      selections,
    };
    return { comesBack: [onlyMissing], existing: { ...whole, isPreselected: false }, note, warning: "" };
  }

  /** @param latest the latest good snapshot */
  return async function readPickedSnapshot(
    input: PickInput,
    latest: { id: string; takenAt: string } | null,
  ): Promise<PickedSnapshot & PickLists & { everythingText: string }> {
    const { clusterId, datacenter, snapshotId: id, key = "", rowId } = input;
    const snapshot = await snapshots.get(id);
    if (toScopeKey(snapshot) !== toScopeKey(input)) throw createNotFoundError("snapshot");
    const isOlder = latest !== null && latest.takenAt > snapshot.takenAt;
    const changed = isOlder ? await readChangesBetween(id, latest.id) : null;
    const dc = { clusterId, datacenter };
    const missingRecords = key === "" ? await losses.findRestorableRecords(dc, id) : null;
    const lists =
      key === ""
        ? await loadRestoreChoices({ ...dc, rowId }, snapshot.takenAt, missingRecords, changed)
        : await loadKeyRestoreChoices({ ...dc, rowId }, id, key);
    const summary = await store.findChangeSummary(dc, id);
    const keys = summary && countSummaryKeys(summary);
    if (await outages.showsAccident(dc, id)) {
      const warning = joinSentences(lists.warning, accidentText);
      return { snapshot, keys, ...lists, warning, everythingText: accidentText, showsAccident: true };
    }
    const ageMs = clock.nowMs() - Date.parse(snapshot.takenAt);
    const everythingText = `A full restore discards the changes made since this snapshot (${ageMs < minuteMs ? "less than a minute" : formatElapsedTime(ageMs)} ago)${describeRemovedKeys(missingRecords, changed)}`;
    return { snapshot, keys, ...lists, everythingText };
  };
}

/** Only the deletion check knows how many newer keys there are now. */
function describeRemovedKeys(
  missingRecords: RestorableMissingRecords | null,
  changed: ChangedData | null,
): string {
  const newerKeys = missingRecords?.newerKeys ?? null;
  if (newerKeys === 0) return ". No keys would be removed.";
  if (newerKeys !== null) return ` and removes ${formatCountWithNoun(newerKeys, "newer key")}.`;
  const added = changed?.added ?? 0;
  const latest =
    added === 0 ? "" : ` The latest snapshot has ${formatCountWithNoun(added, "key")} that this one doesn't.`;
  return ` and removes newer keys.${latest}`;
}
