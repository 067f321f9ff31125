import { z } from "zod";
import { isRecord } from "#core/kernel/collections/is-record.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { partialRestoreItem } from "../contract.ts";
import type { PlainFields } from "../records/kind.ts";

/** A range in a file: its first byte and its length. */
export const planFileRange = z.tuple([z.number(), z.number()]).readonly();
export type PlanFileRange = z.infer<typeof planFileRange>;

/** A value in the plan's file. `flags` is decimal: beyond 2^53 a number would lose digits. */
const storedValue = z.object({ at: planFileRange, flags: z.string() });
export type StoredPlanValue = z.infer<typeof storedValue>;

/** The fields are Consul's, and go back to it unchanged. */
const fields = z.custom<PlainFields>(isRecord);

/** What surrounded a record in the snapshot. */
const surroundings = z.object({
  /** For a single source or service: its config entry, without the other items. */
  entry: fields.nullable(),
  /** The wildcard intentions that it takes precedence over. */
  wildcards: z.array(
    z.object({
      name: z.string(),
      peer: z.string(),
      source: z.string(),
      destination: z.string(),
      effect: fields,
    }),
  ),
  /** What differed at the time of the plan. `name` is that of a wildcard intention, or of a field of the entry. */
  changes: z.array(z.object({ item: z.string(), type: z.enum(["deny", "setting"]), name: z.string() })),
});
export type Surroundings = z.infer<typeof surroundings>;

/** The stored data of a record: the body to send, its current or previous ID, and what only its creation sets. */
const storedRecord = z.object({
  body: fields,
  ref: z.string(),
  atCreation: fields.exactOptional(),
  surroundings: surroundings.exactOptional(),
});
export type StoredRecord = z.infer<typeof storedRecord>;

/** An item of the plan, as stored in its line. */
const planItem = z.object({
  n: z.number(),
  kind: partialRestoreItem.shape.kind,
  /** The key's bytes in base64url, or the record's identity. */
  id: z.string(),
  /** It is one source or service of a config entry. */
  isEntryItem: z.literal(true).exactOptional(),
  label: z.string(),
  action: partialRestoreItem.shape.action,
  parts: z.array(z.string()),
  closed: z.string().nullable(),
  /** The ModifyIndex in the datacenter at the time of the plan. 0: it didn't exist. */
  index: z.number(),
  liveBytes: z.number().nullable(),
  snapshotBytes: z.number().nullable(),
  /** null if the item needs no change, or is deleted. */
  want: storedValue.nullable(),
  /** null if it didn't exist. */
  before: storedValue.nullable(),
  /** The permissions of a token, or the items that change in a config entry. */
  detail: z.string().exactOptional(),
  /** For a token or role: its ID, and its links to deleted policies and roles, which it no longer has once it is written. */
  deadLinks: z.object({ of: z.string(), ids: z.array(z.string()) }).exactOptional(),
});
export type PlanItem = z.infer<typeof planItem>;
export type NewPlanItem = Omit<PlanItem, "n">;

export const needsWrite = ({ want, action }: PlanItem): boolean => want !== null || action === "delete";

export const parsePlanItem = defineStoredJson("the plan of a partial restore", planItem).read;
export const parseStoredRecord = defineStoredJson("the plan of a partial restore", storedRecord).read;
