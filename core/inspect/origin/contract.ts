import { z } from "zod";
import { scopeFields } from "#core/kernel/operations/common-outputs.ts";

/** `clusterId` is null if only the datacenter's name is known. */
const source = z.object({
  ...scopeFields,
});
export type SnapshotOriginSource = z.infer<typeof source>;

/** Whether a snapshot is from a given datacenter. */
export const origin = z.object({
  kind: z.enum(["same", "other", "unknown"]),
  /** The other datacenter. Also null if the caller's roles don't cover it. */
  source: source.nullable(),
  /**
   * What the preflight of a full restore saw of the source's servers. `shared`: they are the target's, which is connected
   * twice. `unavailable`: Snapkeep knew of no leader there.
   */
  sourceServers: z.enum(["shared", "unavailable"]).optional(),
});
export type Origin = z.infer<typeof origin>;
