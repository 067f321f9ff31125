import { sumField } from "#core/kernel/collections/sum.ts";
import { formatAndList, formatCount, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { EvidenceReport } from "./contract.ts";
import { type ExceptionKind, exceptionKinds } from "./names.ts";

type Figures = Pick<EvidenceReport, "datacenters" | "losses" | "criticalAlerts" | "chain">;
type Datacenter = EvidenceReport["datacenters"][number];
type NamedCount = { name: string; count: number };
type Rule = { find: (figures: Figures) => NamedCount[]; text: (count: number, figures: Figures) => string };

export const formatExceptionScope = ({
  clusterName,
  datacenter,
}: {
  clusterName: string;
  datacenter: string | null;
}): string => (datacenter === null ? clusterName || "Snapkeep" : `${datacenter} in ${clusterName}`);

const countPerDatacenter =
  (count: (datacenter: Datacenter) => number | boolean): Rule["find"] =>
  ({ datacenters }) =>
    datacenters.map((datacenter) => ({
      name: formatExceptionScope(datacenter),
      count: Number(count(datacenter)),
    }));

/** A datacenter that was removed before the period is only listed for its deletions. */
const wasCovered = ({ snapshots }: Datacenter): boolean => snapshots.good + snapshots.daysWithout.length > 0;

export const hasMissedRpo = ({ calendar }: Datacenter): boolean => calendar.snapshots.length > 0;

/** Requests that were declined or withdrawn are no faults. */
const failedStates = ["failed", "refused", "unknown", "interrupted"];

function describeChainFault({ state, breaks: [firstBreak] }: Figures["chain"]): string {
  if (state === "broken") return "is broken";
  if (firstBreak === undefined) return "couldn't be checked";
  return `was broken at entry ${formatCount(firstBreak.entry)} on ${firstBreak.foundAt.slice(0, 10)}`;
}

/** `the data came back`, or `in 2, the data came back and in 1, data is still missing`. */
function describeLossOutcomes(losses: Figures["losses"]): string {
  const texts = {
    back: "the data came back",
    uncompared: "the records exist again, with values that weren't compared",
    intended: "the deletion was intended",
    missing: "data is still missing",
    unknown: "it is unknown whether the data came back",
  };
  const groups = [...Map.groupBy(losses, ({ outcome }) => outcome)];
  return formatAndList(
    groups.map(([outcome, { length }]) =>
      groups.length === 1 ? texts[outcome] : `in ${formatCount(length)}, ${texts[outcome]}`,
    ),
  );
}

const rules: Record<ExceptionKind, Rule> = {
  chain: {
    find: ({ chain }) => [
      {
        name: "Snapkeep",
        count: Number(chain.breaks.length > 0 || chain.state === "broken" || chain.state === "unchecked"),
      },
    ],
    text: (_, { chain }) => `The hash chain of the audit log ${describeChainFault(chain)}.`,
  },
  "no-snapshot": {
    find: countPerDatacenter((datacenter) => datacenter.snapshots.good === 0 && hasMissedRpo(datacenter)),
    text: (count) => `${formatCountWithNoun(count, "datacenter")} had no good snapshot.`,
  },
  objective: {
    find: countPerDatacenter((datacenter) => datacenter.snapshots.good > 0 && hasMissedRpo(datacenter)),
    text: (count) => `${formatCountWithNoun(count, "datacenter")} missed the recovery point objective.`,
  },
  losses: {
    find: ({ losses }) => losses.map((loss) => ({ name: formatExceptionScope(loss), count: 1 })),
    text: (count, { losses }) =>
      `There ${count === 1 ? "was" : "were"} ${formatCountWithNoun(count, "loss", "losses")} of records: ${describeLossOutcomes(losses)}.`,
  },
  damaged: {
    find: countPerDatacenter(({ snapshots, copies }) =>
      copies.reduce((sum, { bad }) => sum + bad, snapshots.corrupt),
    ),
    text: (count) =>
      `${formatCountWithNoun(count, "archive or copy is", "archives or copies are")} damaged or missing.`,
  },
  "was-damaged": {
    find: countPerDatacenter(
      ({ damagedArchives }) =>
        damagedArchives.filter(({ repairedAt, isDeleted }) => repairedAt !== null || isDeleted).length,
    ),
    text: (count) =>
      `${formatCountWithNoun(count, "archive was", "archives were")} found damaged or missing, and repaired or deleted since.`,
  },
  restores: {
    find: countPerDatacenter(
      ({ restores, partialRestores }) =>
        restores.filter(({ state }) => failedStates.includes(state)).length +
        partialRestores.filter(({ outcome }) => failedStates.includes(outcome ?? "")).length,
    ),
    text: (count) =>
      `${formatCountWithNoun(count, "restore or rollback", "restores or rollbacks")} failed or had an unknown result.`,
  },
  rollbacks: {
    find: countPerDatacenter(
      ({ restores }) =>
        restores.filter((restore) => restore.rollbackOf !== null && restore.state === "succeeded").length,
    ),
    text: (count) => `${formatCountWithNoun(count, "restore was", "restores were")} rolled back.`,
  },
  drills: {
    find: countPerDatacenter(
      ({ drills }) => drills.filter(({ state }) => state === "failed" || state === "differs").length,
    ),
    text: (count) => `${formatCountWithNoun(count, "restore drill")} failed or found differences.`,
  },
  alerts: {
    find: ({ criticalAlerts }) =>
      criticalAlerts.map((alert) => ({ name: formatExceptionScope(alert), count: alert.count })),
    text: (count) => `${formatCountWithNoun(count, "critical alert was", "critical alerts were")} active.`,
  },
  runs: {
    find: countPerDatacenter(({ runs }) => runs.failed + runs.stale + runs.missed + runs.skipped),
    text: (count) => `${formatCountWithNoun(count, "scheduled run")} produced no good snapshot.`,
  },
  "off-host": {
    find: countPerDatacenter(({ calendar }) => calendar.offHost.some(({ state }) => state === "exception")),
    text: (count) => `${formatCountWithNoun(count, "datacenter")} had no recent off-host copy for some time.`,
  },
  "proof-gap": {
    find: countPerDatacenter(({ calendar }) => calendar.proofs.some(({ state }) => state === "exception")),
    text: (count) =>
      `${formatCountWithNoun(count, "datacenter")} went too long without a passed drill or a restore.`,
  },
};

/** Judges a period by the figures of its report, so that each exception can be looked up there. */
export function judgeReportPeriod(figures: Figures): Pick<EvidenceReport, "verdict" | "exceptions"> {
  const exceptions = exceptionKinds
    .map((kind) => {
      const counts = new Map<string, number>();
      for (const { name, count } of rules[kind].find(figures))
        if (count > 0) counts.set(name, (counts.get(name) ?? 0) + count);
      const where = [...counts].map(([name, count]) => ({ name, count })).sort((a, b) => b.count - a.count);
      const total = sumField(where, "count");
      return total === 0 ? null : { kind, text: rules[kind].text(total, figures), where };
    })
    .filter((exception) => exception !== null);
  if (exceptions.length > 0) return { verdict: "exceptions", exceptions };
  return { verdict: figures.datacenters.some(wasCovered) ? "passed" : "empty", exceptions };
}
