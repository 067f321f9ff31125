import { diffTexts } from "#core/engine/archive/contract.ts";
import { formatByteSize, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { formatUtcMinute, formatUtcShort, toUtcDayKey } from "#core/kernel/text/time-text.ts";
import type {
  ChangedFolderKey,
  FolderChanges,
  FolderLog,
  FolderNowStep,
  FolderRestoreRow,
  FolderSnapshotRow,
} from "#core/restore/folders/contract.ts";
import { countChangedKeys, findStartOfPeriod } from "#core/restore/folders/names.ts";
import { describeDifferingKeys } from "#core/restore/partial/names.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { describeUnprintedKeys, formatFolderDatacenter, formatKeyInFolder } from "./folder-text.ts";

type ValuePair = NonNullable<ChangedFolderKey["values"]>;
type ShownValue = NonNullable<ValuePair["after"]>;

const signs = { added: "+", changed: "~", written: "~", removed: "-" };
const timeColumnChars = 7;
const valueCharsMax = 80;
/** How much of an unchanged start stays before the first difference. */
const contextChars = 20;

const quote = (text: string): string => `"${escapeForTerminal(text)}"`;

function decodeValue({ entry, value }: ShownValue): string {
  if (value.state === "closed") return "(redacted)";
  if (value.form === "binary") return `(binary, ${formatByteSize(entry.valueBytes)})`;
  return (
    Buffer.from(value.state === "open" ? value.base64 : value.maskedBase64, "base64").toString() || "(empty)"
  );
}

/** A long value starts shortly before its first difference. */
function formatValues({ before, after }: ValuePair): string {
  const texts = [before, after].filter((side) => side !== null).map(decodeValue);
  const [first = "", second = ""] = texts;
  let sharedChars = 0;
  while (sharedChars < first.length && first[sharedChars] === second[sharedChars]) sharedChars += 1;
  const isLong = first !== second && texts.some(({ length }) => length > valueCharsMax);
  const start = isLong ? Math.max(0, sharedChars - contextChars) : 0;
  const cutValue = (text: string): string =>
    `${start > 0 ? "…" : ""}${escapeForTerminal(text.slice(start, start + valueCharsMax))}${text.length > start + valueCharsMax ? "…" : ""}`;
  return texts.map(cutValue).join(" → ");
}

const formatFlags = ({ before, after }: ValuePair): string =>
  before === null || after === null || before.entry.flags === after.entry.flags
    ? ""
    : `  (flags ${before.entry.flags} → ${after.entry.flags})`;

/** Each changed line of a value that doesn't fit on one line. Empty if there are none to compare. */
function formatChangedLines({ before, after }: ValuePair): string[] {
  if (before === null || after === null) return [];
  const earlier = decodeValue(before);
  const later = decodeValue(after);
  const hasLines = [earlier, later].some((text) => text.trimEnd().includes("\n"));
  if (!hasLines && Math.max(earlier.length, later.length) <= valueCharsMax) return [];
  const diff = diffTexts(earlier, later, { contextLines: 0, pretty: !hasLines });
  if (diff.kind !== "lines")
    return ["    The values are too large or too different to list their changed lines."];
  const lines = diff.hunks
    .flatMap((hunk) => hunk.lines)
    .map(
      ({ kind, parts }) =>
        `    ${kind === "added" ? "+" : "-"} ${escapeForTerminal(parts.map(({ text }) => text).join(""))}`,
    );
  const isCut = [before, after].some(({ value }) => value.state !== "closed" && value.isCut);
  return isCut ? [...lines, "    Only the start of the values was compared."] : lines;
}

function formatChanges({ counts, keys, keysCursor, valuesProblem }: FolderChanges, folder: string): string[] {
  const lines = keys.flatMap(({ change, text, values }) => {
    const name = `${signs[change]} ${formatKeyInFolder(text, folder)}${change === "written" ? " (written)" : ""}`;
    if (values === null) return name;
    const changedLines = formatChangedLines(values);
    return changedLines.length === 0
      ? `${name}  ${formatValues(values)}${formatFlags(values)}`
      : [`${name}${formatFlags(values)}`, ...changedLines];
  });
  if (keysCursor !== null) lines.push(describeUnprintedKeys(countChangedKeys({ counts }) - keys.length));
  if (valuesProblem !== null) lines.push(`Could not read the values. ${escapeForTerminal(valuesProblem)}`);
  return lines;
}

function formatNow(now: FolderNowStep, folder: string, nowMs: number): string[] {
  if (now.problem !== null) return [`Could not compare the live folder. ${escapeForTerminal(now.problem)}`];
  const lines = formatChanges(now, folder);
  if (lines.length > 0) return now.follows?.note ? [`after ${quote(now.follows.note)}`, ...lines] : lines;
  if (now.keyCount === 0) return ["The folder has no keys"];
  return [`Same as ${now.before?.snapshotId} (${formatUtcShort(now.before?.takenAt, nowMs)})`];
}

function formatSnapshot(row: FolderSnapshotRow, folder: string): string[] {
  const notes = [row.follows?.note && `after ${quote(row.follows.note)}`, row.note && quote(row.note)];
  const heading = `${row.id}  ${notes.filter(Boolean).join(", until ")}`.trimEnd();
  if (row.before !== null) return [heading, ...formatChanges(row, folder)];
  return [
    heading,
    `${formatCountWithNoun(row.keyCount, "key")}, and no earlier snapshot to compare them with`,
  ];
}

function describeRestore(row: FolderRestoreRow, nowMs: number): string {
  const keys = formatCountWithNoun(row.keyCount ?? 0, "key");
  const snapshot = row.snapshotTakenAt === null ? "a snapshot" : formatUtcShort(row.snapshotTakenAt, nowMs);
  const actions = {
    full: `restored the whole datacenter to ${snapshot}`,
    partial: `restored ${keys}`,
    revert: `reverted ${keys} to ${snapshot}`,
    undo: `undid the restore of ${keys}`,
  };
  const fault = row.differingKeyCount ? describeDifferingKeys(row.differingKeyCount) : "incomplete";
  const action = `${actions[row.kind]}${row.isComplete ? "" : ` (${fault})`}`;
  return `${escapeForTerminal(row.byName ?? "someone")} ${action}${row.reason ? `: ${quote(row.reason)}` : ""}`;
}

/** Formats the pages of one log in their order. An earlier day starts with its date. */
export function createLogFormatter(nowMs: number) {
  let day = toUtcDayKey(nowMs);
  const addTimeColumn = (time: string, lines: readonly string[]): string[] =>
    lines.map((line, at) => `${(at === 0 ? time : "").padEnd(timeColumnChars)}${line}`);

  function addDayAndTime(at: string, lines: readonly string[]): string[] {
    const dayLines = toUtcDayKey(at) === day ? [] : [toUtcDayKey(at)];
    day = toUtcDayKey(at);
    return [...dayLines, ...addTimeColumn(formatUtcMinute(at), lines)];
  }

  function formatRow(row: FolderLog["rows"][number], folder: string): string[] {
    if (row.type === "snapshot") return formatSnapshot(row, folder);
    if (row.type === "restore") return [describeRestore(row, nowMs)];
    return [`${formatCountWithNoun(row.count, "snapshot")} could not be read`];
  }

  return {
    formatPage: ({ now, rows, folder }: FolderLog): string[] => [
      ...(now === null ? [] : addTimeColumn("now", formatNow(now, folder, nowMs))),
      ...rows.flatMap((row) => addDayAndTime(row.at, formatRow(row, folder))),
    ],

    /** The last line, with the snapshot to go back to. @param log all pages */
    formatStart(log: FolderLog): string[] {
      const start = findStartOfPeriod(log);
      if (start === null) return [];
      const state = start.hasKeys ? "before these changes" : "the folder had no keys";
      const parts = [start.snapshotId, start.note && quote(start.note), `(${state})`];
      return addDayAndTime(start.takenAt, [parts.filter(Boolean).join("  ")]);
    },
  };
}

/** What the log covers, and what it doesn't. */
export function describeLogEnd(log: FolderLog, since: string): string {
  const locks = log.now?.locks ?? 0;
  const sentences = [
    `${log.folder} in ${formatFolderDatacenter(log)}, from ${formatCountWithNoun(log.snapshots, "snapshot")}. Times are UTC.`,
    log.hasEarlier && `There are earlier ones than --since ${since}.`,
    locks > 0 && `${formatCountWithNoun(locks, "lock is", "locks are")} left out.`,
    log.unchecked > 0 &&
      `In ${formatCountWithNoun(log.unchecked, "snapshot")}, a write that kept the value's length wouldn't show. Use a shorter --since.`,
  ];
  return escapeForTerminal(sentences.filter(Boolean).join(" "));
}
