import type { PartialRestoreItem, partialRestoreActions } from "./contract.ts";
import type { PlainFields } from "./records/kind.ts";

/** A range in a file: its first byte and its length. */
export type ByteRange = readonly [offset: number, bytes: number];

/** A value in the plan's file. `flags` is decimal: beyond 2^53 a number would lose digits. */
export type StoredValue = { at: ByteRange; flags: string };

/** The stored data of a record: the body to send, its current or previous ID, and what only its creation sets. */
export type StoredRecord = { body: PlainFields; ref: string; atCreation?: PlainFields };

/** An item of the plan, as stored in its line. */
export type PlanItem = {
  n: number;
  kind: PartialRestoreItem["kind"];
  /** The key's bytes in base64url, or the record's identity. */
  id: string;
  label: string;
  action: (typeof partialRestoreActions)[number];
  parts: string[];
  closed: string | null;
  /** The ModifyIndex in the datacenter at the time of the plan. 0: it didn't exist. */
  index: number;
  liveBytes: number | null;
  snapshotBytes: number;
  /** null if the item needs no change. */
  want: StoredValue | null;
  /** null if it didn't exist. */
  before: StoredValue | null;
  /** The permissions of a token. */
  detail?: string;
  /** For an existing token or role: its ID, and its links to deleted policies and roles, which any write erases. */
  deadLinks?: { of: string; ids: string[] };
};
export type NewItem = Omit<PlanItem, "n">;

/** Only Snapkeep writes these files, so the lines need no validation. */
export function parsePlanItem(text: string): PlanItem {
  return JSON.parse(text) as PlanItem;
}
