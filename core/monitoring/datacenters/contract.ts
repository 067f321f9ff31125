import { z } from "zod";
import { snapshotRow } from "#core/backup/snapshots/contract.ts";
import { datacenterFields } from "#core/kernel/operations/common-outputs.ts";
import { safeguard } from "#core/monitoring/protection/contract.ts";
import { datacenterHealth, serverAnswer } from "#core/platform/clusters/contract.ts";
import { snapshotChoice } from "#core/restore/full/contract.ts";
import { offerKinds, statusTones } from "./names.ts";
import { datacenterAction, datacenterStatusView } from "./status-contract.ts";
import { week } from "./week-contract.ts";

export type { Safeguard } from "#core/monitoring/protection/contract.ts";
export * from "./fleet-contract.ts";
export * from "./names.ts";
export * from "./status-contract.ts";
export * from "./timeline-contract.ts";
export * from "./week-contract.ts";

const datacenterStatusRow = z.object({
  ...datacenterFields,
  verdict: datacenterStatusView,
  facts: z.array(safeguard),
  health: datacenterHealth,
  /** Skips a snapshot that Snapkeep took for a loss and that lacks its records. */
  lastGood: snapshotRow.pick({ id: true, takenAt: true, archiveBytes: true }).nullable(),
});
export type DatacenterStatusRow = z.infer<typeof datacenterStatusRow>;

/** A server of a datacenter without a leader. */
const serverState = serverAnswer.extend({
  /** Its node name, otherwise its address. */
  name: z.string(),
  /** `unknown`: Snapkeep has no response from it, and gossip doesn't call it failed. */
  state: z.enum(["responds", "silent", "unknown"]),
});
export type ServerState = z.infer<typeof serverState>;

const outageStep = z.object({
  name: z.enum(["stale", "start", "wait", "peers", "new_servers", "copy", "certificate"]),
  title: z.string(),
  text: z.string(),
  /** A command or the contents of a file, to be copied. */
  code: z.string().nullable(),
  action: datacenterAction.nullable(),
});
export type OutageStep = z.infer<typeof outageStep>;

/** The first row of the timeline. */
const timelineLiveState = z.object({
  tone: z.enum(statusTones),
  /** "Nothing missing", "30 keys are missing", "Not checked", "1 of 3 servers is responding". */
  title: z.string(),
  /** What was deleted, why it wasn't checked, or how many servers a quorum needs. Otherwise empty. */
  detail: z.string(),
  /** How many open losses are from the last three days or still urgent, and how many are older. */
  losses: z.object({ recent: z.number(), older: z.number() }),
  checkedAt: z.string().nullable(),
  keys: z.number().nullable(),
  /** "Leader consul-1 · 3 of 3 servers healthy · staleness 12 ms · Consul 1.21.3" */
  healthText: z.string(),
  /** Only without a leader, after `datacenters.check`. */
  servers: z.array(serverState),
});
export type TimelineLiveState = z.infer<typeof timelineLiveState>;

/** What shows that a datacenter went back behind a snapshot. */
export const wentBackProof = z.object({
  snapshotId: z.string(),
  raftIndex: z.number(),
  /** The time of the later snapshot, or of the health check. */
  foundAt: z.string(),
  /** The raft index of the later snapshot, or of the leader. */
  laterIndex: z.number(),
  /** Whether Snapkeep saw an outage in between. */
  followsOutage: z.boolean(),
  /** There was no outage, and the same has happened twice in the 30 days before. */
  isRecurring: z.boolean(),
  /** The snapshot lacks records that an accident deleted, and that are back. A full restore would delete them again. */
  showsAccident: z.literal(true).optional(),
  /** If going back has lost the writes of several snapshots, each of the older ones names the newest. */
  newestSnapshotId: z.string().optional(),
});
export type WentBackProof = z.infer<typeof wentBackProof>;

/** A snapshot with writes that the datacenter may have lost. */
const outageOffer = z.object({
  kind: z.enum(offerKinds),
  snapshotId: z.string(),
  takenAt: z.string(),
  proof: wentBackProof.optional(),
});
export type OutageOffer = z.infer<typeof outageOffer>;

/** A stale snapshot whose raft index is higher than that of the last good one before its outage. */
const newerStaleSnapshot = z.object({
  id: z.string(),
  takenAt: z.string(),
  /** false: it is depleted, so Snapkeep doesn't preselect it. */
  isComplete: z.boolean(),
});
export type NewerStaleSnapshot = z.infer<typeof newerStaleSnapshot>;

export const datacenterPage = datacenterStatusRow.extend({
  now: timelineLiveState,
  /** Only without a leader, or if no server responds. */
  steps: z.array(outageStep),
  /** During a loss, the snapshot for its partial restore. Otherwise, the pick of `toRestore`, or else the latest. */
  pickedId: z.string().nullable(),
  /** The snapshot for a full restore. null: there is no good one. */
  toRestore: snapshotChoice.nullable(),
  /** For a restore onto new servers. */
  newerStale: newerStaleSnapshot.nullable(),
  /** Until the snapshot is restored or dismissed, for up to three days. Of several, this is the latest snapshot. */
  offer: outageOffer.nullable(),
});
export type DatacenterPage = z.infer<typeof datacenterPage>;

export const neededSnapshotsInput = z.object({
  /** Commas separate several. */
  snapshotId: z.string().max(1_000),
});
export const neededSnapshots = z.object({
  /** `text`: why it is needed. `blocksDeletion`: the loss is critical. */
  rows: z.array(z.object({ snapshotId: z.string(), text: z.string(), blocksDeletion: z.boolean() })),
});
export type NeededSnapshots = z.infer<typeof neededSnapshots>;

const datacenterCard = datacenterPage.extend({ week });
export type DatacenterCard = z.infer<typeof datacenterCard>;

/** null: the caller can see more than `cardsMax` datacenters. */
export const cardList = z.object({ datacenters: z.array(datacenterCard).nullable() });
export type CardList = z.infer<typeof cardList>;
