// A verified archive can still fail to bring the datacenter back.
import { missingAuthMethodsAdvice } from "#core/backup/snapshots/names.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { DatacenterAction } from "../contract.ts";
import { buildPhrase } from "../phrase.ts";
import { takeSnapshotAction } from "./loss-text.ts";
import type { DatacenterSituation } from "./situation.ts";
import type { StatusRule, StatusRuleResult } from "./status-rule.ts";
import { splitSentences } from "./status-text.ts";

const buildOpenAction = (id: string): DatacenterAction => ({
  kind: "link",
  label: "Open snapshot",
  href: `/snapshots/${id}`,
});

const buildFlawResult = (id: string, headline: string, text: string): StatusRuleResult => ({
  tone: "warning",
  label: "Not fully protected",
  headline: buildPhrase(headline),
  statements: splitSentences(text),
  actions: [buildOpenAction(id), takeSnapshotAction],
});

export const judgeUnloadableSnapshot: StatusRule = ({ name, unloadable }) => {
  if (!unloadable?.loadProblem) return null;
  const { detail, todo } = unloadable.loadProblem;
  return buildFlawResult(
    unloadable.id,
    `Consul can't load the latest snapshot of ${name}`,
    `${detail} ${todo}`,
  );
};

/** Names the records as the reason for missing good snapshots, because another snapshot would have them, too. */
export function addUnloadableSnapshot(
  ruleResult: StatusRuleResult,
  { unloadable }: DatacenterSituation,
): StatusRuleResult {
  if (unloadable === undefined) return ruleResult;
  return {
    ...ruleResult,
    statements: [
      "The latest snapshot doesn't count, because it has records that would crash Consul in a full restore.",
    ],
    actions: [buildOpenAction(unloadable.id), ...ruleResult.actions],
  };
}

/** These flaws raise no alert, and the snapshot stays good. */
export const judgeFlawedSnapshot: StatusRule = ({ name, lastGood }) => {
  if (lastGood === null) return null;
  const { id, loadProblem, missingAuthMethods } = lastGood;
  if (loadProblem)
    return buildFlawResult(
      id,
      `Consul may not be able to load the latest snapshot of ${name}`,
      `${loadProblem.detail} ${loadProblem.todo}`,
    );
  if (!missingAuthMethods) return null;
  return buildFlawResult(
    id,
    `The latest snapshot of ${name} lacks ${formatCountWithNoun(missingAuthMethods, "auth method")}`,
    missingAuthMethodsAdvice,
  );
};
