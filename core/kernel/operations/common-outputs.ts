import { z } from "zod";

/** The fields that say which datacenter a thing belongs to. */
export const datacenterFields = { clusterId: z.string(), clusterName: z.string(), datacenter: z.string() };

/** The same for a thing that can belong to a whole cluster, to a removed one, or to none. */
export const scopeFields = {
  clusterId: z.string().nullable(),
  clusterName: z.string(),
  datacenter: z.string().nullable(),
};

export const snapshotMoment = z.object({ snapshotId: z.string(), takenAt: z.string() });
