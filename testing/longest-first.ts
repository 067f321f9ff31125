import { BaseSequencer, type TestSpecification } from "vitest/node";
import { filesOfPart } from "./parts.ts";

/** From the summary of `npm test -- --all`. Vitest only knows the durations after a first run in the same clone. */
const longest = [
  "core/runtime/never-lose",
  "testing/incidents/incidents",
  "core/inspect/changes/search/removed-again",
  "core/runtime/instances/two-instances",
  "core/inspect/changes/search/ages",
  "core/monitoring/datacenters/outages/outage",
  "core/backup/self/destinations",
  "core/backup/destinations/copying/hanging-folders",
  "core/cli/server/folders",
  "server/api",
  "core/cli/restore/restore",
  "server/entry-points",
  "core/restore/full/preflight",
  "core/restore/partial/acl/acls",
  "core/inspect/changes/losses/losses",
  "core/inspect/changes/search/returned-values",
  "core/restore/full/killed-after",
  "core/restore/drills/drills",
  "core/restore/full/checked-servers",
  "core/restore/full/outcomes",
  "core/restore/full/in-use",
  "core/restore/full/restore",
  "core/backup/destinations/listing/reconcile",
  "core/backup/destinations/ownership/second-instance",
  "core/runtime/keyring/rotate",
  "core/inspect/changes/losses/large",
  "core/backup/schedules/schedules",
  "core/restore/partial/keys/keys",
];

function rankOf({ moduleId }: TestSpecification): number {
  const rank = longest.findIndex((name) => moduleId.endsWith(`/${name}.integration.test.ts`));
  return rank === -1 ? longest.length : rank;
}

/** Starts the longest files of each project first, so that none of them runs alone at the end. */
export class LongestFirst extends BaseSequencer {
  /** Vitest's own shards follow a hash of the path, so one could get most of the longest files. */
  override async shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const nameOf = ({ project, moduleId }: TestSpecification) => `${project.name} ${moduleId}`;
    const ordered = files.toSorted(
      (one, other) => rankOf(one) - rankOf(other) || (nameOf(one) < nameOf(other) ? -1 : 1),
    );
    return filesOfPart(ordered, this.ctx.config.shard ?? { index: 1, count: 1 });
  }

  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    // A worker is only reused within a project, so the projects stay in one piece.
    const projects = [...new Set(sorted.map((file) => file.project))];
    return projects.flatMap((project) =>
      sorted.filter((file) => file.project === project).sort((one, other) => rankOf(one) - rankOf(other)),
    );
  }
}
