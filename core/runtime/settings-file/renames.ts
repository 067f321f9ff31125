import path from "node:path";
import { isDeepStrictEqual } from "node:util";
import { readDatacenters } from "#core/engine/consul/index.ts";
import { driverConfig, formatDestinationLocation } from "#core/engine/storage/contract.ts";
import { isRecord } from "#core/kernel/collections/is-record.ts";
import { areDisjointServerIds, toServerIds } from "#core/kernel/consul/consul-servers.ts";
import { nullIfExpected } from "#core/kernel/errors.ts";
import {
  type ClusterService,
  type HealthMonitor,
  readAnsweringServers,
} from "#core/platform/clusters/index.ts";
import type { FieldValues } from "./entry-fields.ts";
import type { EntryKind } from "./read-settings-file.ts";
import type { SavedItem } from "./saved-items.ts";

export type RenameDeps = {
  clusters: Pick<ClusterService, "getClient">;
  health: Pick<HealthMonitor, "listKnownServers">;
};

const channelAddressFields = ["kind", "url", "host", "to", "routingKey", "service", "address"];

/** Where an entry or an item leads. Two with a common location are the same. */
function listLocations(kind: EntryKind, { addresses, config }: FieldValues): unknown[] {
  if (kind === "clusters") return Array.isArray(addresses) ? addresses : [];
  if (kind === "channels")
    return isRecord(config) ? [channelAddressFields.map((field) => config[field] ?? "")] : [];
  const { data } = driverConfig.safeParse(config);
  if (data === undefined) return [];
  return [data.kind === "folder" ? path.resolve(data.path) : formatDestinationLocation(data)];
}

const listCommonLocations = (kind: EntryKind, entry: FieldValues, item: FieldValues): unknown[] =>
  listLocations(kind, entry).filter((location) =>
    listLocations(kind, item).some((other) => isDeepStrictEqual(location, other)),
  );

/** An address can be reused, for example for a tunnel. Another cluster must not inherit the history and the roles. */
async function areServersKnownToDiffer(
  deps: RenameDeps,
  entry: FieldValues,
  cluster: SavedItem,
): Promise<boolean> {
  const address = String(listCommonLocations("clusters", entry, cluster)[0]);
  const token = typeof entry.token === "string" && entry.token !== "" ? entry.token : undefined;
  const client = await deps.clusters.getClient(cluster.id).catch(nullIfExpected);
  if (client === null) return false;
  const datacenters = (await deps.health.listKnownServers()).filter(
    ({ clusterId }) => clusterId === cluster.id,
  );
  // Consul lists the agent's own datacenter first, whose name can differ, too.
  const [datacenter] = (await readDatacenters(client, { address, token }).catch(nullIfExpected)) ?? [];
  if (datacenter === undefined) return false;
  const servers = await readAnsweringServers({ client, datacenter, address, token }).catch(nullIfExpected);
  return areDisjointServerIds(
    toServerIds(datacenters.flatMap((dc) => dc.servers)),
    toServerIds(servers ?? []),
  );
}

/**
 * Finds the item that a new entry only renames.
 * @param newEntries all entries whose name no item has.
 * @param leftItems those that the file managed until now, and no longer names.
 */
export async function findRenamedItem(
  deps: RenameDeps,
  kind: EntryKind,
  entry: FieldValues,
  { newEntries, leftItems }: { newEntries: readonly FieldValues[]; leftItems: readonly SavedItem[] },
): Promise<SavedItem | undefined> {
  const isAtSameLocation = (candidate: FieldValues, item: SavedItem) =>
    listCommonLocations(kind, candidate, item).length > 0;
  const [item, ...otherItems] = leftItems.filter((leftItem) => isAtSameLocation(entry, leftItem));
  if (item === undefined || otherItems.length > 0) return undefined;
  if (newEntries.filter((newEntry) => isAtSameLocation(newEntry, item)).length > 1) return undefined;
  return kind === "clusters" && (await areServersKnownToDiffer(deps, entry, item)) ? undefined : item;
}
