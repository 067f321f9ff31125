import { type DriverConfig, formatDestinationLocation } from "#core/engine/storage/contract.ts";
import { openDriver, resolveBucketRegion } from "#core/engine/storage/index.ts";
import { AppError } from "#core/kernel/errors.ts";
import type { TargetPolicy } from "#core/kernel/network/target-policy.ts";
import { listWithDeletedObjects } from "./deleted-objects.ts";
import { groupIntoSeries } from "./series.ts";

/**
 * Opens the first of these locations that has a backup, even an unusable one: the next location can belong to another
 * destination. For the same reason, a location that can't be listed ends the search.
 * @returns `lines`: what the user should know about the choice.
 * @throws AppError if there is no backup.
 */
export async function findBackups(configs: readonly DriverConfig[], targets: TargetPolicy) {
  const emptyLocations: string[] = [];
  let hiddenFault: string | null = null;
  for (const config of configs) {
    const where = formatDestinationLocation(config);
    const { signal } = new AbortController();
    const contents = await listWithDeletedObjects(
      await openDriver(await resolveBucketRegion(config, targets), { targets, signal }),
    );
    if (groupIntoSeries(contents.listed).length > 0) {
      const lines = emptyLocations.map((other) => `Found no backup in ${other}, so Snapkeep used ${where}.`);
      return { ...contents, where, lines };
    }
    contents.opened.close();
    emptyLocations.push(where);
    hiddenFault ??= contents.hiddenFault;
  }
  const [first, ...others] = emptyLocations;
  const sentences = [
    `${first} has no backup of Snapkeep's database.`,
    ...others.map((other) => `Neither has ${other}.`),
    "Check the folder or prefix: it must be the same as the destination's.",
    ...(hiddenFault === null ? [] : [hiddenFault]),
  ];
  throw new AppError("not_found", sentences.join(" "));
}
