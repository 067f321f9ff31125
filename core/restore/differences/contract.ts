import { z } from "zod";
import { comparisonRef } from "#core/inspect/comparisons/contract.ts";
import { planInput, restorableKinds } from "#core/restore/partial/contract.ts";

/**
 * What became of a record after its datacenter went back. `lost`: the snapshot's write is missing, and nothing has replaced
 * it. `unsure`: it may have been changed since. `rewritten`: it was written again since, or after the picked change.
 */
const fate = z.enum(["lost", "unsure", "rewritten"]);
export type Fate = z.infer<typeof fate>;

/** The differences in one folder or of one record type. IDs are only valid for their comparison and focus. */
const differenceGroup = z.object({
  id: z.number(),
  /** A plan restores what was removed or changed, and deletes what was added. */
  action: z.enum(["restore", "delete"]),
  kind: z.enum(["kv", ...restorableKinds]),
  title: z.string(),
  /** Whether it is in the focus. A folder has a second group for its other differences. */
  isPreselected: z.boolean(),
  /** Every group of lost writes has one. With `changedIn`, only the `rewritten` groups do. */
  fate: fate.optional(),
  removed: z.number(),
  changed: z.number(),
  added: z.number(),
  /** The first keys or records. With its `keyId`, the comparison returns the values of a key. */
  items: z.array(z.object({ id: z.number(), label: z.string(), keyId: z.string().optional() })),
  /** Only for keys with a `fate`: the first five, those with another value before the others. */
  firstKeys: z.array(z.string()).optional(),
});
export type DifferenceGroup = z.infer<typeof differenceGroup>;

/** The first records besides keys that the snapshot of an accident lacks. Some may have been deleted on purpose. */
const returnedRecords = z.object({
  tokens: z.array(z.object({ label: z.string(), accessorId: z.string() })),
  others: z.array(z.object({ kind: z.enum(restorableKinds), label: z.string() })),
  unnamedCount: z.number(),
});
export type ReturnedRecords = z.infer<typeof returnedRecords>;

export const differenceList = z.object({
  groups: z.array(differenceGroup),
  /** The differences that no group has. */
  leftOut: z.array(
    z.object({
      reason: z.enum([
        "locks",
        "vault",
        "catalog",
        "issuedTokens",
        "replicated",
        "added",
        "unsupported",
        "newer",
        "returned",
      ]),
      count: z.number(),
      /** Only in the view of lost writes: how many of them may be lost writes, and the first names. */
      lost: z.object({ count: z.number(), names: z.array(z.string()) }).optional(),
    }),
  ),
  /** Only in the view of lost writes: the first tokens that the snapshot lacks, and that may be older than it. */
  returnedTokens: z.array(z.object({ label: z.string(), command: z.string() })).optional(),
  /** Instead of `returnedTokens`, if the snapshot shows an accident. The list then deletes and preselects nothing. */
  accident: returnedRecords.optional(),
});
export type DifferenceList = z.infer<typeof differenceList>;
export type LeftOutReason = DifferenceList["leftOut"][number]["reason"];

/** The change that the user picked, usually a row of the timeline. Only its keys and records are preselected. */
export const differenceFocus = z.object({
  /** Folders, keys and record types with commas: `prefix:ID`, `key:ID` and `kind:TYPE`. IDs are in base64url. */
  within: z.string().max(100_000).optional(),
  /** The first snapshot that has the picked change. Records that were written again since then are `rewritten`. */
  changedIn: z.string().min(1).max(60).optional(),
  /** `lost`, instead of the other two: the writes of side A that its datacenter has lost by going back. Side B is live. */
  view: z.enum(["lost"]).optional(),
});
export type DifferenceFocus = z.infer<typeof differenceFocus>;
export const differenceListInput = comparisonRef.extend(differenceFocus.shape);

const ids = z.array(z.number().int().min(0)).max(10_000);
export const planDifferencesInput = planInput.omit({ snapshotId: true, selections: true }).extend({
  ...differenceListInput.shape,
  /** Without `groups` and `items`, the plan has all groups whose action is `restore`. In a `view`, only the preselected ones. */
  groups: ids.optional(),
  /** Single items of other groups. */
  items: ids.optional(),
  /** Items to leave out. */
  except: ids.optional(),
});
export type DifferenceSelection = Pick<
  z.output<typeof planDifferencesInput>,
  "groups" | "items" | "except" | "view"
>;
