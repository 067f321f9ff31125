import { z } from "zod";
import { permissions } from "#core/kernel/permission.ts";
import { factNames, factStates, gapForms } from "./names.ts";

/** Users need `permission` for the action: in the datacenter, or everywhere for destinations and channels. */
const common = { label: z.string(), permission: z.enum(permissions) };
const factAction = z.discriminatedUnion("kind", [
  z.object({
    kind: z.literal("link"),
    ...common,
    href: z.string(),
    /** The console opens this form instead of following the link. */
    form: z.enum(gapForms).optional(),
  }),
  z.object({ kind: z.literal("drill"), ...common, snapshotId: z.string() }),
]);

export const notNeeded = z.object({ byName: z.string(), at: z.string(), reason: z.string() });
export type NotNeeded = z.infer<typeof notNeeded>;

export const fact = z.object({
  name: z.enum(factNames),
  state: z.enum(factStates),
  /** What is the case: "No copy off this host". */
  title: z.string(),
  /** The same for a cell of a table: "Hourly", "None". Empty if the age of `at` says it. */
  short: z.string(),
  /** A few more words, or none: "48 hourly, 30 daily". */
  detail: z.string(),
  /** The time of the latest run, copy, drill or delivery that the title is about. */
  at: z.string().nullable(),
  /** What sets up the safeguard. null if it isn't missing. */
  action: factAction.nullable(),
  /** Only with the state `not_needed`. */
  notNeeded: notNeeded.nullable(),
});
export type Fact = z.infer<typeof fact>;

export const gapRef = z.object({ clusterId: z.string().min(1).max(60), fact: z.enum(factNames) });
export const markNotNeededInput = gapRef.extend({
  reason: z.string().trim().max(500, "At most 500 characters").default(""),
});
