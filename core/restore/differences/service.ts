import type { ComparisonService } from "#core/inspect/comparisons/index.ts";
import type { ContentsService } from "#core/inspect/contents/index.ts";
import { type Datacenter, keyOf } from "#core/kernel/permission.ts";
import type { DifferenceList, DifferenceSelection } from "./contract.ts";
import { sortDifferences, toDifferenceList } from "./list.ts";
import { collectChoice, selectFrom } from "./select.ts";
import { type DifferenceSurvey, surveyDifferences } from "./survey.ts";

export type DifferenceService = ReturnType<typeof createDifferenceService>;
type Deps = { comparisons: ComparisonService; contents: ContentsService };

/** Turns a comparison into a list to select from, and a selection into the input of a plan. */
export function createDifferenceService({ comparisons, contents }: Deps) {
  /** The key is the comparison's pair of archives, so a list ends with its comparison. */
  const lists = new WeakMap<object, { survey: DifferenceSurvey; list: DifferenceList }>();

  async function read(id: string) {
    const archives = comparisons.archives(id);
    const known = lists.get(archives);
    if (known !== undefined) return known;
    const survey = await surveyDifferences(comparisons.lines(id), await contents.indexOf(archives[0]));
    const list = await toDifferenceList(sortDifferences(comparisons.lines(id), survey), survey);
    lists.set(archives, { survey, list });
    return { survey, list };
  }

  return {
    list: async (id: string): Promise<DifferenceList> => (await read(id)).list,

    async select(id: string, input: DifferenceSelection & Datacenter) {
      const { survey, list } = await read(id);
      const { a, b } = comparisons.get(id);
      const isOwnDatacenter = [a, b].every((side) => keyOf(side) === keyOf(input));
      const { selections, isSelected } = selectFrom(list, input, isOwnDatacenter);
      const choose = () => collectChoice(sortDifferences(comparisons.lines(id), survey), isSelected);
      return { selections, choose };
    },
  };
}
