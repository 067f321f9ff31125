import { writeAuditEntryForSource } from "#core/inspect/origin/index.ts";
import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import { stripSelectionSuffixes } from "#core/kernel/text/selection-suffix.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import type { AuditService, AuditSubject } from "#core/platform/audit/index.ts";
import { keyNamesLead } from "#core/platform/audit/names.ts";
import type { JobEnd } from "#core/platform/jobs/index.ts";
import { countWrites } from "../names.ts";
import type { PartialRestoreFiles } from "../plan-files/files.ts";
import { parsePlanItem } from "../plan-files/plan-item.ts";
import { loadPlanResults } from "../plan-files/results.ts";
import { parseSelections, type StoredPlanFacts, toFactsJson } from "../rows.ts";
import {
  findNamesMissingFromLabel,
  formatListedWrites,
  formatSelectionNames,
} from "../selection/selection-names.ts";
import { chooseAppliedTense, describePlanWrites, type RestoreSentence } from "../sentence.ts";
import type { PartialRestoreRecord, PartialRestoreStore } from "../store.ts";
import type { PartialRestoreOutcome } from "./outcome.ts";

export type PartialRestoreEndDeps = {
  store: PartialRestoreStore;
  files: PartialRestoreFiles;
  audit: AuditService;
  clock: Clock;
};
type Ended = {
  row: PartialRestoreRecord;
  outcome: PartialRestoreOutcome;
  facts: StoredPlanFacts;
  subject: AuditSubject;
};

/** The audit log cuts longer texts. */
const entryCharsMax = 2_000;

/** Writes the outcome of an operation. */
export async function buildPartialRestoreEnd(
  { store, files, audit, clock }: PartialRestoreEndDeps,
  ended: Ended,
): Promise<JobEnd> {
  const { row, outcome, facts, subject } = ended;
  const { state, text } = outcome;
  const endedAtMs = subject.action === "recovery.apply" ? clock.nowMs() : facts.endedAtMs;
  const countsJson = toFactsJson({ ...facts, endedAtMs });
  const data = { state, outcomeText: text, countsJson, runner: null, heartbeatAt: null };
  const hasWritten = state !== "planned" && state !== "failed";
  const isUndo = state === "undone" || state === "undone-partial";
  const hasSentData = subject.action === "recovery.apply" && facts.counts.applied + facts.counts.unknown > 0;
  const needsSnapshot = hasSentData || (isUndo && facts.counts.undone + facts.counts.unknown > 0);
  const names = hasWritten ? await readAuditNames(files, ended, isUndo) : [];
  // The outcome has to be recorded even if the plan's files are gone.
  const keyNames = hasWritten ? await readItemNamesText(files, { row, facts, isUndo }).catch(() => "") : "";
  const entry = addDifferingKeys(
    (isUndo ? text : `${text} ${facts.unacceptedText}`.trim()) + keyNames,
    ended,
  );
  const findApproval = await store.loadApprovals(hasSentData && facts.origin?.source ? [row.id] : []);
  const requested = { ...row, byName: findApproval(row.id)?.byName ?? row.byName };
  const action = isUndo ? "recovery.undo.names" : "recovery.apply.names";
  const namesSubject = { ...subject, action, target: { ...subject.target, snapshotId: null } };
  const sentence =
    subject.action === "recovery.apply" && outcome.audit === "ok" ? buildAuditSentence(ended) : null;
  return {
    subject: sentence === null ? subject : { ...subject, changes: { before: null, after: { sentence } } },
    outcome: outcome.audit,
    text: entry.text,
    row: async (tx) => {
      await store.update(
        row.id,
        needsSnapshot ? { ...data, snapshotDueAt: new Date(clock.nowMs()) } : data,
        tx,
      );
      if (hasSentData)
        await writeAuditEntryForSource(
          audit,
          { kind: "Partial restore", row: requested, origin: facts.origin, subject },
          tx,
        );
      for (const detail of splitIntoAuditEntries([...names, ...entry.names]))
        await audit.write(namesSubject, "ok", detail, tx);
    },
  };
}

/** The sentence about keys and records has no path, but the row of the audit log stands for the entries with the names. */
function buildAuditSentence({ outcome, facts }: Ended): RestoreSentence | null {
  const sentence = describePlanWrites(facts, chooseAppliedTense(outcome.state, facts.counts));
  const path = facts.changes?.path;
  return sentence?.path === "" && path
    ? { ...sentence, action: `${sentence.action}, including`, path }
    : sentence;
}

/**
 * The names for extra audit entries, so that a search finds them: the selections that the target omits, and each
 * written record.
 */
async function readAuditNames(
  files: PartialRestoreFiles,
  { row, subject, facts }: Ended,
  isUndo: boolean,
): Promise<string[]> {
  const selections = parseSelections(row);
  const isListed = formatListedWrites(selections, facts) !== null;
  // The other folders of a list are only counted in the label.
  const unnamed = isListed
    ? formatSelectionNames(selections)
        .map(stripSelectionSuffixes)
        .filter((name) => name.endsWith("/") && !subject.target.label.includes(name))
    : findNamesMissingFromLabel(subject.target.label, selections);
  const names = [...new Set(unnamed)].map((name) => `Selected: ${name}`);
  const hasRecords = isListed
    ? countRecords(facts) > namedItemsMax
    : selections.some((selection) => "kind" in selection);
  if (!hasRecords) return names;
  const { byItem, open } = await loadPlanResults(files, row.id);
  for await (const { text } of files.readLines(row.id, "items")) {
    const { n, kind, label } = parsePlanItem(text);
    const result = open.includes(n) ? "unknown" : byItem.get(n)?.result;
    if (kind !== "kv" && result === (isUndo ? "undone" : "applied")) names.push(label);
    if (kind !== "kv" && result === "unknown") names.push(`Result unknown: ${label}`);
  }
  return names;
}

/**
 * Adds the keys that differ after a revert to the text of its entry.
 * @returns them as `names` for extra entries if they don't fit.
 */
function addDifferingKeys(text: string, { outcome, facts }: Ended): { text: string; names: string[] } {
  if (facts.revert === null || outcome.state !== "partial") return { text, names: [] };
  const names = facts.missing.names.map((name) => `${toShortPrintableLine(name, nameCharsMax)} (differs)`);
  const longText = `${text}${text.includes(keyNamesLead) ? ", " : keyNamesLead}${names.join(", ")}`;
  return longText.length <= entryCharsMax ? { text: longText, names: [] } : { text, names };
}

function splitIntoAuditEntries(names: readonly string[]): string[] {
  const entries: string[] = [];
  for (const name of names) {
    const last = entries.at(-1);
    if (last === undefined || last.length + name.length + 2 > entryCharsMax) entries.push(name);
    else entries[entries.length - 1] = `${last}; ${name}`;
  }
  return entries;
}

const namedItemsMax = 5;
/** Five such names fit into an audit entry. */
const nameCharsMax = 300;

const countRecords = ({ counts, keys }: StoredPlanFacts): number =>
  countWrites(counts) - (keys?.written ?? 0);

/**
 * The end of the audit entry of a plan that writes few keys, so that a search for one of them finds it. The same for
 * the few records of a list of differences, whose selections don't name them.
 */
async function readItemNamesText(
  files: PartialRestoreFiles,
  { row, facts, isUndo }: Pick<Ended, "row" | "facts"> & { isUndo: boolean },
): Promise<string> {
  const namesKeys = (facts.keys?.written ?? 0) <= namedItemsMax;
  const isListed = formatListedWrites(parseSelections(row), facts) !== null;
  const namesRecords = isListed && countRecords(facts) > 0 && countRecords(facts) <= namedItemsMax;
  if (!namesKeys && !namesRecords) return "";
  const { byItem, open } = await loadPlanResults(files, row.id);
  const keyNames: string[] = [];
  const recordNames: string[] = [];
  for await (const { text } of files.readLines(row.id, "items")) {
    const { n, kind, label, action } = parsePlanItem(text);
    const result = open.includes(n) ? "unknown" : byItem.get(n)?.result;
    if (!(kind === "kv" ? namesKeys : namesRecords)) continue;
    if (result !== "unknown" && result !== (isUndo ? "undone" : "applied")) continue;
    const names = kind === "kv" ? keyNames : recordNames;
    if (names.length === namedItemsMax) return "";
    const name = toShortPrintableLine(label, nameCharsMax);
    if (result === "unknown") names.push(`${name} (result unknown)`);
    else names.push(action === (isUndo ? "create" : "delete") ? `${name} (deleted)` : name);
  }
  const formatNames = (lead: string, names: string[]) =>
    names.length === 0 ? "" : `${lead}${names.join(", ")}`;
  return formatNames(" Records: ", recordNames) + formatNames(keyNamesLead, keyNames);
}
