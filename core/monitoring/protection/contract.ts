import { z } from "zod";
import { idInput } from "#core/kernel/operations/common-inputs.ts";
import { permissions } from "#core/kernel/operations/permission.ts";
import { safeguardForms, safeguardNames, safeguardStates } from "./names.ts";

/** Users need `permission` for the action: in the datacenter, or everywhere for destinations and channels. */
const common = { label: z.string(), permission: z.enum(permissions) };
const safeguardAction = z.discriminatedUnion("kind", [
  z.object({
    kind: z.literal("link"),
    ...common,
    href: z.string(),
    /** The console opens this form instead of following the link. */
    form: z.enum(safeguardForms).optional(),
  }),
  z.object({ kind: z.literal("drill"), ...common, snapshotId: z.string() }),
]);

export const notNeededMark = z.object({ byName: z.string(), at: z.string(), reason: z.string() });
export type NotNeededMark = z.infer<typeof notNeededMark>;

export const safeguard = z.object({
  name: z.enum(safeguardNames),
  state: z.enum(safeguardStates),
  /** What is the case: "No copy off this host". */
  title: z.string(),
  /** The same for a cell of a table: "Hourly", "None". Empty if the age of `at` says it. */
  short: z.string(),
  /** A few more words, or none: "48 hourly, 30 daily". */
  detail: z.string(),
  /** The time of the latest run, copy, drill or delivery that the title is about. */
  at: z.string().nullable(),
  /** What sets up the safeguard. null if it isn't missing. */
  action: safeguardAction.nullable(),
  /** Only with the state `not_needed`. */
  notNeeded: notNeededMark.nullable(),
});
export type Safeguard = z.infer<typeof safeguard>;

export const safeguardRef = z.object({ clusterId: idInput, fact: z.enum(safeguardNames) });
export const markNotNeededInput = safeguardRef.extend({
  reason: z.string().trim().max(500, "At most 500 characters").default(""),
});
