// Decides in which section and folder of the page a difference appears.
import { formatKindTitle } from "#core/engine/archive/names.ts";
import type { DifferenceLine } from "#core/engine/archive/thread/index.ts";
import { toKindAndIdentity } from "#core/restore/partial/index.ts";
import type { OutlineFolder } from "./contract.ts";
import type { DifferenceFocusRules } from "./focus.ts";
import { createDifferenceGrouper, findGroupTitle } from "./list.ts";
import type { DifferenceSurvey } from "./survey.ts";

export type DifferencePlacement = Pick<
  OutlineFolder,
  "section" | "title" | "groupId" | "reason" | "relation"
> & {
  line: DifferenceLine;
  itemId?: number;
  identityNow?: string;
};
/** Call it once for each difference, in order. null: the page doesn't show it. */
export type DifferencePlacer = (line: DifferenceLine) => DifferencePlacement | null;

/** Sessions come and go all the time. */
const isChurn = ({ churn, kind }: DifferenceLine): boolean => churn || kind === "session";

const placeAsChurn = (line: DifferenceLine): DifferencePlacement => ({
  section: "churn",
  title: formatKindTitle(line),
  line,
});

const opposites = { added: "removed", removed: "added", changed: "changed", touched: "touched" } as const;

/**
 * Sections for deleted, changed and added records.
 * @param isReversed a preflight compares the live data with a snapshot. A key that only the snapshot has was deleted.
 */
export function createSectionFinderByChange(survey: DifferenceSurvey, isReversed: boolean): DifferencePlacer {
  return (compared) => {
    const { change, before, after } = compared;
    const line = isReversed
      ? { ...compared, change: opposites[change], before: after, after: before }
      : compared;
    if (isChurn(line) || line.change === "touched") return placeAsChurn(line);
    return { section: line.change, title: findGroupTitle(line, survey), line };
  };
}

/** The groups of the list of what can be restored, and what it leaves out. */
export function createSectionFinderForRestore(
  survey: DifferenceSurvey,
  focus: DifferenceFocusRules,
): DifferencePlacer {
  const sort = createDifferenceGrouper(survey, focus);
  return (line) => {
    // The sorter only numbers what a plan can have, so it needn't see churn.
    const difference = isChurn(line) ? null : sort(line);
    if (difference === null) return placeAsChurn(line);
    if ("reason" in difference) {
      const { reason, relation } = difference;
      return reason === "newer"
        ? null
        : {
            section: "leftOut",
            reason,
            ...(relation && { relation }),
            title: findGroupTitle(line, survey),
            line,
          };
    }
    const { id, group } = difference;
    const identityNow = survey.records.get(toKindAndIdentity(line.kind, line.id))?.identityNow ?? line.id;
    return {
      section: "offered",
      groupId: group.id,
      title: group.title,
      line: difference.line,
      itemId: id,
      ...(identityNow !== line.id && { identityNow }),
    };
  };
}
