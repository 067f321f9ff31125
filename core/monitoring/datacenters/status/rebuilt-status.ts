import { formatUtcShort } from "#core/kernel/text/time-text.ts";
import { buildPhrase } from "../phrase.ts";
import { createMarkIntendedAction } from "./loss-text.ts";
import {
  buildRestoreOntoNewServersAction,
  describeNewerStale,
  findRebuildPreferringStale,
  restoreOntoNewServersLabel,
} from "./rebuilt.ts";
import type { DatacenterSituation } from "./situation.ts";
import type { StatusRuleResult } from "./status-rule.ts";
import { splitSentences } from "./status-text.ts";
import { describeRejectedToken, replaceTokenAction } from "./token-text.ts";

/** What the page says about a rebuilt datacenter, or null for any other. */
export function buildRebuiltStatus(situation: DatacenterSituation): StatusRuleResult | null {
  const rebuild = findRebuildPreferringStale(situation);
  const restore = buildRestoreOntoNewServersAction(situation);
  if (rebuild === null || restore === null) return null;
  const { name, health, toRestore, nowMs } = situation;
  const mustChoose = toRestore?.pick === "none" && !situation.newerStale?.isComplete;
  const reason = toRestore?.reason ?? "";
  const { snapshotId, takenAt } = rebuild.snapshot;
  const snapshot = `${formatUtcShort(takenAt, nowMs)} UTC snapshot`;
  if (rebuild.lacking === null)
    return {
      tone: "bad",
      label: "ACL token rejected",
      headline: buildPhrase(`Snapkeep can't read ${name}: ${describeRejectedToken(health)}`),
      error: health.tokenProblem ?? null,
      statements: [
        `If the servers were rebuilt, restore ${mustChoose ? "a snapshot" : `the ${snapshot}`} onto them, and otherwise replace the token.`,
        describeNewerStale(situation),
        ...splitSentences(reason),
      ],
      actions: [restore, replaceTokenAction],
    };
  // Without new IDs, these can also be the old servers with an older disk, whose keys were then deleted.
  const { label, subject, source } =
    (health.newServersSince ?? "") <= (rebuild.lacking.loss.snapshot?.takenAt ?? takenAt)
      ? {
          label: "Maybe new servers",
          subject: "may have new servers, and is",
          source: `Its raft index has fallen, but the ${snapshot} has the earlier data.`,
        }
      : {
          label: "New servers",
          subject: "has new servers that are",
          source: `The ${snapshot} has the data of the old servers.`,
        };
  return {
    tone: "bad",
    label,
    headline: buildPhrase(`${name} ${subject} missing ${rebuild.lacking.words}`),
    statements: situation.newerStale?.isComplete
      ? [describeNewerStale(situation)]
      : [mustChoose ? reason : source, describeNewerStale(situation)],
    actions: [
      { kind: "restoreAll", label: restoreOntoNewServersLabel, snapshotId },
      createMarkIntendedAction(rebuild.lacking.loss),
    ],
  };
}
