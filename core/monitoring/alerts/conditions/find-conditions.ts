import type { AlertContent, AlertLocation, ConditionContext, ConditionKind } from "./condition.ts";
import { alertConditions } from "./conditions.ts";

export type ConditionName = keyof typeof alertConditions;
export const conditionNames = Object.keys(alertConditions) as [ConditionName, ...ConditionName[]];
export const getConditionKind = (name: ConditionName): ConditionKind => alertConditions[name];

/** A problem that currently exists. */
export type ActiveCondition = AlertContent & {
  key: string;
  clusterId: string | null;
  clusterName: string;
  datacenter: string | null;
  condition: ConditionName;
};

export type FoundConditions = {
  conditions: ActiveCondition[];
  /** Whether an open alert must stay open, because its end can't be confirmed now. */
  isAsBefore: (alert: { key: string; condition: ConditionName }) => boolean;
};

/**
 * Finds all current problems. The result only depends on the arguments.
 * @param onFailure called if a condition can't be checked. All others are still returned.
 */
export async function findConditions(
  context: ConditionContext,
  onFailure: (condition: ConditionName, error: unknown) => void,
): Promise<FoundConditions> {
  const unjudged = new Set<string>();
  const findingsByCondition = await Promise.all(
    conditionNames.map(async (condition) => {
      try {
        const conditionFindings = await getConditionKind(condition).find(context);
        return conditionFindings.map((finding) => ({
          ...finding,
          condition,
          key: buildAlertKey(condition, finding),
        }));
      } catch (error) {
        unjudged.add(condition);
        onFailure(condition, error);
        return [];
      }
    }),
  );
  const findings = findingsByCondition.flat();
  const asBefore = new Set(findings.filter(({ content }) => content === "as before").map(({ key }) => key));
  return {
    isAsBefore: ({ key, condition }) => asBefore.has(key) || unjudged.has(condition),
    conditions: findings
      .map(({ content, key, condition, clusterId = null, clusterName = "", datacenter = null }) =>
        content === "as before" ? null : { key, condition, clusterId, clusterName, datacenter, ...content },
      )
      .filter((finding) => finding !== null),
  };
}

const buildAlertKey = (condition: ConditionName, { key, clusterId, datacenter, id }: AlertLocation): string =>
  key ?? [clusterId, datacenter, condition, id].filter((part) => part != null).join("/");
