// Consul's list of names doesn't show that the rest of a folder was deleted, too, and written again with defaults.
import {
  createMissingKeyFinder,
  isKeyInNameSet,
  type ListedKey,
  type MissingKeyFinder,
  type NameSet,
} from "#core/engine/archive/changes/index.ts";
import { isRecordFields } from "#core/engine/archive/index.ts";
import { type ConsulClient, hasConsulErrorText, parseJsonBody } from "#core/engine/consul/index.ts";
import { memoize } from "#core/kernel/collections/once-per-key.ts";
import { findFolderNameFault, listEnclosingFolders } from "#core/kernel/consul/key-folders.ts";
import { type IndexDeps, openIndexWithRetry } from "../losses/inventory.ts";
import type { TrackedLoss } from "../losses/loss.ts";
import { toNameSet } from "../losses/missing.ts";
import { toFolderKeyPath } from "../losses/missing-parts.ts";

const limits = { itemBytesMax: 128 * 1024 * 1024, firstByteTimeoutMs: 30_000, idleTimeoutMs: 30_000 };

const toName = ({ bytes, start, end }: ListedKey): string => bytes.toString("utf8", start, end);

/**
 * Reads one remaining key beside each part of a loss, in the innermost folder that has any.
 * @returns whether one of them was created after the loss's snapshot
 */
export async function hasRecreatedNeighbour(
  deps: IndexDeps,
  { snapshotId, datacenter, parts, missing }: TrackedLoss,
  liveNames: NameSet,
  client: ConsulClient,
  signal: AbortSignal,
): Promise<boolean> {
  const index = await openIndexWithRetry(deps, snapshotId);
  if (index === null) return false;
  // Keys of the loss that exist again are known to be new.
  const lostNames = toNameSet(missing?.keys, missing?.back?.keys);
  const remaining = createMissingKeyFinder(
    index,
    (key) => isKeyInNameSet(liveNames, key) && !isKeyInNameSet(lostNames, key),
  );
  const findOldestOnce = memoize((folder: string) => findOldestKey(remaining, folder));
  const neighbours = new Set<string>();
  for (const {
    kind,
    names: [name = ""],
  } of parts)
    for (const folder of kind === "kv" ? ["", ...listEnclosingFolders(name)].reverse() : []) {
      const neighbour = await findOldestOnce(folder);
      if (neighbour === null) continue;
      neighbours.add(neighbour.split("/").map(encodeURIComponent).join("/"));
      break;
    }
  for (const path of neighbours) {
    const items = client.getItems(`/v1/kv/${path}?dc=${encodeURIComponent(datacenter)}`, {
      ...limits,
      signal,
    });
    const [item = ""] = await Array.fromAsync(items).catch((error: unknown) => {
      // Some versions of Consul refuse names that they have stored.
      if (hasConsulErrorText("keyNameInvalid", error)) return [];
      throw error;
    });
    const fields = parseJsonBody(item);
    if (isRecordFields(fields) && Number(fields.CreateIndex) > index.facts.lastIndex) return true;
  }
  return false;
}

/** The oldest key is the least likely to belong to a job that recreates it. Its name has to fit into an address. */
async function findOldestKey(keys: MissingKeyFinder, folder: string): Promise<string | null> {
  let oldest: ListedKey | null = null;
  for await (const batch of keys.list([toFolderKeyPath(folder)]))
    for (const key of batch)
      if (
        key.createIndex < (oldest?.createIndex ?? Infinity) &&
        findFolderNameFault(`${toName(key)}/`) === null
      )
        oldest = key;
  return oldest && toName(oldest);
}
