import { missingAuthMethodsAdvice } from "#core/backup/snapshots/names.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { buildPhrase } from "../phrase.ts";
import { takeSnapshotAction } from "./loss-text.ts";
import type { StatusRule } from "./status-rule.ts";
import { splitSentences } from "./status-text.ts";

/** A verified archive can still fail to bring the datacenter back. */
export const judgeFlawedSnapshot: StatusRule = ({ name, lastGood }) => {
  if (lastGood === null) return null;
  const { id, loadProblem, missingAuthMethods } = lastGood;
  const toResult = (headline: string, text: string): ReturnType<StatusRule> => ({
    tone: "warning",
    label: "Not fully protected",
    headline: buildPhrase(headline),
    statements: splitSentences(text),
    actions: [{ kind: "link", label: "Open snapshot", href: `/snapshots/${id}` }, takeSnapshotAction],
  });
  if (loadProblem)
    return toResult(
      `Consul ${loadProblem.isCertain ? "can't" : "may not be able to"} load the latest snapshot of ${name}`,
      `${loadProblem.detail} ${loadProblem.todo}`,
    );
  if (!missingAuthMethods) return null;
  return toResult(
    `The latest snapshot of ${name} lacks ${formatCountWithNoun(missingAuthMethods, "auth method")}`,
    missingAuthMethodsAdvice,
  );
};
