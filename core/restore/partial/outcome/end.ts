import { toShortPrintableLine } from "#core/kernel/text/clean-text.ts";
import type { AuditService, AuditSubject } from "#core/platform/audit/index.ts";
import { keyNamesLead } from "#core/platform/audit/names.ts";
import type { JobEnd } from "#core/platform/jobs/index.ts";
import { writeAuditEntryForSource } from "#core/restore/origin/index.ts";
import type { PartialRestoreFiles } from "../plan-files/files.ts";
import { parsePlanItem } from "../plan-files/plan-item.ts";
import { loadPlanResults } from "../plan-files/results.ts";
import { parseSelections, type StoredPlanFacts, toFactsJson } from "../rows.ts";
import { findNamesMissingFromLabel } from "../selection/selection-names.ts";
import type { PartialRestoreRecord, PartialRestoreStore } from "../store.ts";
import type { PartialRestoreOutcome } from "./outcome.ts";

export type PartialRestoreEndDeps = {
  store: PartialRestoreStore;
  files: PartialRestoreFiles;
  audit: AuditService;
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
  { store, files, audit }: PartialRestoreEndDeps,
  ended: Ended,
): Promise<JobEnd> {
  const { row, outcome, facts, subject } = ended;
  const { state, text } = outcome;
  const countsJson = toFactsJson(facts);
  const data = { state, outcomeText: text, countsJson, runner: null, heartbeatAt: null };
  const hasWritten = state !== "planned" && state !== "failed";
  const isUndo = state === "undone" || state === "undone-partial";
  const hasSentData = subject.action === "recovery.apply" && facts.counts.applied + facts.counts.unknown > 0;
  const names = hasWritten ? await readAuditNames(files, ended, isUndo) : [];
  // The outcome has to be recorded even if the plan's files are gone.
  const keyNames = hasWritten
    ? await readKeyNamesText(files, { id: row.id, facts, isUndo }).catch(() => "")
    : "";
  const findApproval = await audit.approvals.loadForPartialRestores(
    hasSentData && facts.origin?.source ? [row.id] : [],
  );
  const requested = { ...row, byName: findApproval(row.id)?.requestedBy ?? row.byName };
  const action = isUndo ? "recovery.undo.names" : "recovery.apply.names";
  const namesSubject = { ...subject, action, target: { ...subject.target, snapshotId: null } };
  return {
    subject,
    outcome: outcome.audit,
    text: (isUndo ? text : `${text} ${facts.unacceptedText}`.trim()) + keyNames,
    row: async (tx) => {
      await store.update(row.id, data, tx);
      if (hasSentData)
        await writeAuditEntryForSource(
          audit,
          { kind: "Partial restore", row: requested, origin: facts.origin, subject },
          tx,
        );
      for (const detail of splitIntoAuditEntries(names)) await audit.write(namesSubject, "ok", detail, tx);
    },
  };
}

/**
 * The names for extra audit entries, so that a search finds them: the selections that the target omits, and each
 * written record.
 */
async function readAuditNames(
  files: PartialRestoreFiles,
  { row, subject }: Ended,
  isUndo: boolean,
): Promise<string[]> {
  const selections = parseSelections(row);
  const names = findNamesMissingFromLabel(subject.target.label, selections).map(
    (name) => `Selected: ${name}`,
  );
  if (!selections.some((selection) => "kind" in selection)) return names;
  const { byItem, open } = await loadPlanResults(files, row.id);
  for await (const { text } of files.readLines(row.id, "items")) {
    const { n, kind, label } = parsePlanItem(text);
    const result = open.includes(n) ? "unknown" : byItem.get(n)?.result;
    if (kind !== "kv" && result === (isUndo ? "undone" : "applied")) names.push(label);
    if (kind !== "kv" && result === "unknown") names.push(`Result unknown: ${label}`);
  }
  return names;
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

const namedKeysMax = 5;
/** Five such names fit into an audit entry. */
const nameCharsMax = 300;

/** The end of the audit entry of a plan that writes few keys, so that a search for one of them finds it. */
async function readKeyNamesText(
  files: PartialRestoreFiles,
  { id, facts, isUndo }: { id: string; facts: StoredPlanFacts; isUndo: boolean },
): Promise<string> {
  if ((facts.keys?.written ?? 0) > namedKeysMax) return "";
  const { byItem, open } = await loadPlanResults(files, id);
  const names: string[] = [];
  for await (const { text } of files.readLines(id, "items")) {
    const { n, kind, label, action } = parsePlanItem(text);
    const result = open.includes(n) ? "unknown" : byItem.get(n)?.result;
    if (kind !== "kv" || (result !== "unknown" && result !== (isUndo ? "undone" : "applied"))) continue;
    if (names.length === namedKeysMax) return "";
    const name = toShortPrintableLine(label, nameCharsMax);
    if (result === "unknown") names.push(`${name} (result unknown)`);
    else names.push(action === (isUndo ? "create" : "delete") ? `${name} (deleted)` : name);
  }
  return names.length === 0 ? "" : `${keyNamesLead}${names.join(", ")}`;
}
