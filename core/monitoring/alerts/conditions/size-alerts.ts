import { getRecordKindLabels } from "#core/engine/archive/names.ts";
import { detectSizeJump, type SizeChange } from "#core/inspect/changes/index.ts";
import { formatByteSize, formatCount } from "#core/kernel/text/format-text.ts";
import { formatUtcTimestamp } from "#core/kernel/text/time-text.ts";
import type { AlertFinding, ConditionContext } from "./condition.ts";
import { createLinkAction, formatDatacenterInCluster } from "./condition-text.ts";

/** Finds archives that jumped in size or grow steadily. `removal` covers those that shrink. */
export async function findSizeProblems({
  datacenters,
  sources: { growth },
}: ConditionContext): Promise<AlertFinding[]> {
  const findings: AlertFinding[] = [];
  for (const dc of datacenters) {
    const snapshot = dc.unloadable ?? dc.lastGood;
    if (snapshot === null) continue;
    const latest = { clusterId: dc.clusterId, datacenter: dc.datacenter, ...snapshot };
    const change = (await growth.findSteadyGrowth(latest)) ?? detectSizeJump(dc.sizes);
    if (change === null) continue;
    const largest = await growth.findLargestRecordType(latest);
    const cause =
      largest === null
        ? ""
        : `${getRecordKindLabels(largest.kind, "Other records").title} take up ${largest.percent}% of the snapshot (${formatCount(largest.count)} records). `;
    const folder = largest?.folder ?? null;
    const content = {
      severity: "warning",
      title: describeSizeChange(change, formatDatacenterInCluster(dc)),
      detail: `${cause}Check whether an application is writing too much.`,
      // Only pages show the action, so only it can name a folder.
      action:
        folder === null
          ? createLinkAction("Open", `/snapshots/${latest.id}`)
          : createLinkAction(
              `Open ${truncate(folder.text)}`,
              `/snapshots/${latest.id}?prefix=${folder.keyId}`,
            ),
    } as const;
    findings.push({ ...dc, content });
  }
  return findings;
}

function describeSizeChange({ bytes, earlierBytes, sinceMs }: SizeChange, name: string): string {
  const now = formatByteSize(bytes);
  const earlier = formatByteSize(earlierBytes);
  return sinceMs === null
    ? `The latest snapshot of ${name} is ${now} instead of the usual ${earlier}.`
    : `The snapshots of ${name} have grown from ${earlier} to ${now} since ${formatUtcTimestamp(new Date(sinceMs).toISOString())}.`;
}

const truncate = (text: string): string => (text.length > 40 ? `${text.slice(0, 39)}…` : text);
