import type { z } from "zod";
import type { ChangeService, LossService } from "#core/inspect/changes/index.ts";
import type { HistoryStep, KeyHistory } from "#core/inspect/contents/contract.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import { findFolderNameFault } from "#core/kernel/consul/key-folders.ts";
import type { Datacenter } from "#core/kernel/operations/scope.ts";
import { formatByteSize, formatCount, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { formatUtcShort, formatUtcTimeOfDay } from "#core/kernel/text/time-text.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { KeyVersionList, Phrase, TimelinePage, TimelineRow, timelineInput } from "../contract.ts";
import { buildPhrase, joinSentencePhrases, joinSentences, toNamePhrase, toPlainText } from "../phrase.ts";
import type { DatacenterStore } from "../store.ts";
import { describeIncludedRestore } from "../timeline/included-restore.ts";
import { createTimelineRow } from "../timeline/timeline-rows.ts";
import { isAnyKeyPresent, type KeyPresence, readKeyPresence } from "./key-presence.ts";
import { describeHistoryLimits, describePresenceLimit, describeSimilarKeyLimits } from "./limit-text.ts";
import { isLiveFolder, type ReadLiveKeyDeps } from "./read-live-key.ts";

type Deps = ReadLiveKeyDeps & {
  store: DatacenterStore;
  contents: Pick<ContentsService, "readKeyHistory" | "openForSinglePass">;
  changes: Pick<ChangeService, "findKeys">;
  losses: Pick<LossService, "hasKey">;
  clock: Clock;
};

const similarMax = 8;
const searchCharsMax = 200;
const truncateToMinute = (at: string): string => at.slice(0, "2026-12-18T14:02".length);

/** `between 14:02 and 15:02`, with seconds where minutes would be the same. */
function formatTimeSpan(from: string, to: string, nowMs: number): string {
  const formatTime = truncateToMinute(from) === truncateToMinute(to) ? formatUtcTimeOfDay : undefined;
  return `between ${formatUtcShort(from, nowMs, formatTime)} and ${formatUtcShort(to, nowMs, formatTime)}`;
}

export const toStepRowId = ({ change, snapshotId }: HistoryStep): string => `${change}:${snapshotId}`;

function buildStepRow(
  step: HistoryStep,
  history: KeyHistory,
  restoreTimes: readonly Date[],
  nowMs: number,
): TimelineRow {
  const { kind, keyId } = history;
  const { change, keys, valueBytes, modifyIndex, before, takenAt } = step;
  const word = { first: "Present", added: "Added", changed: "Changed", removed: "Deleted" }[change];
  // The link shows a removed key in the last snapshot that has it.
  const shownId = change === "removed" && before !== null ? before.snapshotId : step.snapshotId;
  const oldest = `in the oldest snapshot${history.unread === 0 && history.unsearchedUntil === null ? "" : " that was searched"}`;
  const size = formatByteSize(valueBytes);
  const sizeText = kind === "folder" ? `${formatCountWithNoun(keys, "key")} in all, ${size}` : size;
  const details = [
    ...(keys > 0 ? [sizeText] : []),
    ...(modifyIndex === null ? [] : [`ModifyIndex ${modifyIndex}`]),
  ];
  const title = buildPhrase(
    `${word} ${before === null ? oldest : formatTimeSpan(before.takenAt, takenAt, nowMs)}`,
  );
  const undoWarning =
    before && describeIncludedRestore(restoreTimes, new Date(before.takenAt), new Date(takenAt));
  return createTimelineRow({
    id: toStepRowId(step),
    kind: change === "first" ? "added" : change,
    at: takenAt,
    snapshotId: (before ?? step).snapshotId,
    ...(before !== null && { changedIn: step.snapshotId }),
    ...(undoWarning !== null && { undoWarning }),
    title,
    change: { snapshotId: step.snapshotId, before, title, isQuiet: before === null },
    detail: details.join(", "),
    href: `/snapshots/${shownId}?${new URLSearchParams(kind === "key" ? { key: keyId } : { prefix: keyId })}`,
  });
}

function describeCurrentPresence(
  name: Phrase,
  presence: KeyPresence | null,
  existsNow: boolean | null,
): Phrase {
  if (existsNow === null) return buildPhrase("Snapkeep doesn't know whether ", name, " exists now.");
  if (presence === null || presence.isKey)
    return buildPhrase(name, ` ${existsNow ? "exists" : "doesn't exist"} now.`);
  const { keys, present, missing } = presence;
  if (missing === 0) return buildPhrase(name, " exists now.");
  const least = present + missing < keys ? "At least " : "";
  return buildPhrase(
    `${least}${formatCount(missing)} of ${formatCountWithNoun(keys, "key")} in `,
    name,
    ` ${missing === 1 ? "is" : "are"} missing now.`,
  );
}

/** Says which snapshot last had the key or folder. */
function describeLastHoldingSnapshot(
  { kind, last, snapshots, missing, unread, unsearchedUntil }: KeyHistory,
  nowMs: number,
): string {
  if (snapshots === 0) return unread === 0 ? "There is no good snapshot to search." : "";
  if (last === null)
    return unread === 0 && unsearchedUntil === null
      ? "No snapshot has a key that starts with this name."
      : "None of the searched snapshots has a key that starts with this name.";
  if (missing !== null)
    return `In this folder, the ${formatUtcShort(missing.last.takenAt, nowMs)} snapshot has ${formatCountWithNoun(missing.keys, "key")} that the latest snapshot doesn't.`;
  const keys = kind === "key" ? "" : `, with ${formatCountWithNoun(last.keys, "key")}`;
  return last.isNewest
    ? `It is in the latest snapshot${keys}.`
    : `It was last seen in the ${formatUtcShort(last.takenAt, nowMs)} snapshot${keys}.`;
}

function buildKeyVersions(history: KeyHistory, nowMs: number): KeyVersionList | undefined {
  const { kind, keyId, steps, last, searchedUntil } = history;
  if (kind !== "key" || steps.some(({ keys }) => keys > 1)) return undefined;
  return {
    keyId,
    rows: steps.map((step, at) => {
      const { snapshotId, takenAt, change, before, valueBytes } = step;
      const isLatest = at === 0 && last?.isNewest === true;
      return { id: toStepRowId(step), snapshotId, takenAt, change, before, valueBytes, isLatest };
    }),
    note: joinSentences(
      `From snapshots up to ${formatUtcShort(searchedUntil, nowMs)}. Later writes aren't listed.`,
      describeHistoryLimits(history, nowMs),
    ),
  };
}

/** The timeline of one key or folder: when it was added, changed and removed. */
export function createKeyTimelineReader(deps: Deps) {
  const { store, contents, changes, losses, clock } = deps;

  /**
   * `shop` means the folder `shop/`, and not also `shop-admin/`, unless a key has that name.
   * @returns `isNewFolder`: only Consul has it, and no snapshot yet.
   */
  async function readNamedHistory(dc: Datacenter, name: string) {
    const history = await contents.readKeyHistory({ ...dc, name });
    if (history.kind === "key") return { name, history, isNewFolder: false };
    const folder = name.endsWith("/") ? name : `${name}/`;
    const folderHistory =
      folder === name || history.last === null
        ? history
        : await contents.readKeyHistory({ ...dc, name: folder });
    const isNewFolder =
      folderHistory.last === null &&
      findFolderNameFault(folder) === null &&
      (await isLiveFolder(deps, dc, folder));
    return folderHistory.last !== null || isNewFolder
      ? { name: folder, history: folderHistory, isNewFolder }
      : { name, history, isNewFolder };
  }

  return async function readKeyTimeline(
    { clusterId, datacenter }: z.output<typeof timelineInput>,
    searched: string,
  ): Promise<TimelinePage> {
    const dc = { clusterId, datacenter };
    const { name, history, isNewFolder } = await readNamedHistory(dc, searched);
    const isUnknown = history.last === null && !isNewFolder;
    const search = { q: name.trim().slice(0, searchCharsMax), limit: similarMax };
    const similar = isUnknown && search.q !== "" ? await changes.findKeys(search, [dc]) : null;
    const snapshotId = (history.missing?.last ?? history.last)?.snapshotId ?? null;
    const index =
      snapshotId === null ? null : await contents.openForSinglePass(snapshotId, null).catch(() => null);
    const hasKey = (key: Uint8Array) => losses.hasKey(dc, key);
    const presence = index === null ? null : await readKeyPresence(index, name, hasKey).catch(() => null);
    // The deletion check can only be asked for whole keys, so it knows no folder that no snapshot has.
    const byName = name.endsWith("/") || !isUnknown ? null : hasKey(Buffer.from(name));
    const existsNow = isNewFolder || (presence === null ? byName : isAnyKeyPresent(presence));
    const oldestBefore = history.steps.findLast(({ before }) => before !== null)?.before;
    const restoreTimes = oldestBefore ? await store.listRestoreTimes(dc, new Date(oldestBefore.takenAt)) : [];
    const nowMs = clock.nowMs();
    const textParts = joinSentencePhrases(
      describeCurrentPresence(toNamePhrase(name), presence, existsNow),
      describePresenceLimit(presence),
      describeLastHoldingSnapshot(history, nowMs),
      describeHistoryLimits(history, nowMs),
      describeSimilarKeyLimits(similar),
    );
    return {
      rows: history.steps.map((step) => buildStepRow(step, history, restoreTimes, nowMs)),
      nextCursor: null,
      earlierCursor: null,
      snapshots: history.snapshots,
      key: {
        existsNow,
        text: toPlainText(textParts),
        textParts,
        snapshotId,
        folder: !isUnknown && findFolderNameFault(name) === null ? name : null,
        similar: similar?.rows.map(({ text }) => text) ?? [],
        versions: buildKeyVersions(history, nowMs),
      },
    };
  };
}
