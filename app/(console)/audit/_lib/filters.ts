import { createEnumParam, fieldParam, numberParam, textParam } from "#app/_client/url/url-params.ts";
import { toTimeRangeFilter } from "#app/_ui/text/time-range.ts";
import type { AuditListInput, AuditOutcome, ExportInput } from "#core/platform/audit/contract.ts";
import { actorKinds } from "#core/platform/audit/names.ts";
import { parseAuditTimeRange } from "./time-range.ts";

/** The outcomes in the filter, with the start of actions last. */
export const filterOutcomes = [
  "ok",
  "denied",
  "failed",
  "unknown",
  "intent",
] as const satisfies readonly AuditOutcome[];

/** The filter, the page and the open entry in the URL, so that a link shows the same view. */
export const auditUrlParams = {
  q: fieldParam,
  cluster: textParam,
  actor: textParam,
  /** The type of actor: a user, a program with a token, or Snapkeep itself. */
  kind: createEnumParam(actorKinds),
  action: textParam,
  outcome: createEnumParam(filterOutcomes),
  time: textParam,
  target: textParam,
  snapshot: textParam,
  correlation: textParam,
  cursor: textParam,
  entry: numberParam,
};

export type AuditFilters = {
  q: string;
  cluster: string | null;
  actor: string | null;
  kind: (typeof actorKinds)[number] | null;
  action: string | null;
  outcome: AuditOutcome | null;
  time: string | null;
  target: string | null;
  snapshot: string | null;
  correlation: string | null;
};
type AuditUrlState = AuditFilters & {
  cursor: string | null;
  entry: number | null;
};

export const emptyAuditFilters: AuditFilters = {
  q: "",
  cluster: null,
  actor: null,
  kind: null,
  action: null,
  outcome: null,
  time: null,
  target: null,
  snapshot: null,
  correlation: null,
};

export const auditRowsPerPage = 100;

/** Leaves out empty fields, because an empty text would be a filter, too. */
export function toAuditFilterInput(filters: AuditFilters, nowMs: number): Omit<ExportInput, "format"> {
  const range = parseAuditTimeRange(filters.time, nowMs);
  const q = filters.q.trim();
  return {
    ...(q === "" ? {} : { q }),
    ...(filters.cluster === null ? {} : { clusterId: filters.cluster }),
    ...(filters.actor === null ? {} : { actor: filters.actor }),
    ...(filters.kind === null ? {} : { actorKind: filters.kind }),
    ...(filters.action === null ? {} : { action: filters.action }),
    ...(filters.outcome === null ? {} : { outcome: filters.outcome }),
    ...toTimeRangeFilter(range),
    ...(filters.target === null ? {} : { targetId: filters.target }),
    ...(filters.snapshot === null ? {} : { snapshotId: filters.snapshot }),
    ...(filters.correlation === null ? {} : { correlationId: filters.correlation }),
  };
}

export function toAuditListInput(state: Omit<AuditUrlState, "entry">, nowMs: number): AuditListInput {
  return {
    ...toAuditFilterInput(state, nowMs),
    ...(state.cursor === null ? {} : { cursor: state.cursor }),
    limit: auditRowsPerPage,
  };
}

/** Whether a filter is active, so that an empty list doesn't mean an empty log. */
export function hasAuditFilter(filters: AuditFilters): boolean {
  const { q, cluster, actor, kind, action, outcome, time, target, snapshot, correlation } = filters;
  return (
    q.trim() !== "" ||
    [cluster, actor, kind, action, outcome, time, target, snapshot, correlation].some(
      (value) => value !== null,
    )
  );
}

/** The search without the words that no entry has. It stays as it is if nothing would be left. */
export function removeUnmatchedTerms(q: string, unmatchedWords: readonly string[]): string {
  const droppedWords = unmatchedWords.flatMap((phrase) => phrase.split(" "));
  const words = q.split(/\s+/).filter((word) => !droppedWords.includes(word.replace(/[?!.,]+$/, "")));
  return words.join(" ") || q;
}
