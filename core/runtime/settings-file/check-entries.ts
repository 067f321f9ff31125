import { assertAgeRecipient, assertNoOverlap, toLocationKey } from "#core/backup/destinations/index.ts";
import { keepRules } from "#core/backup/retention/contract.ts";
import { assertKeepsSomething } from "#core/backup/retention/index.ts";
import { driverConfig } from "#core/engine/storage/contract.ts";
import { isRecord } from "#core/kernel/collections/is-record.ts";
import type { Env } from "#core/kernel/env.ts";
import { createTargetPolicy } from "#core/kernel/network/target-policy.ts";
import { resolveArchivesFolder } from "#core/kernel/settings/archives-folder.ts";
import { assertCronSchedule, assertTimeZone, assertUnambiguousZone } from "#core/kernel/time/cron.ts";
import { clusterInput } from "#core/platform/clusters/contract.ts";
import { assertValidClusterInput } from "#core/platform/clusters/index.ts";
import type { FieldValues } from "./entry-fields.ts";
import {
  describeFault,
  describeUnknownCluster,
  type EntryKind,
  entryKinds,
  listRawEntries,
} from "./read-settings-file.ts";

type Check = () => unknown;

/** Each check only looks at its own fields, so that a mistake in one doesn't hide another. */
function listChecks(kind: EntryKind, entry: FieldValues, env: Env, isNew: boolean): Check[] {
  const { cron, encryption, enabled } = entry;
  const timeZone = (isRecord(entry.rules) ? entry.rules : entry).timeZone;
  const checks: Check[] = [];
  if (typeof timeZone === "string")
    checks.push(() => {
      assertTimeZone(timeZone);
      if (isNew) assertUnambiguousZone(timeZone, undefined);
    });
  if (typeof cron === "string" && cron.trim() !== "")
    checks.push(() => assertCronSchedule({ cron: cron.trim(), timeZone: "UTC" }, new Date()));
  const rules = keepRules.safeParse(kind === "retention" && enabled !== false ? entry : entry.rules).data;
  // Saved rules can have a count that the entry omits.
  if (rules !== undefined && isNew) checks.push(() => assertKeepsSomething(rules));
  const cluster = kind === "clusters" ? clusterInput.safeParse({ ...entry, name: "any" }).data : undefined;
  if (cluster !== undefined)
    checks.push(() => assertValidClusterInput(cluster, createTargetPolicy(env.SNAPKEEP_PRIVATE_TARGETS)));
  const config = kind === "destinations" ? driverConfig.safeParse(entry.config).data : undefined;
  if (config !== undefined)
    checks.push(() => assertNoOverlap(config, resolveArchivesFolder(env), { isSystem: true }));
  if (typeof encryption === "string" && /^age1\w{58}$/.test(encryption))
    checks.push(() => assertAgeRecipient(encryption));
  return checks;
}

function findSharedLocations(rawSettings: unknown): string[] {
  const locations = listRawEntries(rawSettings, "destinations").map(({ config }) => {
    const { data } = driverConfig.safeParse(config);
    return data && toLocationKey(data);
  });
  return locations.flatMap((location, index) => {
    const first = locations.indexOf(location);
    return location === undefined || first === index
      ? []
      : [`destinations.${index}: destinations.${first} already uses this location`];
  });
}

/** The references to clusters that neither the file nor the installation has. */
export async function findUnknownClusters(
  rawSettings: unknown,
  isSaved: (name: string) => Promise<boolean> | boolean,
): Promise<string[]> {
  const declaredNames = listRawEntries(rawSettings, "clusters").map(({ name }) => String(name).trim());
  const faults: string[] = [];
  for (const kind of [...entryKinds, "teams"] as const)
    for (const [index, { cluster }] of listRawEntries(rawSettings, kind).entries())
      if (
        typeof cluster === "string" &&
        !declaredNames.includes(cluster.trim()) &&
        !(await isSaved(cluster.trim()))
      )
        faults.push(`${kind}.${index}: ${describeUnknownCluster(cluster)}`);
  return faults;
}

/**
 * Finds what the operations would refuse, as far as that needs no database. It also works for a file with other mistakes.
 * @param isNew whether Snapkeep has no database yet, and so no other clusters.
 */
export async function checkEntries(rawSettings: unknown, env: Env, isNew: boolean): Promise<string[]> {
  const faults: string[] = [];
  for (const kind of entryKinds)
    for (const [index, entry] of listRawEntries(rawSettings, kind).entries())
      for (const check of listChecks(kind, entry, env, isNew))
        try {
          await check();
        } catch (error) {
          faults.push(`${kind}.${index}: ${describeFault(error)}`);
        }
  faults.push(...findSharedLocations(rawSettings));
  const isFromEnvironment = (name: string) => name === "default" && Boolean(env.CONSUL_HTTP_ADDR);
  return isNew ? [...faults, ...(await findUnknownClusters(rawSettings, isFromEnvironment))] : faults;
}
