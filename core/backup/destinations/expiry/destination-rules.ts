import { z } from "zod";
import { type KeepRules, keepRules, type RetentionEffect, ruleMax } from "#core/backup/retention/contract.ts";
import {
  assertKeepsSomething,
  loadSharedHoldFinder,
  type RetentionService,
  type SharedHoldDeps,
} from "#core/backup/retention/index.ts";
import type { SnapshotService } from "#core/backup/snapshots/index.ts";
import { sumField } from "#core/kernel/collections/sum.ts";
import { createFieldError } from "#core/kernel/errors.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { createDatacenterLabeler } from "#core/kernel/text/datacenter-label.ts";
import type { SeenClock } from "#core/kernel/time/clock.ts";
import { assertTimeZone, assertUnambiguousZone, isTimeZone } from "#core/kernel/time/cron.ts";
import type { ClusterService } from "#core/platform/clusters/index.ts";
import type { copyRulesPreviewInput, saveDestinationInput } from "../contract.ts";
import type { CopyStore, DestinationRecord } from "../store.ts";
import { type CopyRetentionRules, selectCopiesToDelete } from "./copy-rules.ts";

/** A form can leave out a count. In stored rules, that would delete the copies that the count keeps. */
const count = z.number().int().min(0);
const storedRules = defineStoredJson(
  "the retention rules of a destination",
  keepRules.extend({
    last: count,
    hourly: count,
    daily: count,
    weekly: count,
    monthly: count,
    yearly: count,
  }),
);
/** These replace unreadable rules, so that copies are still written and the form still opens. */
const widestRules = keepRules.parse({ last: ruleMax });

export const hasUnreadableRules = (destination: DestinationRecord): boolean =>
  parseDestinationRules(destination) === widestRules;

/** The destination's own retention rules. null: copies stay as long as their snapshots, plus outliveDays. */
export const parseDestinationRules = ({
  rulesJson,
}: Pick<DestinationRecord, "rulesJson">): KeepRules | null =>
  rulesJson === null ? null : storedRules.readOr(rulesJson, widestRules);

export const toCopyRetention = (destination: DestinationRecord): CopyRetentionRules => ({
  rules: parseDestinationRules(destination),
  outliveDays: destination.outliveDays,
});

type Input = z.output<typeof saveDestinationInput>;

/** Validates the rules of a form and previews their effect. */
export function createDestinationRules(
  deps: SharedHoldDeps & {
    snapshots: Pick<SnapshotService, "findLatestAttempt">;
    store: Pick<CopyStore, "readRetainedCopiesByDatacenter">;
    clusters: ClusterService;
    retention: Pick<RetentionService, "findEffectiveRules">;
    clock: SeenClock;
  },
) {
  const { store, clusters, retention, clock } = deps;
  const readAffectedClusters = async (clusterId: string | null) =>
    (await clusters.list()).filter(({ id }) => clusterId === null || clusterId === id);

  return {
    /** @throws AppError if the rules keep nothing. */
    validateAndSerialize({ rules }: Input, before: DestinationRecord | null): string | null {
      if (rules === undefined) return before?.rulesJson ?? null;
      if (rules === null) return null;
      assertTimeZone(rules.timeZone);
      assertUnambiguousZone(
        rules.timeZone,
        before === null ? undefined : parseDestinationRules(before)?.timeZone,
      );
      assertKeepsSomething(rules);
      return JSON.stringify(rules);
    },

    /** @throws AppError if locks should follow the rules, but there are none. */
    async assertHasRulesForLocks({ clusterId, datacenter, rulesJson }: DestinationRecord): Promise<void> {
      if (rulesJson !== null) return;
      const formatDatacenter = createDatacenterLabeler(
        (await clusters.list()).map(({ id }) => ({ clusterId: id })),
      );
      for (const { id, name } of await readAffectedClusters(clusterId)) {
        if ((await retention.findEffectiveRules({ clusterId: id, datacenter })) !== null) continue;
        const scopeText =
          datacenter === null
            ? `all datacenters in ${name}`
            : formatDatacenter({ clusterId: id, clusterName: name, datacenter });
        throw createFieldError(
          "lockBy",
          `Retention is off for ${scopeText}, so the lock would have no end date. Turn on retention, or set separate rules for copies.`,
        );
      }
    },

    /** Previews the effect on existing copies. */
    async preview({
      id,
      outliveDays,
      ...enteredRules
    }: z.output<typeof copyRulesPreviewInput>): Promise<RetentionEffect> {
      const timeZone = isTimeZone(enteredRules.timeZone) ? enteredRules.timeZone : "UTC";
      const copyRules = {
        rules: outliveDays === undefined ? { ...enteredRules, timeZone } : null,
        outliveDays: outliveDays ?? 0,
      };
      const effect = { kept: 0, held: 0, deleted: 0, freedBytes: 0 };
      for await (const { copies, ...dc } of store.readRetainedCopiesByDatacenter(id, clock)) {
        const good = copies.filter(({ state }) => state === "good");
        const unwantedCopies = selectCopiesToDelete(good, copyRules, clock.nowMs());
        const listHolds = await loadSharedHoldFinder(dc, await deps.snapshots.findLatestAttempt(dc), deps);
        const expiredCopies = unwantedCopies.filter(
          (copy) =>
            listHolds({ ...copy, id: copy.snapshotId, receivedAt: copy.startedAt }).length === 0 &&
            (copy.lockedUntil ?? 0) <= clock.nowMs(),
        );
        effect.held += unwantedCopies.length - expiredCopies.length;
        effect.kept += good.length - expiredCopies.length;
        effect.deleted += expiredCopies.length;
        effect.freedBytes += sumField(expiredCopies, "bytes");
      }
      return effect;
    },
  };
}
