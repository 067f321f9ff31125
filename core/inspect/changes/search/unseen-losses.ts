// A user can restore records before any check has missed them. The evidence report still has to list that loss.
import { createNameSet } from "#core/engine/archive/changes/index.ts";
import type { ContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import { buildMissingParts } from "../losses/build-parts.ts";
import {
  createSnapshotInventory,
  type DatacenterInventory,
  toTokenPermissions,
} from "../losses/inventory.ts";
import { isNoticeOrSmaller, type TrackedLoss } from "../losses/loss.ts";
import { mergeMissing, toNameSet } from "../losses/missing.ts";
import { listNamesProvingPresence, readNamedRecords } from "../losses/record-names.ts";
import { applyLossEvent } from "../losses/state.ts";
import type { LossStore } from "../losses/store.ts";
import { judgeDeletion } from "../rule/judge.ts";
import { createEmptyLoss } from "./add-losses.ts";
import { readDeletionFacts } from "./facts.ts";
import type { Observation, OwnDeletions } from "./observation.ts";

/**
 * Gives the rule the base without the records that partial restores have created since.
 * @returns the loss that it would have warned of, which has ended
 */
export async function findLossesRestoredUnseen(
  observation: Observation,
  losses: readonly TrackedLoss[],
  store: LossStore,
): Promise<TrackedLoss[]> {
  const { base, partial, percent } = observation;
  const created = {
    keys: toNameSet(...partial.restores.map((restore) => restore.created.keys)),
    identities: new Set(partial.restores.flatMap((restore) => [...restore.created.identities])),
  };
  if (base === null || created.keys.size() + created.identities.size === 0) return [];
  const seenLosses = losses
    .filter(({ snapshotId, grewAt }) => snapshotId === base.id || grewAt >= base.takenAt)
    .map(({ missing, ...loss }) => ({
      ...loss,
      missing: missing && mergeMissing(missing, missing.back),
    }));
  const inventory = createInventoryWithout(base.index, created);
  const facts = await readDeletionFacts({ ...observation, snapshot: null, inventory }, seenLosses, [], store);
  const falls = { lostCounts: [], percent, before: base.counts };
  const unseen = facts && (await judgeDeletion({ ...facts, cleaned: {} }, falls)).loss;
  if (unseen === null || isNoticeOrSmaller(unseen.currentLevel)) return [];
  const loss = {
    ...createEmptyLoss(observation, base),
    ...unseen,
    parts: await buildMissingParts(unseen.missing, base.index),
    counts: observation.counts,
    missing: { ...mergeMissing(), back: unseen.missing, isBackByName: false },
  };
  return [applyLossEvent(applyLossEvent(loss, "restored", observation), "allBack", observation)];
}

function createInventoryWithout(
  index: ContentsIndex,
  { keys, identities }: OwnDeletions,
): DatacenterInventory {
  const inventory = createSnapshotInventory(index);
  return {
    ...inventory,
    async readNames(kind) {
      const names = await inventory.readNames(kind);
      const deletedNames = kind === "kv" ? keys : createNameSet();
      if (kind !== "kv" && identities.size > 0)
        for await (const { identity, fields } of readNamedRecords(index, kind))
          for (const name of identities.has(identity) ? listNamesProvingPresence(kind, fields) : [])
            deletedNames.add(Buffer.from(name));
      return names && toNameSet(deletedNames.findMissingHashes(names.hashes()));
    },
    async readTokenPermissions() {
      const permissions = await inventory.readTokenPermissions();
      const byToken = new Map([...(permissions?.byToken ?? [])].filter(([token]) => !identities.has(token)));
      return toTokenPermissions(byToken);
    },
  };
}
