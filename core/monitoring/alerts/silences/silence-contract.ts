import { z } from "zod";
import { datacenterInput, idInput } from "#core/kernel/operations/common-inputs.ts";
import { scopeFields } from "#core/kernel/operations/common-outputs.ts";
import { silenceLimits } from "../names.ts";

const id = idInput;

export const silenceRef = z.object({ id });

export const createSilenceInput = z
  .object({
    /** The IDs of open alerts. If unset, all alerts of the cluster or datacenter, also those that begin later. */
    alerts: z.array(id).min(1).max(silenceLimits.alerts).optional(),
    /** null: every cluster, and Snapkeep itself. */
    clusterId: id.nullable().optional(),
    /** If unset, the whole cluster. */
    datacenter: datacenterInput.nullable().default(null),
    /** If unset, it starts now. */
    startsAt: z.iso.datetime({ offset: true }).max(40).optional(),
    minutes: z
      .number()
      .int()
      .min(1)
      .max(silenceLimits.days * 1_440, `A silence lasts at most ${silenceLimits.days} days`),
    reason: z.string().trim().min(1, "Enter a reason").max(500, "At most 500 characters"),
  })
  // A forgotten or misspelled field must not silence everything.
  .refine(({ alerts, clusterId }) => (alerts === undefined) !== (clusterId === undefined), {
    path: ["clusterId"],
    message: "Set either alerts or clusterId. With a clusterId of null, all alerts are silenced",
  })
  .refine(({ clusterId, datacenter }) => datacenter === null || typeof clusterId === "string", {
    path: ["datacenter"],
    message: "A datacenter needs its clusterId",
  });
export type CreateSilenceInput = z.output<typeof createSilenceInput>;

export const silenceOfAlert = z.object({
  id: z.string(),
  endsAt: z.string(),
  reason: z.string(),
  byName: z.string(),
});

const silence = silenceOfAlert.extend({
  state: z.enum(["planned", "active"]),
  startsAt: z.string(),
  /** What it silences, in words: "all alerts of dc1 in prod". */
  scope: z.string(),
  /** Where it applies. `condition` null: to all alerts there. */
  places: z.array(
    z.object({
      ...scopeFields,
      condition: z.string().nullable(),
    }),
  ),
});
export type SilenceView = z.infer<typeof silence>;
export const silenceList = z.object({ silences: z.array(silence) });
export type SilenceList = z.infer<typeof silenceList>;
