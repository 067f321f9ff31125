import { datacenterLabel } from "#app/_client/datacenter-label.ts";
import { withQuery } from "#app/_client/with-query.ts";
import { formatBytes } from "#app/_ui/text/format.ts";
import { countOf } from "#core/kernel/words.ts";
import type {
  Impact,
  ImpactGroup,
  Preflight,
  PreflightLine,
  preflightNames,
  RestoreDetail,
} from "#core/restore/full/contract.ts";

export type PreflightName = (typeof preflightNames)[number];

/** Whether a check needs the user: a blocker, or a warning that leaves something to decide. */
export const isStanding = ({ result, isExpected, isFolded }: PreflightLine): boolean =>
  result !== "pass" && isExpected !== true && isFolded !== true;

export const hasBlocker = (preflight: Preflight | undefined): boolean =>
  preflight?.lines.some(({ result }) => result === "block") ?? false;

export const hasTokenBlocker = (preflight: Preflight | undefined): boolean =>
  preflight?.lines.some(({ name, result }) => name === "token" && result === "block") ?? false;

export const isTargetEmpty = (preflight: Preflight | undefined): boolean =>
  preflight?.impact?.isTargetEmpty === true;

/** The estimated size of the safety snapshot. After a copy, the target's earlier snapshots say nothing about it. */
export const safetyBytesOf = (preflight: Preflight | undefined): number | null =>
  preflight?.impact?.archiveBytes ?? preflight?.target.lastSnapshotBytes ?? null;

/** `4 passed, 2 warnings, no blockers` */
export function preflightSummary(lines: readonly PreflightLine[]): string {
  const count = (result: PreflightLine["result"]) =>
    lines.filter((line) => line.result === result && !line.isExpected && !line.isFolded).length;
  const blocks = count("block");
  return [
    `${count("pass")} passed`,
    countOf(count("warning"), "warning"),
    blocks === 0 ? "no blockers" : countOf(blocks, "blocker"),
  ].join(", ");
}

/** Names the current step of a preflight. */
export function preflightDoing({ phase, target }: Pick<Preflight, "phase" | "target">): string {
  switch (phase) {
    case "target":
      return `Connecting to ${datacenterLabel(target)}`;
    case "taking":
      return `Reading the live state of ${datacenterLabel(target)}`;
    case "comparing":
      return "Comparing the snapshot with the live state";
    case "done":
      return "Saving the result";
    default:
      return phase satisfies never;
  }
}

/** False while the preflight runs, because it expires only after its end. */
export function isOutdated(preflight: Pick<Preflight, "validUntil">, now: number): boolean {
  return preflight.validUntil !== null && Date.parse(preflight.validUntil) <= now;
}

/** The action that helps with a warning or a blocker. */
export function lineAct(line: PreflightLine): "check-token" | "run-drill" | "run-again" | null {
  if (!isStanding(line)) return null;
  if (line.name === "token" || line.name === "administrators") return "check-token";
  if (line.name === "drill") return "run-drill";
  return line.result === "block" ? "run-again" : null;
}

export const groupNames: Record<ImpactGroup, string> = {
  kv: "Keys",
  catalog: "Nodes, services, checks",
  acl: "ACL tokens, policies, roles",
  sessions: "Sessions",
  config: "Config entries, intentions",
  queries: "Prepared queries",
  other: "Other records",
};

type ImpactKey = Impact["keys"][number];

export const keyChanges = {
  comes_back: { sign: "+", word: "restored", tone: "good" },
  reverts: { sign: "~", word: "reverted", tone: "warn" },
  disappears: { sign: "−", word: "removed", tone: "bad" },
} as const satisfies Record<ImpactKey["change"], { sign: string; word: string; tone: string }>;

const copiedWords = { comes_back: "added", reverts: "replaced", disappears: "removed" };

/** `reverted, 72 B to 64 B`: the live size, then the size after the restore. */
export function keyChangeWords({ change, liveBytes, snapshotBytes }: ImpactKey, isCopy = false): string {
  const sizes = [liveBytes, snapshotBytes]
    .filter((bytes) => bytes !== null)
    .map((bytes) => formatBytes(bytes));
  return [isCopy ? copiedWords[change] : keyChanges[change].word, sizes.join(" to ")]
    .filter((part) => part !== "")
    .join(", ");
}

/** Summarizes the impact in one line. */
export function impactWords({ total }: Impact): string {
  const changed = total.comesBack + total.reverts + total.disappears;
  return changed === 0
    ? "No changes. The live data already matches the snapshot."
    : `${countOf(changed, "record")} will change`;
}

/** Links to the comparison made by the preflight. If it has expired, the page offers a new one. */
export function comparisonHref(preflight: Preflight, impact: Impact): string {
  const { clusterId: cluster, datacenter } = preflight.target;
  return withQuery("/comparisons", {
    a: preflight.snapshot.id,
    b: "live",
    id: impact.comparisonId,
    cluster,
    datacenter,
  });
}

/** Names of the checks for the record of a restore, which lists the accepted warnings. */
const lineNames: Record<PreflightName, string> = {
  archive: "Archive",
  edition: "Edition",
  version: "Version",
  records: "Records",
  target: "Target",
  servers: "Servers",
  token: "Token",
  administrators: "Management tokens",
  same_cluster: "Different cluster",
  age: "Snapshot age",
  vault: "Vault",
  sessions: "Sessions and locks",
  nodes: "Nodes",
  others: "Other jobs",
  room: "Disk space",
  way_back: "Rollback",
  impact: "Impact",
  drill: "Drill",
  auth_methods: "Auth methods",
  primary: "Primary datacenter",
  fewer: "Fewer records",
  node_ids: "Node IDs",
  datacenter_name: "Datacenter name",
  workloads: "Workloads",
  peering: "Cluster peering",
  lost_peering: "Removed peerings",
  ca_provider: "CA provider",
  deleted_tokens: "Deleted tokens",
  origin: "Origin",
  address: "Address",
  writes: "Write access",
  shared_servers: "Shared servers",
};

export function acceptedWords(accepted: RestoreDetail["accepted"]): string {
  return accepted.length === 0 ? "None" : accepted.map((name) => lineNames[name]).join(", ");
}
