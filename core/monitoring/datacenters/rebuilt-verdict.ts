import { formatUtcShort } from "#core/kernel/time-words.ts";
import { createMarkIntendedAction } from "./loss-words.ts";
import { say } from "./phrase.ts";
import {
  connectAndRestore,
  describeNewerStale,
  findRebuildPreferringStale,
  restoreOntoLabel,
} from "./rebuilt.ts";
import type { Situation } from "./situation.ts";
import { describeRejectedToken, replaceToken } from "./token-words.ts";
import type { RuleResult } from "./verdict-rule.ts";
import { splitSentences } from "./verdict-text.ts";

/** What the page says about a rebuilt datacenter, or null for any other. */
export function buildRebuiltStatus(situation: Situation): RuleResult | null {
  const rebuild = findRebuildPreferringStale(situation);
  const restore = connectAndRestore(situation);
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
      headline: say(`Snapkeep can't read ${name}: ${describeRejectedToken(health)}`),
      error: health.tokenProblem ?? null,
      statements: [
        `If the servers were rebuilt, restore ${mustChoose ? "a snapshot" : `the ${snapshot}`} onto them, and otherwise replace the token.`,
        describeNewerStale(situation),
        ...splitSentences(reason),
      ],
      actions: [restore, replaceToken],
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
    headline: say(`${name} ${subject} missing ${rebuild.lacking.words}`),
    statements: situation.newerStale?.isComplete
      ? [describeNewerStale(situation)]
      : [mustChoose ? reason : source, describeNewerStale(situation)],
    actions: [
      { kind: "restoreAll", label: restoreOntoLabel, snapshotId },
      createMarkIntendedAction(rebuild.lacking.loss),
    ],
  };
}
