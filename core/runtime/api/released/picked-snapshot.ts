import { z } from "zod";
import type { ChangedPath } from "#core/engine/archive/changes/index.ts";
import { isBuiltInRecord } from "#core/engine/archive/names.ts";
import { formatLossCounts } from "#core/inspect/changes/contract.ts";
import { groupBy } from "#core/kernel/collections/group-by.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { groupNamesMax, type PickGroup, pickGroup } from "#core/monitoring/datacenters/contract.ts";
import {
  buildPhrase,
  type createDatacenterOperations,
  stripFolderPrefix,
  toNamePhrase,
} from "#core/monitoring/datacenters/index.ts";
import { selectionsMax } from "#core/restore/partial/contract.ts";
import type { Services } from "../../services.ts";
import { replaceOperationOutput } from "./replace-output.ts";

export const createReleasedPickOperations = (
  { "datacenters.pick": today }: ReturnType<typeof createDatacenterOperations>,
  { datacenters }: Pick<Services, "datacenters">,
) => ({
  "datacenters.pick": replaceOperationOutput(today, {
    output: today.output.extend({
      reverted: z.array(pickGroup),
      /** What the lists don't cover, or that they are empty. */
      note: z.string(),
      /** "A full restore discards the changes made since this snapshot (42 min ago) and removes 3 newer keys." */
      everythingText: z.string(),
    }),
    async run(_, input) {
      const { changed, existing, ...picked } = await datacenters.readPickedSnapshot(input);
      const groups = changed
        ? [...changed.keyPaths.map(toChangedKeyGroup), ...toChangedEntryGroups(changed.configEntries)]
        : [];
      return { ...picked, reverted: existing === undefined ? groups : [existing] };
    },
  }),
});

/** A folder's plan also has its missing keys, and those that were written after the latest snapshot. */
function toChangedKeyGroup({ keyId, text, isUtf8, isFolder, count, names }: ChangedPath): PickGroup {
  const byPrefix = isUtf8 ? [{ prefix: text }] : [];
  return {
    id: `changed:${keyId}`,
    title: toNamePhrase(text),
    count,
    countText: formatCountWithNoun(count, "key"),
    note: "",
    names: isFolder ? stripFolderPrefix(text, names) : [],
    isPreselected: false,
    selections: isFolder ? byPrefix : [{ keyId }],
  };
}

/** Each group fits into one plan. */
function toChangedEntryGroups(identities: readonly string[]): PickGroup[] {
  const kind = "config-entry";
  const restorable = identities.filter((identity) => !isBuiltInRecord(kind, identity));
  const batches = groupBy(restorable.entries(), ([at]) => Math.floor(at / selectionsMax));
  return [...batches].map(([batch, entries]) => ({
    id: `changed:${kind}:${batch}`,
    title: buildPhrase("Config entries"),
    count: entries.length,
    countText: formatLossCounts([{ kind, count: entries.length }]),
    note: "",
    names: entries.slice(0, groupNamesMax).map(([, identity]) => identity),
    isPreselected: false,
    selections: entries.map(([, identity]) => ({ kind, identity })),
  }));
}
