import { toScopeKey } from "#core/kernel/operations/scope.ts";
import type { AlertView } from "#core/monitoring/alerts/contract.ts";
import type { AlertGroup, DatacenterStatusKind, FleetRow } from "#core/monitoring/datacenters/contract.ts";

/** What the overview says about one cause. `alerts` are those that its button silences. */
export type OverviewAlertLine = AlertView & { alerts: readonly AlertView[] };

/** Whether a cause goes above the table: it has no datacenter, or several. */
export const isNotAboutOneDatacenter = ({ datacenters, alerts }: AlertGroup): boolean =>
  datacenters.length !== 1 || alerts[0]?.datacenter === null;

/** A group has at least one alert. */
export const toAlertLine = (group: AlertGroup): OverviewAlertLine => ({
  ...(group.alerts[0] as AlertView),
  ...group,
});

const splitSentences = (text: string): string[] => text.split(/(?<=\.) /);

/** A datacenter's share of a cause, without the sentences and the action that the line above the table has. */
function splitByDatacenter(group: AlertGroup): OverviewAlertLine[] {
  const shared = splitSentences(group.detail);
  return [...Map.groupBy(group.alerts, toScopeKey).values()]
    .map((alerts) => {
      const [cause] = alerts;
      if (cause === undefined || cause.datacenter === null) return null;
      const detail = splitSentences(cause.detail)
        .filter((sentence) => !shared.includes(sentence))
        .join(" ");
      return { ...cause, detail, action: group.action === null ? cause.action : null, alerts };
    })
    .filter((line) => line !== null);
}

/** The lines in the row of each datacenter, by `toScopeKey`, worst first. */
export const groupLinesByDatacenter = (
  groups: readonly AlertGroup[],
): ReadonlyMap<string, OverviewAlertLine[]> =>
  Map.groupBy(
    groups.flatMap((group) =>
      isNotAboutOneDatacenter(group) ? splitByDatacenter(group) : [toAlertLine(group)],
    ),
    toScopeKey,
  );

/** Accepts the kind of a status or the condition of an alert. */
export const isLossKind = (name: string): boolean => name === "loss" || name === "removal";

/** Whether a row's problem has no line. Its alert waits for a second check, or is silenced. */
export function needsStatusLine(
  { kind, isInTrouble }: FleetRow["verdict"],
  lines: readonly OverviewAlertLine[],
): boolean {
  return isLossKind(kind)
    ? !lines.some(({ condition }) => isLossKind(condition))
    : isInTrouble && lines.length === 0;
}

const conditionOfKind: Partial<Record<DatacenterStatusKind, OverviewAlertLine["condition"]>> = {
  unreachable: "unreachable",
  no_leader: "no-leader",
  none: "no-snapshot",
  overdue: "overdue",
};

/** Whether a card's status already says this. The status `warning` names the worst alert, and counts the others. */
export function isAlertCoveredByStatus(
  kind: DatacenterStatusKind,
  { condition, severity }: Pick<OverviewAlertLine, "condition" | "severity">,
): boolean {
  if (kind === "warning") return severity !== "notice";
  return isLossKind(kind) ? isLossKind(condition) : condition === conditionOfKind[kind];
}
