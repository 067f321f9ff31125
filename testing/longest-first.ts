import { BaseSequencer, type TestSpecification } from "vitest/node";

/** From the summary of `npm test -- --all`. Vitest only knows the durations after a first run in the same clone. */
const longest = ["core/runtime/never-lose", "core/restore/full/restore"];

function rankOf({ moduleId }: TestSpecification): number {
  const rank = longest.findIndex((name) => moduleId.endsWith(`/${name}.integration.test.ts`));
  return rank === -1 ? longest.length : rank;
}

/** Starts the longest files of each project first, so that none of them runs alone at the end. */
export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    // A worker is only reused within a project, so the projects stay in one piece.
    const projects = [...new Set(sorted.map((file) => file.project))];
    return projects.flatMap((project) =>
      sorted.filter((file) => file.project === project).sort((one, other) => rankOf(one) - rankOf(other)),
    );
  }
}
