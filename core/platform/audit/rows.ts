import { parseTransientJson } from "#core/kernel/stored-json.ts";
import { type Column, columnOf, type StoredRow } from "./canonical.ts";
import { type AuditEntry, actorKinds, auditOutcomes } from "./contract.ts";

/** Parses the result of `storedRowSql`. Its structure doesn't depend on the values in the columns. */
export const parseStoredRow = (text: string): StoredRow => parseTransientJson(text);
export const parseStoredRows = (text: string): StoredRow[] => parseTransientJson(text);

/**
 * Converts a row for display. Unreadable values of a manipulated row become "unknown"; the chain reports the problem.
 */
export function toEntry([fields, hash]: StoredRow): AuditEntry {
  const text = (column: Column) => String(columnOf(fields, column) ?? "");
  const maybe = (column: Column) => (columnOf(fields, column) === null ? null : text(column));
  return {
    entry: Number(columnOf(fields, "entry")),
    at: toIso(text("at")),
    actorKind: actorKinds.find((known) => known === text("actorKind")) ?? "unknown",
    actorId: maybe("actorId"),
    actorName: text("actorName"),
    role: text("role"),
    signedInWith: maybe("signedInWith"),
    address: text("address"),
    userAgent: maybe("userAgent"),
    door: text("door"),
    action: text("action"),
    target: text("target"),
    targetId: maybe("targetId"),
    snapshotId: maybe("snapshotId"),
    clusterId: maybe("clusterId"),
    datacenter: maybe("datacenter"),
    reason: maybe("reason"),
    outcome: auditOutcomes.find((known) => known === text("outcome")) ?? "unknown",
    detail: maybe("detail"),
    changes: parseChanges(maybe("changesJson")),
    requestId: text("requestId"),
    correlationId: text("correlationId"),
    hash,
  };
}

/** The time format of Prisma. Texts in this format are sorted by time. */
export const toStoredTime = (at: Date | string): string => new Date(at).toISOString().replace("Z", "+00:00");

export function toIso(stored: string): string {
  return stored.endsWith("+00:00") ? `${stored.slice(0, -"+00:00".length)}Z` : stored;
}

export function parseChanges(json: string | null): AuditEntry["changes"] {
  try {
    const read: unknown = JSON.parse(json ?? "null");
    if (typeof read !== "object" || read === null) return null;
    return { before: side(read, "before"), after: side(read, "after") };
  } catch {
    return null;
  }
}

function side(changes: object, name: "before" | "after"): Record<string, unknown> | null {
  const value: unknown = name in changes ? changes[name as keyof typeof changes] : null;
  return typeof value === "object" && value !== null ? (value as Record<string, unknown>) : null;
}
