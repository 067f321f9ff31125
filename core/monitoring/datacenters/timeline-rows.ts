import { isFoundCopy } from "#core/backup/snapshots/index.ts";
import { type Loss, lossWords } from "#core/inspect/changes/contract.ts";
import { withLabel } from "#core/kernel/datacenter-label.ts";
import { parseRestoreNote } from "#core/kernel/restore-note.ts";
import { ensureFullStop } from "#core/kernel/sentence.ts";
import { formatUtcShort } from "#core/kernel/time-words.ts";
import { formatShortList, pluralize } from "#core/kernel/words.ts";
import { parseFacts, parseSelections, selectionNames } from "#core/restore/partial/index.ts";
import type { TimelineRow } from "./contract.ts";
import { agentAdvice, intendedAction, lossPhrase, offeredSnapshotOf, removedByMs } from "./loss-words.ts";
import { named, say, sentences, withoutStop } from "./phrase.ts";
import type {
  AlertEntry,
  DrillEntry,
  PartialRestoreEntry,
  RestoreEntry,
  SnapshotEntry,
  UndoEntry,
} from "./store.ts";

type Given = Pick<TimelineRow, "id" | "kind" | "title"> &
  Partial<Omit<TimelineRow, "at">> & { at: Date | string };

export const row = (given: Given): TimelineRow => ({
  hasTime: true,
  tone: "neutral",
  detail: "",
  href: null,
  snapshotId: null,
  snapshot: null,
  cursor: null,
  action: null,
  ...given,
  at: new Date(given.at).toISOString(),
});

const namedMax = 2;

const listed = (...parts: readonly (string | false)[]): string =>
  parts.filter((one) => one !== false && one !== "").join(", ");

function titleOf(one: SnapshotEntry): string {
  if (one.source === "safety") return "Safety snapshot";
  if (isFoundCopy(one)) return "Snapshot from a copy";
  return one.mode === "file" ? "Uploaded snapshot" : "Snapshot";
}

/** A restore has a row of its own, with its time and link. */
function noteWords(note: string): string {
  const restore = parseRestoreNote(note);
  return restore === null ? `“${note}”` : `${restore.when} the restore`;
}

/** The snapshot that the status goes by. `hasNewer`: a stale or uploaded one stands above it. */
export type Latest = { id: string; hasNewer: boolean };

export function snapshotRow(one: SnapshotEntry, keys: number | null, latest: Latest | null): TimelineRow {
  const isLatest = one.id === latest?.id;
  const { id, state, mode, leader, knownLeader, maxStaleMs, source } = one;
  const common = { id, at: one.takenAt, href: `/snapshots/${id}` };
  if (state === "failed" || state === "corrupt") {
    const title = say(state === "failed" ? "Snapshot failed" : "Snapshot is damaged or missing");
    return row({ ...common, kind: "failed", title, detail: one.failureText ?? "" });
  }
  const good = latest?.hasNewer && !isFoundCopy(one) ? "good " : "";
  const by = source === "manual" && `taken by ${one.byName}`;
  const lastContactMs = one.lastContactMs === null ? null : Number(one.lastContactMs);
  const behindIndex = one.behindIndex === null ? null : Number(one.behindIndex);
  return row({
    ...common,
    kind: "snapshot",
    snapshotId: state === "taking" ? null : id,
    title: say(isLatest ? `Latest ${good}${titleOf(one).toLowerCase()}` : titleOf(one)),
    detail: listed(
      state === "taking" && "in progress",
      isFoundCopy(one) && "may be stale",
      by,
      one.note !== "" && noteWords(one.note),
      one.pinned && "pinned",
    ),
    snapshot: { state, mode, leader, knownLeader, lastContactMs, maxStaleMs, behindIndex, keys, isLatest },
  });
}

/** How many records a loss has removed, if its title only has a name. */
function sizeWords(loss: Loss): string {
  const removed = loss.original ?? loss;
  return removed.count > 1 && lossPhrase(removed)[0]?.isName ? lossWords(removed.parts) : "";
}

/** A whole folder is one thing, too: `payments/routes/ was deleted`. */
function isSingular(loss: Loss): boolean {
  const removed = loss.original ?? loss;
  return removed.count === 1 || lossPhrase(removed).every(({ isName }) => isName);
}

export function lossRow(loss: Loss): TimelineRow {
  const size = listed(
    sizeWords(loss),
    loss.original !== undefined && `${lossWords(loss.parts)} still missing`,
  );
  const advice = agentAdvice(loss);
  return row({
    id: loss.id,
    kind: "loss",
    title: say(lossPhrase(loss.original ?? loss), isSingular(loss) ? " was deleted" : " were deleted"),
    snapshotId: offeredSnapshotOf(loss)?.snapshotId ?? null,
    action: intendedAction(loss),
    at: new Date(removedByMs(loss)),
    tone:
      loss.severity === "critical"
        ? "bad"
        : loss.leads && loss.severity === "warning"
          ? "warning"
          : "neutral",
    detail: advice === "" ? size : sentences(ensureFullStop(size), advice, "Consul would remove them again."),
  });
}

/** A loss whose records are back needs no action, but stays a part of the history. */
export function endedLossRow(loss: Loss): TimelineRow {
  const open = lossRow(loss);
  return {
    ...open,
    kind: "removed",
    tone: "neutral",
    action: null,
    title: say(open.title, isSingular(loss) ? ", and exists again" : ", and exist again"),
    detail: sizeWords(loss),
  };
}

/** The period before a snapshot that couldn't be compared with the previous one. */
export const uncheckedRow = ({ id, takenAt }: { id: string; takenAt: Date }): TimelineRow =>
  row({
    id: `unchecked:${id}`,
    kind: "unchecked",
    at: takenAt,
    hasTime: false,
    tone: "warning",
    title: say("This period wasn't checked for deletions"),
    detail: "The earlier snapshot wasn't available. To see what is missing, compare it with now.",
  });

export function alertRow(one: AlertEntry, label: string, nowMs: number): TimelineRow {
  const open = { notice: "neutral", warning: "warning", critical: "bad" } as const;
  return row({
    id: one.id,
    kind: "alert",
    at: one.since,
    href: "/alerts",
    title: say(withLabel(withoutStop(one.title), one, label)),
    tone: one.endedAt === null ? open[one.severity] : "neutral",
    detail: one.endedAt === null ? "" : `Alert resolved at ${formatUtcShort(one.endedAt.getTime(), nowMs)}`,
  });
}

export function drillRow({ id, state, startedAt, byName, trigger }: DrillEntry): TimelineRow {
  const words = {
    running: "in progress",
    passed: "passed",
    differs: "found differences",
    failed: "failed",
    cancelled: "cancelled",
  };
  const detail = trigger === "manual" ? `Started by ${byName}` : "";
  return row({
    id,
    kind: "drill",
    at: startedAt,
    title: say(`Restore drill ${words[state]}`),
    detail,
    href: `/drills/${id}`,
  });
}

const restoreWords: Record<RestoreEntry["state"], string> = {
  waiting: "is waiting for approval",
  running: "is in progress",
  interrupted: "was interrupted",
  succeeded: "succeeded",
  refused: "was rejected",
  failed: "failed",
  unknown: "has an unknown outcome",
  cancelled: "was cancelled",
  declined: "was declined",
  expired: "wasn't approved in time",
};

export function restoreRow(one: RestoreEntry, nowMs: number): TimelineRow {
  const to =
    one.snapshotTakenAt === null ? "" : ` to ${formatUtcShort(one.snapshotTakenAt.getTime(), nowMs)}`;
  return row({
    id: one.id,
    kind: "restore",
    at: one.firstByteSentAt ?? one.startedAt,
    href: `/restores/${one.id}`,
    title: say(
      `${one.returnOf === null ? "Restore" : "Rollback"}${to} ${one.isRolledBack ? "was rolled back" : restoreWords[one.state]}`,
    ),
    detail: `Requested by ${one.byName}${one.approvedByName === null ? "" : `, approved by ${one.approvedByName}`}${one.reason === "" ? "" : `: ${one.reason}`}`,
  });
}

const partialWords: Partial<Record<PartialRestoreEntry["state"], string>> = {
  applying: "in progress",
  partial: "some records were skipped",
  failed: "failed",
  interrupted: "interrupted",
};
/** These are part of the title. Beside the restore's reason, that would read as the reason for the undo. */
const undoneWords: Partial<Record<PartialRestoreEntry["state"], string>> = {
  undoing: " (being undone)",
  undone: " (undone later)",
  "undone-partial": " (partly undone later)",
};

export function partialRestoreRow(one: PartialRestoreEntry): TimelineRow {
  const selections = parseSelections(one);
  const selected = selectionNames(selections);
  const noun = selections.some((selection) => "kind" in selection) ? "record" : "key";
  const { applied, delete: deleted } = parseFacts(one).counts;
  const byName = one.approval?.requestedBy ?? one.byName;
  // A plan skips what already matches, and the counts don't say which selection that was.
  const what = say(selected.length > 1 ? " from " : ": ", named(formatShortList(selected, namedMax)));
  return row({
    id: one.id,
    kind: "partialRestore",
    at: one.appliedAt ?? new Date(0),
    href: `/recoveries/${one.id}`,
    title:
      one.state === "applied" && deleted === 0
        ? say(`${byName} restored ${pluralize(applied, noun)}`, what)
        : say(`Partial restore by ${byName}${undoneWords[one.state] ?? ""}`, what),
    detail: listed(
      partialWords[one.state] ?? "",
      one.approval !== null && `approved by ${one.approval.approvedBy}`,
      one.reason,
    ),
  });
}

export function toUndoRow(undo: UndoEntry): TimelineRow {
  const what = named(formatShortList(selectionNames(parseSelections(undo)), namedMax));
  const isComplete = undo.isLast && undo.state === "undone";
  const byName = undo.byName ?? "Someone";
  return row({
    id: `${undo.id}-undo-${undo.position}`,
    kind: "partialRestore",
    at: undo.at,
    href: `/recoveries/${undo.id}`,
    title: say(`${byName} ${isComplete ? "undid" : "started to undo"} the restore of `, what),
    detail: undo.reason ?? "",
  });
}
