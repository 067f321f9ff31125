// Lists and limits, without zod: the browser imports these.

import { permissionsBySecretAction } from "#core/kernel/operations/permission.ts";

export const auditOutcomes = ["intent", "ok", "denied", "failed", "unknown"] as const;
export type AuditOutcome = (typeof auditOutcomes)[number];

export const actorKinds = ["person", "token", "system", "unknown"] as const;

/** The filter for full and partial restores, their requests, rollbacks and undos. */
export const restoreActions =
  "restore.request,restore.approve,restore.decline,restore.run,restore.send,recovery.apply.request,recovery.apply,recovery.apply.names,recovery.undo,recovery.undo.names";

/** The filter for everything that hands out secrets. */
export const secretActions = Object.keys(permissionsBySecretAction).join(",");

/** The maximum when counting matches: "10,000+". */
export const countMax = 10_000;
/** The number of entries in an archive file. */
export const segmentEntries = 10_000;
/** The hash before the first entry: 64 zeros. */
export const firstPreviousHash = "0".repeat(64);

export const chainBreaks = [
  "changed",
  "missing",
  "inserted",
  "reordered",
  "forged",
  "tail-cut",
  "head",
  "anchor",
  "archive",
] as const;

/** csv is for programs, sheet for spreadsheets. */
export const exportFormats = ["csv", "jsonl", "sheet"] as const;
export type ExportFormat = (typeof exportFormats)[number];

const formatEditedValue = (value: string): string => (value === "second-person" ? "required" : value);

/** "Object Lock days: 30 → 0", or "token: changed" for a secret. */
export const formatAuditEdit = ({
  label,
  before,
  after,
}: {
  label: string;
  before: string | null;
  after: string;
}): string =>
  before === null
    ? `${label}: ${after}`
    : `${label}: ${formatEditedValue(before)} → ${formatEditedValue(after)}`;

/** The detail of an incomplete download. Reports find signed entries by these words, so they can never change. */
export const formatInterruptedDetail = (sentBytes: number | "%"): string =>
  `interrupted after ${sentBytes} bytes`;

/** In the detail of a small partial restore, the names of its keys follow these words. */
export const keyNamesLead = " Keys: ";
export const withoutKeyNames = (detail: string): string => detail.split(keyNamesLead, 1).join();
