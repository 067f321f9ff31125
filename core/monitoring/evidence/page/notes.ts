import { formatCount, formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { clusterDefaults } from "#core/platform/clusters/names.ts";
import type { EvidenceReport } from "../contract.ts";
import { formatShortLabel } from "./answer-text.ts";
import { formatReportDay, formatReportMinutes, shortenName } from "./parts.ts";

const notesMax = 3;

/** What an auditor should know beside the answers, the most important first. The other pages have the details. */
export function listFirstPageNotes(evidence: EvidenceReport): string[] {
  return [
    describeMarks(evidence),
    describeRpoChanges(evidence),
    describeRetentionChanges(evidence),
    describeLimitations(evidence),
    describeAccess(evidence),
  ]
    .filter((note) => note !== null)
    .slice(0, notesMax);
}

function describeMarks({ notNeeded: marks }: EvidenceReport): string | null {
  const [first] = marks;
  if (first === undefined) return null;
  const safeguards = [...new Set(marks.map(({ safeguard }) => safeguard))].join(", ");
  const clusterCount = new Set(marks.map(({ clusterName }) => clusterName)).size;
  const where =
    clusterCount === 1 ? shortenName(first.clusterName) : formatCountWithNoun(clusterCount, "cluster");
  return `For ${where}, these safeguards are marked as not needed: ${safeguards}.`;
}

function describeRpoChanges({ datacenters }: EvidenceReport): string | null {
  const changes = datacenters.flatMap((dc) =>
    dc.objectives
      .map(({ from, minutes }, at) => ({
        dc,
        from,
        minutes,
        before: dc.objectives[at - 1]?.minutes ?? minutes,
      }))
      .filter(({ minutes, before }, at) => {
        // A new cluster has the default RPO until its first schedule, and nobody chose that.
        const leavesDefault = at === 1 && dc.addedAt !== null && before === clusterDefaults.objectiveMinutes;
        return leavesDefault ? minutes > before : minutes !== before;
      }),
  );
  const [first] = changes;
  if (first === undefined) return null;
  const datacenterCount = new Set(changes.map(({ dc }) => dc)).size;
  const where =
    datacenterCount === 1 ? formatShortLabel(first.dc) : formatCountWithNoun(datacenterCount, "datacenter");
  const texts = [
    ...new Set(
      changes.map(
        ({ before, minutes, from }) =>
          `from ${formatReportMinutes(before)} to ${formatReportMinutes(minutes)} on ${formatReportDay(from)}`,
      ),
    ),
  ];
  return texts.length <= 2
    ? `For ${where}, the RPO changed ${texts.join(", and ")}.`
    : `For ${where}, the RPO changed ${formatCount(changes.length)} times. Each moment is judged by the RPO that applied then.`;
}

/** Setting the first rules changes nothing that was promised. */
function describeRetentionChanges({ changes }: EvidenceReport): string | null {
  const [first, ...others] = changes.filter(
    ({ action, edits }) =>
      action === "retention.remove" ||
      (action === "retention.set" && edits.some(({ before }) => before !== null)),
  );
  if (first === undefined) return null;
  return others.length === 0
    ? `${shortenName(first.byName)} changed retention rules on ${formatReportDay(first.at)}.`
    : `Retention rules were changed ${formatCount(others.length + 1)} times, first on ${formatReportDay(first.at)}.`;
}

const describeLimitations = ({ gaps }: EvidenceReport): string | null =>
  gaps.length === 0
    ? null
    : `The history of this period has ${formatCountWithNoun(gaps.length, "limit")}. See “Limits” at the end.`;

function describeAccess({ accounts }: EvidenceReport): string {
  const countAble = (kind: string, ability: "couldRestore" | "couldDelete" | "couldGetSecrets"): number =>
    new Set(
      accounts.filter((row) => row.kind === kind && row.until === null && row[ability]).map(({ id }) => id),
    ).size;
  const formatAble = (ability: Parameters<typeof countAble>[1]): string => {
    const tokenCount = countAble("token", ability);
    return `${formatCountWithNoun(countAble("person", ability), "user")}${tokenCount === 0 ? "" : ` and ${formatCountWithNoun(tokenCount, "API token")}`}`;
  };
  return `Today, ${formatAble("couldRestore")} can restore, ${formatAble("couldDelete")} can delete snapshots, and ${formatAble("couldGetSecrets")} can get secrets.`;
}
