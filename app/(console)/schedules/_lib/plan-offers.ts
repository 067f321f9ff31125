import type { SettingsPart } from "#app/_client/url/settings-url.ts";
import { formatBytes } from "#app/_ui/text/format.ts";
import type { RetentionEffect } from "#core/backup/retention/contract.ts";
import { usualRules } from "#core/backup/retention/names.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { formatRpo } from "#core/kernel/text/time-text.ts";
import type { ClusterView } from "#core/platform/clusters/contract.ts";
import { clusterDefaults } from "#core/platform/clusters/names.ts";

export type PlanFacts = {
  /** The parts that the cluster, or one of its datacenters, has settings for. */
  isSaved: Record<SettingsPart, boolean>;
  /** What the usual rules would do to the existing snapshots. */
  effect: RetentionEffect;
  /** Why drills can't be scheduled, or an empty text. */
  drillProblem: string;
  /** null: the RPO follows the schedule. */
  objectiveMinutes: number | null;
};
type PlanOffer = { state: "preselected" | "optional" | "unavailable"; text: string };

/** The number that a user or the settings file has chosen. null: the plan lets the RPO follow the schedule. */
export function findChosenRpoMinutes(
  cluster: Pick<ClusterView, "objectiveMinutes" | "objectiveFollows" | "fixed">,
): number | null {
  const { objectiveMinutes, objectiveFollows, fixed } = cluster;
  const isChosen = Boolean(fixed) || objectiveMinutes !== clusterDefaults.objectiveMinutes;
  return isChosen && !objectiveFollows ? objectiveMinutes : null;
}

const saved: PlanOffer = {
  state: "unavailable",
  text: "This is already configured for the cluster, and won't be changed.",
};

/** The plan replaces no settings, and preselects nothing that would delete an existing snapshot. */
export function buildBackupPlanOffers(facts: PlanFacts): Record<SettingsPart, PlanOffer> {
  const { isSaved, effect, drillProblem, objectiveMinutes } = facts;
  const text =
    objectiveMinutes === null
      ? "The recovery point objective (RPO) follows the schedule. Snapkeep raises an alert if a snapshot is more than an hour late."
      : `The recovery point objective (RPO) is ${formatRpo(objectiveMinutes)}. Snapkeep raises an alert if the latest good snapshot is older than that.`;
  return {
    schedule: isSaved.schedule ? saved : { state: "preselected", text },
    retention: isSaved.retention ? saved : buildRetentionOffer(effect),
    drill: isSaved.drill ? saved : buildDrillOffer(drillProblem),
  };
}

function buildRetentionOffer({ deleted, kept, held, freedBytes }: RetentionEffect): PlanOffer {
  const { last, hourly, daily, weekly, monthly } = usualRules;
  const rules = `Snapkeep keeps the latest ${last} snapshots, plus ${hourly} hourly, ${daily} daily, ${weekly} weekly and ${monthly} monthly snapshots.`;
  if (deleted + kept === 0) return { state: "preselected", text: rules };
  const existing = formatCountWithNoun(deleted + kept, "existing snapshot");
  if (deleted + held === 0)
    return {
      state: "preselected",
      text: `${rules} These rules keep the ${existing} until newer ones are taken.`,
    };
  return {
    state: "optional",
    text: `${rules} This would delete ${deleted + held} of the ${existing}${held === 0 ? ` (${formatBytes(freedBytes)})` : ""}.`,
  };
}

function buildDrillOffer(problem: string): PlanOffer {
  if (problem !== "") return { state: "unavailable", text: problem };
  const text =
    "Snapkeep restores the latest snapshot into a temporary Consul server. This doesn't touch your cluster.";
  return { state: "preselected", text };
}
