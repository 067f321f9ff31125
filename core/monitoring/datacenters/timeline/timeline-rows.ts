import { isFoundCopy } from "#core/backup/snapshots/index.ts";
import {
  describeExistingKeys,
  formatLossCounts,
  type ListedLoss,
  type Loss,
  selectAbsentParts,
} from "#core/inspect/changes/contract.ts";
import { describeUnnamedSource } from "#core/inspect/origin/names.ts";
import { insertDatacenterLabel } from "#core/kernel/text/datacenter-label.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { parseRestoreNote } from "#core/kernel/text/restore-note.ts";
import { stripSelectionSuffixes } from "#core/kernel/text/selection-suffix.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { formatUtcShort } from "#core/kernel/text/time-text.ts";
import { describeFullRestore, parseRestoreOrigin } from "#core/restore/full/index.ts";
import type { PlannedSelection } from "#core/restore/partial/contract.ts";
import {
  chooseAppliedTense,
  describePlanWrites,
  formatListedWrites,
  formatSelectionNames,
  listRevertedFolders,
  parseSelections,
  parseStoredPlanFacts,
} from "#core/restore/partial/index.ts";
import { describeDifferingKeys } from "#core/restore/partial/names.ts";
import type { Phrase, SnapshotOrigin, TimelineRow } from "../contract.ts";
import {
  buildPhrase,
  joinPhraseList,
  joinSentences,
  stripFullStop,
  toNamePhrase,
  toPlainText,
} from "../phrase.ts";
import {
  buildLossPhrase,
  createMarkIntendedAction,
  formatAgentAdvice,
  getLatestDeletionMs,
  pickOfferedSnapshot,
} from "../status/loss-text.ts";
import type {
  AlertEntry,
  DrillEntry,
  PartialRestoreEntry,
  RestoreEntry,
  SnapshotEntry,
  UndoEntry,
} from "../store.ts";

type TimelineRowFields = Pick<TimelineRow, "id" | "kind" | "title"> &
  Partial<Omit<TimelineRow, "at">> & { at: Date | string };

export const createTimelineRow = (fields: TimelineRowFields): TimelineRow => ({
  hasTime: true,
  tone: "neutral",
  detail: "",
  href: null,
  snapshotId: null,
  snapshot: null,
  cursor: null,
  action: null,
  ...fields,
  at: new Date(fields.at).toISOString(),
});

const namedMax = 2;

const joinWithCommas = (...parts: readonly (string | false)[]): string =>
  parts.filter((part) => part !== false && part !== "").join(", ");

function formatSnapshotTitle(snapshot: SnapshotEntry): string {
  if (snapshot.source === "safety") return "Safety snapshot";
  if (isFoundCopy(snapshot)) return "Snapshot from a copy";
  return snapshot.mode === "file" ? "Uploaded snapshot" : "Snapshot";
}

/** A restore has a row of its own, with its time and link. */
function formatNote(note: string): string {
  const restore = parseRestoreNote(note);
  return restore === null ? `“${note}”` : `${restore.when} the restore`;
}

/** The snapshot that the status is based on. `hasNewer`: a stale or uploaded snapshot is newer. */
export type LatestGoodMarker = { id: string; hasNewer: boolean };

export function toSnapshotOrigin(snapshot: SnapshotEntry): SnapshotOrigin {
  const { source, byName, note, pinned } = snapshot;
  return { source, byName, note, pinned, isFoundCopy: isFoundCopy(snapshot) };
}

export function buildSnapshotRow(
  snapshot: SnapshotEntry,
  { keys, change }: { keys: number | null; change: TimelineRow["change"] },
  latest: LatestGoodMarker | null,
): TimelineRow {
  const isLatest = snapshot.id === latest?.id;
  const { id, state, mode, leader, knownLeader, maxStaleMs, source } = snapshot;
  const common = { id, at: snapshot.takenAt, href: `/snapshots/${id}` };
  if (state === "failed" || state === "corrupt") {
    const title = buildPhrase(state === "failed" ? "Snapshot failed" : "Snapshot is damaged or missing");
    return createTimelineRow({ ...common, kind: "failed", title, detail: snapshot.failureText ?? "" });
  }
  const good = latest?.hasNewer && !isFoundCopy(snapshot) ? "good " : "";
  const by = source === "manual" && `taken by ${snapshot.byName}`;
  const lastContactMs = snapshot.lastContactMs === null ? null : Number(snapshot.lastContactMs);
  const behindIndex = snapshot.behindIndex === null ? null : Number(snapshot.behindIndex);
  return createTimelineRow({
    ...common,
    kind: "snapshot",
    snapshotId: state === "taking" ? null : id,
    title: buildPhrase(
      isLatest
        ? `Latest ${good}${formatSnapshotTitle(snapshot).toLowerCase()}`
        : formatSnapshotTitle(snapshot),
    ),
    detail: joinWithCommas(
      state === "taking" && "in progress",
      isFoundCopy(snapshot) && "may be stale",
      by,
      snapshot.note !== "" && formatNote(snapshot.note),
      snapshot.pinned && "pinned",
    ),
    ...(state !== "taking" && { change }),
    snapshot: {
      ...toSnapshotOrigin(snapshot),
      state,
      mode,
      leader,
      knownLeader,
      lastContactMs,
      maxStaleMs,
      behindIndex,
      keys,
      isLatest,
      ...(isLatest && latest.hasNewer && { hasNewer: true }),
    },
  });
}

/** How many records a loss has removed, if its title only has a name. */
function describeLossSize(loss: Loss): string {
  const removed = loss.original ?? loss;
  return removed.count > 1 && buildLossPhrase(removed)[0]?.isName ? formatLossCounts(removed.parts) : "";
}

/** A whole folder is singular, too: `payments/routes/ was deleted`. */
function needsSingularVerb(loss: Loss): boolean {
  const removed = loss.original ?? loss;
  return removed.count === 1 || buildLossPhrase(removed).every(({ isName }) => isName);
}

export function buildLossRow(loss: Loss): TimelineRow {
  const absent = formatLossCounts(selectAbsentParts(loss.parts));
  const existing = describeExistingKeys(loss.parts);
  const hasReturned = loss.original !== undefined || existing !== "";
  const size =
    absent === "" && loss.original === undefined
      ? existing
      : joinWithCommas(
          describeLossSize(loss),
          hasReturned && absent !== "" && `${absent} still missing`,
          existing !== "" && existing,
        );
  const advice = formatAgentAdvice(loss);
  return createTimelineRow({
    id: loss.id,
    kind: "loss",
    title: buildPhrase(
      buildLossPhrase(loss.original ?? loss),
      needsSingularVerb(loss) ? " was deleted" : " were deleted",
    ),
    snapshotId: pickOfferedSnapshot(loss)?.snapshotId ?? null,
    action: loss.tokenCheck === "running" ? null : createMarkIntendedAction(loss),
    at: new Date(getLatestDeletionMs(loss)),
    tone:
      loss.severity === "critical"
        ? "bad"
        : loss.leads && loss.severity === "warning"
          ? "warning"
          : "neutral",
    detail:
      advice === "" ? size : joinSentences(ensureFullStop(size), advice, "Consul would remove them again."),
  });
}

/** A loss whose records are back needs no action, but stays a part of the history. */
export function buildEndedLossRow(loss: Loss): TimelineRow {
  const open = buildLossRow(loss);
  return {
    ...open,
    kind: "removed",
    tone: "neutral",
    action: null,
    title: buildPhrase(open.title, needsSingularVerb(loss) ? ", and exists again" : ", and exist again"),
    detail: describeLossSize(loss),
  };
}

/** Says who has marked a loss as intended, and why. */
export const buildMarkedLossRow = (loss: ListedLoss): TimelineRow =>
  createTimelineRow({
    id: `marked:${loss.id}`,
    kind: "removed",
    at: loss.endedAt ?? loss.firstSeenAt,
    title: buildPhrase(
      `${loss.intended?.byName} marked the deletion of `,
      loss.parts.length === 0
        ? formatCountWithNoun(loss.count, "record")
        : buildLossPhrase(loss.original ?? loss),
      " as intended",
    ),
    detail: loss.intended?.reason ?? "",
  });

/** The period before a snapshot that couldn't be compared with the previous one. */
export const buildUncheckedRow = ({ id, takenAt }: { id: string; takenAt: Date }): TimelineRow =>
  createTimelineRow({
    id: `unchecked:${id}`,
    kind: "unchecked",
    at: takenAt,
    hasTime: false,
    tone: "warning",
    title: buildPhrase("This period wasn't checked for deletions"),
    detail: "The earlier snapshot wasn't available. To see what is missing, compare it with now.",
  });

export function buildAlertRow(alert: AlertEntry, label: string, nowMs: number): TimelineRow {
  const open = { notice: "neutral", warning: "warning", critical: "bad" } as const;
  return createTimelineRow({
    id: alert.id,
    kind: "alert",
    at: alert.since,
    href: "/alerts",
    title: buildPhrase(insertDatacenterLabel(stripFullStop(alert.title), alert, label)),
    tone: alert.endedAt === null ? open[alert.severity] : "neutral",
    detail:
      alert.endedAt === null ? "" : `Alert resolved at ${formatUtcShort(alert.endedAt.getTime(), nowMs)}`,
  });
}

export function buildDrillRow({ id, state, startedAt, byName, trigger }: DrillEntry): TimelineRow {
  const words = {
    running: "in progress",
    passed: "passed",
    differs: "found differences",
    failed: "failed",
    cancelled: "cancelled",
  };
  const detail = trigger === "manual" ? `Started by ${byName}` : "";
  return createTimelineRow({
    id,
    kind: "drill",
    at: startedAt,
    title: buildPhrase(`Restore drill ${words[state]}`),
    detail,
    href: `/drills/${id}`,
  });
}

/** Empty where the sentence's verb says it. */
const restoreStateTexts: Record<RestoreEntry["state"], string> = {
  waiting: "waiting for approval",
  running: "",
  interrupted: "outcome is being verified",
  succeeded: "",
  refused: "rejected by Consul",
  failed: "failed",
  unknown: "outcome unknown",
  cancelled: "cancelled",
  declined: "declined",
  expired: "not approved in time",
};

export function buildRestoreRow(restore: RestoreEntry, nowMs: number): TimelineRow {
  const { snapshotTakenAt, approval } = restore;
  const time = snapshotTakenAt === null ? "" : formatUtcShort(snapshotTakenAt.getTime(), nowMs);
  const origin = parseRestoreOrigin(restore);
  // A user who can see this timeline can't always see the other datacenter.
  const source = origin === null || origin.kind === "same" ? null : describeUnnamedSource(origin);
  return createTimelineRow({
    id: restore.id,
    kind: "restore",
    at: restore.firstByteSentAt ?? restore.startedAt,
    href: `/restores/${restore.id}`,
    title: buildPhrase(
      `${restore.byName} ${describeFullRestore(restore, time, source)}`,
      restore.isRolledBack ? " (rolled back later)" : "",
    ),
    detail: joinWithCommas(
      restoreStateTexts[restore.state],
      approval !== null && `approved by ${approval.endedByName}`,
      restore.reason,
    ),
  });
}

const partialRestoreStateTexts: Partial<Record<PartialRestoreEntry["state"], string>> = {
  applying: "in progress",
  partial: "some records were skipped",
  failed: "failed",
  interrupted: "interrupted",
};
/** These are part of the title. Beside the restore's reason, that would read as the reason for the undo. */
const undoStateTexts: Partial<Record<PartialRestoreEntry["state"], string>> = {
  undoing: " (being undone)",
  undone: " (undone later)",
  "undone-partial": " (partly undone later)",
};

function toSelectionPhrase(selection: PlannedSelection): Phrase {
  if ("identity" in selection) return buildPhrase(`${selection.kind} `, toNamePhrase(selection.identity));
  if ("folder" in selection) return toNamePhrase(selection.folder);
  const [text = ""] = formatSelectionNames([selection]);
  if ("keyId" in selection) return toNamePhrase(text);
  if ("prefix" in selection && selection.prefix !== "") return toNamePhrase(text.replace(/\/\*$/, "/"));
  const title = "differences" in selection ? stripSelectionSuffixes(text) : text;
  return title.endsWith("/") ? toNamePhrase(title) : buildPhrase(title);
}

/** A folder is named once, even if the plan both restores and deletes keys there. */
const listSelectionPhrases = (selections: readonly PlannedSelection[]): Phrase[] => [
  ...new Map(selections.map(toSelectionPhrase).map((phrase) => [toPlainText(phrase), phrase])).values(),
];

/** The sentence of the list of restores. A plan of an older version, or one without writes, names its selections. */
function buildPartialRestoreTitle(partialRestore: PartialRestoreEntry): Phrase {
  const { state } = partialRestore;
  const facts = parseStoredPlanFacts(partialRestore);
  const byName = partialRestore.approval?.byName ?? partialRestore.byName;
  const undoText = undoStateTexts[state] ?? "";
  const sentence = describePlanWrites(facts, chooseAppliedTense(state, facts.counts));
  if (sentence !== null) {
    const { action, path, ending } = sentence;
    return buildPhrase(
      `${byName} ${action}`,
      path === "" ? "" : buildPhrase(" ", toNamePhrase(path)),
      ending,
      undoText,
    );
  }
  const selections = parseSelections(partialRestore);
  const selected = listSelectionPhrases(selections);
  const noun = selections.some((selection) => "kind" in selection) ? "record" : "key";
  const isFolder = toPlainText(selected.flat()).endsWith("/");
  // A plan skips what already matches, and the counts don't say which selection that was.
  const what = buildPhrase(
    selected.length > 1 ? " from " : isFolder ? " in " : ": ",
    joinPhraseList(selected, namedMax),
  );
  return state === "applied" && facts.counts.delete === 0 && facts.counts.applied > 0
    ? buildPhrase(`${byName} restored ${formatCountWithNoun(facts.counts.applied, noun)}`, what)
    : buildPhrase(`Partial restore by ${byName}${undoText}`, what);
}

/** A revert is also partial if it has written its whole plan, and someone else has written another key. */
function describePartialRestoreState(partialRestore: PartialRestoreEntry): string {
  const { state } = partialRestore;
  if (state === "partial" && listRevertedFolders(parseSelections(partialRestore)).length > 0)
    return `${describeDifferingKeys(parseStoredPlanFacts(partialRestore).missing.count)} from the snapshot`;
  return partialRestoreStateTexts[state] ?? "";
}

export function buildPartialRestoreRow(partialRestore: PartialRestoreEntry): TimelineRow {
  return createTimelineRow({
    id: partialRestore.id,
    kind: "partialRestore",
    at: partialRestore.appliedAt ?? new Date(0),
    href: `/recoveries/${partialRestore.id}`,
    title: buildPartialRestoreTitle(partialRestore),
    detail: joinWithCommas(
      describePartialRestoreState(partialRestore),
      partialRestore.approval !== null && `approved by ${partialRestore.approval.endedByName}`,
      partialRestore.reason,
    ),
  });
}

export function buildUndoRow(undo: UndoEntry): TimelineRow {
  const selections = parseSelections(undo);
  const facts = parseStoredPlanFacts(undo);
  // The writes only name the first of several folders.
  const writesText = facts.changes?.otherPaths ? null : formatListedWrites(selections, facts);
  // Only a path has a slash, and only paths look like keys.
  const what =
    writesText === null
      ? joinPhraseList(listSelectionPhrases(selections), namedMax)
      : writesText.includes("/")
        ? toNamePhrase(writesText)
        : writesText;
  const isComplete = undo.isLast && undo.state === "undone";
  const byName = undo.byName ?? "Someone";
  return createTimelineRow({
    id: `${undo.id}-undo-${undo.position}`,
    kind: "partialRestore",
    at: undo.at,
    href: `/recoveries/${undo.id}`,
    title: buildPhrase(`${byName} ${isComplete ? "undid" : "started to undo"} the restore of `, what),
    detail: undo.reason ?? "",
  });
}
