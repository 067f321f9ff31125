import type { z } from "zod";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import type { RestorableMissingRecords } from "#core/inspect/changes/contract.ts";
import { type LossService, recurringWindowMs } from "#core/inspect/changes/index.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import { createNotFoundError } from "#core/kernel/errors.ts";
import { type Datacenter, toScopeKey } from "#core/kernel/operations/scope.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { PickedSnapshot, PickGroup, pickedSnapshotInput } from "../contract.ts";
import { readKeyPresence } from "../key-history/key-presence.ts";
import type { OutageService } from "../outages/service.ts";
import { buildPhrase, joinSentences, toNamePhrase } from "../phrase.ts";
import type { DatacenterStore } from "../store.ts";
import { countSummaryKeys } from "../timeline/change-rows.ts";
import { buildMissingGroups, createRecurringPartPredicate } from "./missing-groups.ts";

type Deps = {
  snapshots: Pick<SnapshotService, "get">;
  contents: Pick<ContentsService, "openForSinglePass">;
  losses: Pick<LossService, "findRestorableRecords" | "hasKey" | "listMarked" | "listSummaries">;
  outages: Pick<OutageService, "showsAccident">;
  store: Pick<DatacenterStore, "findChangeSummary">;
  clock: Clock;
};
type PickInput = z.output<typeof pickedSnapshotInput>;
type PickedRow = Datacenter & Pick<PickInput, "rowId">;
type PickLists = Pick<PickedSnapshot, "comesBack" | "warning">;

const markedLossesMax = 100;
const accidentText =
  "This snapshot lacks records that were deleted and came back later. A full restore would delete them again.";
const createEmptyLists = (warning: string): PickLists => ({ comesBack: [], warning });
const unreadableLists = createEmptyLists(
  "Could not read the key names in this snapshot. Open Details to see its contents.",
);

/** What a restore of one snapshot would change. Reads only indexes and the stored deletion check. */
export function createPickedSnapshotReader({ snapshots, contents, losses, outages, store, clock }: Deps) {
  const openIndexOrNull = (id: string) => contents.openForSinglePass(id, null).catch(() => null);

  async function loadRestoreChoices(
    { rowId, ...dc }: PickedRow,
    takenAt: string,
    missingRecords: RestorableMissingRecords | null,
  ): Promise<PickLists> {
    if (missingRecords === null) return unreadableLists;
    const nowMs = clock.nowMs();
    const hasOthers = missingRecords.parts.some(({ lossId }) => lossId === null);
    const history = hasOthers ? await losses.listSummaries(dc, new Date(nowMs - recurringWindowMs)) : [];
    const markedLosses = hasOthers
      ? await losses.listMarked(dc, { from: new Date(takenAt), until: null }, markedLossesMax)
      : [];
    const isLive = missingRecords.comparedWith === "live";
    const comesBack = buildMissingGroups(
      missingRecords,
      createRecurringPartPredicate(
        history,
        takenAt,
        nowMs,
        markedLosses.flatMap(({ parts }) => parts),
      ),
      rowId,
    );
    const warning =
      isLive || comesBack.length === 0 ? "" : "Compared with the latest snapshot, and not with Consul.";
    return { comesBack, warning };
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
    if (missing === count) return { comesBack: [{ ...whole, selections }], warning: "" };
    if (missing === 0) return { comesBack: [], warning: "" };
    const onlyMissing: PickGroup = {
      ...whole,
      id: "key:missing",
      title: buildPhrase("Missing keys in ", toNamePhrase(name)),
      count: missing,
      countText: `${present + missing < count ? "at least " : ""}${formatCountWithNoun(missing, "key")}`,
      selections,
    };
    return { comesBack: [onlyMissing], warning: "" };
  }

  return async function readPickedSnapshot(input: PickInput): Promise<PickedSnapshot> {
    const { clusterId, datacenter, snapshotId: id, key = "", rowId } = input;
    const snapshot = await snapshots.get(id);
    if (toScopeKey(snapshot) !== toScopeKey(input)) throw createNotFoundError("snapshot");
    const dc = { clusterId, datacenter };
    const missingRecords = key === "" ? await losses.findRestorableRecords(dc, id) : null;
    const lists =
      key === ""
        ? await loadRestoreChoices({ ...dc, rowId }, snapshot.takenAt, missingRecords)
        : await loadKeyRestoreChoices({ ...dc, rowId }, id, key);
    const summary = await store.findChangeSummary(dc, id);
    const keys = summary && countSummaryKeys(summary);
    if (await outages.showsAccident(dc, id)) {
      const warning = joinSentences(lists.warning, accidentText);
      return { snapshot, keys, ...lists, warning, showsAccident: true };
    }
    return { snapshot, keys, ...lists };
  };
}
