import { z } from "zod";
import { snapshotRow } from "#core/backup/snapshots/contract.ts";

export const weekInput = z.object({
  /** Days begin in this zone, or in UTC if it is missing or unknown. Times stay in UTC. */
  timeZone: z.string().trim().max(100).optional(),
});

/** Some hours of a day. Uploads don't count, because they say nothing about how backups went. */
const weekBlock = z.object({
  from: z.string(),
  until: z.string(),
  /** `deleted`: it had a good snapshot, but none is left. That is normal with retention. */
  good: z.enum(["stored", "deleted", "none"]),
  stale: z.number(),
  failed: z.number(),
  /** Snapshots whose archive is damaged or missing. */
  damaged: z.number(),
  /** Scheduled runs that didn't start. Consecutive ones count at the time of the last. */
  missed: z.number(),
});
export type WeekBlock = z.infer<typeof weekBlock>;

export const week = z.object({
  /** The latest good or stale snapshot that Snapkeep took, of any age. */
  latest: snapshotRow
    .pick({
      id: true,
      state: true,
      takenAt: true,
      knownLeader: true,
      lastContactMs: true,
      behindIndex: true,
      leader: true,
      leaderName: true,
    })
    .nullable(),
  blocksPerDay: z.number(),
  /** Oldest first, from the start of the day six days ago until now. */
  blocks: z.array(weekBlock),
});
export type Week = z.infer<typeof week>;
