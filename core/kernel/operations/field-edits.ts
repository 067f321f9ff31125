import { isRecord } from "../collections/is-record.ts";
import { type AuditChanges, changedSecretText } from "./audit-changes.ts";

type Edit = { field: string; label: string; before: string | null; after: string };

/** Fields whose names don't say what they are. Others are split into words. */
const labels = new Map([
  ["adopts", "add other programs' archives"],
  ["breakGlass", "break-glass access"],
  ["caFile", "CA file"],
  ["caPem", "CA certificate"],
  ["checkDays", "days between checks"],
  ["clientCertPem", "client certificate"],
  ["clientKeyPem", "client key"],
  ["clusterId", "cluster"],
  ["config", ""],
  ["giveUpDays", "days until local archives are removed"],
  ["grants", "roles"],
  ["httpAuth", "HTTP basic auth"],
  ["last", "latest"],
  ["leastDays", "minimum age in days"],
  ["leastSeverity", "minimum severity"],
  ["liveCheck", "check for deleted keys"],
  ["lockBy", "Object Lock by"],
  ["lockDays", "Object Lock days"],
  ["lockMode", "Object Lock mode"],
  ["maxStaleMs", "maximum staleness in ms"],
  ["objectiveFollows", "RPO follows the schedule"],
  ["objectiveMinutes", "RPO in minutes"],
  ["only", "alerts"],
  ["outliveDays", "days that copies outlive snapshots"],
  ["providerEnforcesTwoFactor", "the provider enforces two-factor authentication"],
  ["removalPercent", "alert below this percentage of records"],
  ["restoreApproval", "approval for restores"],
  ["spreadSeconds", "stagger over seconds"],
  ["staleWithoutLeader", "stale snapshot if there is no leader"],
  ["tlsServerName", "TLS server name"],
  ["tlsVerify", "verify TLS"],
  ["url", "URL"],
]);

/** The fields that were changed, with old and new values in words. Empty if their object was added or removed. */
export function listFieldEdits({ changes }: { changes: AuditChanges | null }): Edit[] {
  if (changes?.before == null || changes.after === null) return [];
  const before = new Map(flatten(changes.before, []));
  const after = new Map(flatten(changes.after, []));
  return [...new Set([...after.keys(), ...before.keys()])]
    .map((field): Edit | null => {
      const oldValue = before.get(field);
      const newValue = after.get(field);
      const label = field.split(".").map(toFieldLabel).join(" ").trim();
      if (oldValue === undefined && newValue === changedSecretText)
        return { field, label, before: null, after: changedSecretText };
      const isSame = JSON.stringify(oldValue ?? "") === JSON.stringify(newValue ?? "");
      return isSame ? null : { field, label, before: formatValue(oldValue), after: formatValue(newValue) };
    })
    .filter((edit) => edit !== null);
}

/** Neither the old nor the new value of a secret is recorded. */
export const isSecretChange = (before: string | null, after: string | null): boolean =>
  before === null && after === changedSecretText;

export const toFieldLabel = (name: string): string =>
  labels.get(name) ?? name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);

function flatten(fields: Record<string, unknown>, path: readonly string[]): [string, unknown][] {
  return Object.entries(fields).flatMap(([stored, text]): [string, unknown][] => {
    const at = [...path, stored.replace(/Json$/, "")];
    const value = stored.endsWith("Json") ? parseJsonOrKeep(text) : text;
    return isRecord(value) ? flatten(value, at) : [[at.join("."), value]];
  });
}

function parseJsonOrKeep(text: unknown): unknown {
  try {
    if (typeof text !== "string") return text;
    return JSON.parse(text) as unknown;
  } catch {
    return text;
  }
}

function formatValue(value: unknown): string {
  if (typeof value === "boolean") return value ? "yes" : "no";
  if (Array.isArray(value)) return value.map(formatValue).join(", ") || "none";
  if (isRecord(value))
    return Object.values(value)
      .filter((member) => member !== null)
      .map(formatValue)
      .join(" / ");
  return String(value ?? "") || "none";
}
