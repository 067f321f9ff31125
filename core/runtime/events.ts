import type { TableName } from "#core/engine/db/index.ts";
import type { TicketOwner } from "#core/kernel/operations/operation.ts";
import type { Permission } from "#core/kernel/operations/permission.ts";
import { evaluateAccess } from "#core/platform/access/contract.ts";

/** The topics of changes, which are the first part of the browser's query keys. */
export type ChangeTopic =
  | "approvals"
  | "copies"
  | "alerts"
  | "account"
  | "audit"
  | "clusters"
  | "datacenters"
  | "drills"
  | "people"
  | "preflights"
  | "recoveries"
  | "restores"
  | "retention"
  | "schedules"
  | "snapshots"
  | "tokens"
  | "verdicts";

/** A snapshot's row shows its last drill, its last restore and its cluster's objective, too. */
const topicsByTable: Record<TableName | "AuditAppend", readonly ChangeTopic[]> = {
  Account: [],
  ApiToken: ["tokens"],
  // The view through which entries are appended.
  AuditAppend: ["audit"],
  AuditEntry: ["audit"],
  AuditHead: [],
  AuditSegment: ["audit"],
  Cluster: ["clusters", "datacenters", "snapshots"],
  Drill: ["drills", "snapshots"],
  DrillSchedule: ["drills"],
  Lease: [],
  Loss: ["datacenters", "snapshots"],
  // Most writes only renew the time of the check, so its writer announces the others.
  LossReport: [],
  SnapshotAges: [],
  SnapshotBackground: [],
  OffHostRecord: [],
  PastLoss: [],
  SafeguardRecord: [],
  Outage: ["datacenters", "retention"],
  Passkey: ["account"],
  Recovery: ["recoveries"],
  Restore: ["restores", "snapshots"],
  RestoreEvent: ["restores"],
  RestorePreflight: ["preflights"],
  RestoreSample: ["restores"],
  Alarm: ["alerts"],
  Copy: ["copies"],
  FormerCluster: [],
  Deletion: [],
  SnapshotRequest: [],
  Destination: ["copies"],
  Approval: ["approvals", "recoveries"],
  Channel: ["alerts"],
  Delivery: ["alerts"],
  Retention: ["retention"],
  RetentionRun: ["retention"],
  Schedule: ["schedules", "datacenters"],
  ScheduleRun: ["schedules"],
  Session: ["account"],
  Setting: [],
  Snapshot: ["snapshots"],
  // Written together with its snapshot.
  SnapshotChange: [],
  Ticket: [],
  TwoFactor: ["account"],
  User: ["account", "people"],
  Verification: [],
};

/** Even the time of a change says something, such as when the audit log was written. null: every user's own account. */
const permissionsByTopic: Record<ChangeTopic, Permission | null> = {
  account: null,
  alerts: "snapshot.read",
  approvals: "snapshot.read",
  audit: "audit.read",
  clusters: "cluster.read",
  copies: "snapshot.read",
  datacenters: "cluster.read",
  drills: "snapshot.read",
  people: "access.manage",
  preflights: "restore.read",
  recoveries: "restore.read",
  restores: "restore.read",
  retention: "snapshot.read",
  schedules: "snapshot.read",
  snapshots: "snapshot.read",
  tokens: "token.make",
  verdicts: "snapshot.read",
};

export const filterVisibleTopics = (topics: readonly ChangeTopic[], caller: TicketOwner): ChangeTopic[] =>
  topics.filter((topic) => {
    const permission = permissionsByTopic[topic];
    return permission === null ? caller.kind === "person" : evaluateAccess(caller, permission, null).allowed;
  });

/** Verdicts, facts and timelines depend on these topics. */
const statusTopics: readonly ChangeTopic[] = [
  "alerts",
  "clusters",
  "copies",
  "datacenters",
  "drills",
  "recoveries",
  "restores",
  "retention",
  "schedules",
  "snapshots",
];

type Follower = { onChange: (topics: readonly ChangeTopic[]) => void; end: () => void };

/** Tells open pages which data has changed, so that they needn't poll. Sends only topics, never data. */
export function createEvents() {
  const followers = new Set<Follower>();
  const publishedAtMs = new Map<ChangeTopic, number>();
  let ownListener: Follower["onChange"] = () => undefined;
  const publish = (changed: readonly ChangeTopic[]) => {
    if (changed.length === 0) return;
    const topics: readonly ChangeTopic[] = changed.some((topic) => statusTopics.includes(topic))
      ? [...changed, "verdicts"]
      : changed;
    for (const topic of topics) publishedAtMs.set(topic, performance.now());
    ownListener(topics);
    for (const follower of followers) follower.onChange(topics);
  };
  return {
    publish,
    publishTableWrites: (tables: ReadonlySet<string>) =>
      publish([...new Set([...tables].flatMap((table) => topicsByTable[table as TableName] ?? []))]),
    /** The changes of the last milliseconds, which a page rendered at that time may not include. */
    listRecentTopics: (ms: number): ChangeTopic[] =>
      [...publishedAtMs].filter(([, atMs]) => atMs >= performance.now() - ms).map(([topic]) => topic),
    isFollowed: () => followers.size > 0,
    /** For Snapkeep's own listener. */
    setOwnListener(onChange: Follower["onChange"]): void {
      ownListener = onChange;
    },
    /** @returns a function that ends the subscription */
    follow(follower: Follower): () => void {
      followers.add(follower);
      return () => followers.delete(follower);
    },
    stop(): void {
      for (const follower of followers) follower.end();
    },
  };
}
