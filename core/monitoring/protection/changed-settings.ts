import { isDeepStrictEqual } from "node:util";
import { toScopeKey } from "#core/kernel/operations/scope.ts";
import type { RequestDetails } from "#core/platform/approvals/index.ts";
import { type ProtectionSettings, resolveProtection, type SettingRowVersion } from "./protection.ts";
import type { Weakening } from "./weakenings.ts";

/** A datacenter has one schedule and one set of rules, so two requests that add one are about the same setting. */
export function mapSettingsByKey(settings: ProtectionSettings): Map<string, SettingRowVersion> {
  const { clusters, destinations, channels, ...byScope } = settings;
  return new Map<string, SettingRowVersion>([
    ...[...clusters, ...destinations, ...channels].map((row) => [row.id, row] as const),
    ...Object.entries(byScope).flatMap(([kind, rows]) =>
      rows.map((row) => [`${kind} ${toScopeKey(row)}`, row] as const),
    ),
  ]);
}

/** What a request weakens, in any order. Waiting requests store it, so rewording a weakening needs a migration. */
export const toWeakeningBasis = (text: string): string => text.split(" and ").sort().join(" and ");

/** The versions of the settings that a request changes, and the rules by which it would delete snapshots or copies. */
export function summarizeChangedSettings(
  before: ProtectionSettings,
  after: ProtectionSettings,
  weakenings: readonly Weakening[],
): Omit<RequestDetails, "fields"> {
  const oldRows = mapSettingsByKey(before);
  const newRows = mapSettingsByKey(after);
  const changedKeys = [...oldRows.keys(), ...newRows.keys()].filter(
    (key) =>
      !isDeepStrictEqual({ ...oldRows.get(key), updatedAt: "" }, { ...newRows.get(key), updatedAt: "" }),
  );
  const changedDestinations = after.destinations.filter(({ id, rules, outliveDays }) =>
    before.destinations.some(
      (old) => old.id === id && (old.outliveDays !== outliveDays || !isDeepStrictEqual(old.rules, rules)),
    ),
  );
  return {
    versions: Object.fromEntries(changedKeys.map((key) => [key, oldRows.get(key)?.updatedAt ?? null])),
    snapshotRules: listNewSnapshotRules(after, weakenings),
    copyRules: changedDestinations.map(({ id, rules, outliveDays }) => ({
      destinationId: id,
      rules,
      outliveDays,
    })),
    localArchiveRules: listNewLocalArchiveRules(before, after),
  };
}

/** A new destination has no copies yet, so it has nothing to count. */
const listNewLocalArchiveRules = (before: ProtectionSettings, after: ProtectionSettings) =>
  after.destinations
    .map(({ id, enabled, giveUpDays }) => {
      const old = before.destinations.find((destination) => destination.id === id);
      if (old === undefined || !enabled || giveUpDays === null) return null;
      const isSooner = !old.enabled || old.giveUpDays === null || giveUpDays < old.giveUpDays;
      return isSooner ? { destinationId: id, giveUpDays } : null;
    })
    .filter((rules) => rules !== null);

function listNewSnapshotRules(after: ProtectionSettings, weakenings: readonly Weakening[]) {
  const datacenters = weakenings.filter(({ topic }) => topic === "retention");
  // The preview of a cluster's rules includes each datacenter that uses them.
  const wholeClusters = datacenters.filter(({ datacenter }) => datacenter === "");
  return (wholeClusters.length > 0 ? wholeClusters : datacenters)
    .map(({ clusterId, datacenter }) => {
      const rules = resolveProtection(after, { clusterId, datacenter })?.retention;
      return rules ? { clusterId, datacenter: datacenter || null, rules } : null;
    })
    .filter((scopeRules) => scopeRules !== null);
}
