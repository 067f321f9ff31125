import { isRecord } from "#core/kernel/collections/is-record.ts";
import { parseIfJson, parseTransientJson } from "#core/kernel/stored-json.ts";
import { type AuditColumn, getAuditColumn, type StoredRow } from "../chain/canonical.ts";
import { type AuditEntry, actorKinds, auditOutcomes } from "../contract.ts";

/** Parses the result of `buildStoredRowSql`. Its structure doesn't depend on the values in the columns. */
export const parseStoredRow = (text: string): StoredRow => parseTransientJson(text);
export const parseStoredRows = (text: string): StoredRow[] => parseTransientJson(text);

/**
 * Converts a row for display. Unreadable values of a manipulated row become "unknown"; the chain reports the problem.
 */
export function toAuditEntry([fields, hash]: StoredRow): AuditEntry {
  const getText = (column: AuditColumn) => String(getAuditColumn(fields, column) ?? "");
  const getTextOrNull = (column: AuditColumn) =>
    getAuditColumn(fields, column) === null ? null : getText(column);
  return {
    entry: Number(getAuditColumn(fields, "entry")),
    at: storedTimeToIso(getText("at")),
    actorKind: actorKinds.find((actorKind) => actorKind === getText("actorKind")) ?? "unknown",
    actorId: getTextOrNull("actorId"),
    actorName: getText("actorName"),
    role: getText("role"),
    signedInWith: getTextOrNull("signedInWith"),
    address: getText("address"),
    userAgent: getTextOrNull("userAgent"),
    door: getText("door"),
    action: getText("action"),
    target: getText("target"),
    targetId: getTextOrNull("targetId"),
    snapshotId: getTextOrNull("snapshotId"),
    clusterId: getTextOrNull("clusterId"),
    datacenter: getTextOrNull("datacenter"),
    reason: getTextOrNull("reason"),
    outcome: auditOutcomes.find((outcome) => outcome === getText("outcome")) ?? "unknown",
    detail: getTextOrNull("detail"),
    changes: parseChanges(getTextOrNull("changesJson")),
    requestId: getText("requestId"),
    correlationId: getText("correlationId"),
    hash,
  };
}

/** The time format of Prisma. Texts in this format are sorted by time. */
export const toStoredTime = (at: Date | string): string => new Date(at).toISOString().replace("Z", "+00:00");

export function storedTimeToIso(stored: string): string {
  return stored.endsWith("+00:00") ? `${stored.slice(0, -"+00:00".length)}Z` : stored;
}

export function parseChanges(json: string | null): AuditEntry["changes"] {
  const changes = parseIfJson(json ?? "null");
  if (!isRecord(changes)) return null;
  const { before, after } = changes;
  return { before: isRecord(before) ? before : null, after: isRecord(after) ? after : null };
}
