import { createPublicError } from "#core/kernel/errors.ts";
import { keyToLatin1, latin1ToKey } from "../selection/selection.ts";
import { hasNoReplacementCharacter, shortenKeyPrefix, toListPath } from "./keys.ts";
import { parseKvEntry } from "./kv-json.ts";
import { isPathRefused, isPermissionDenied, type PlanConnection } from "./read-keys.ts";

const listing = {
  itemBytesMax: 64 * 1024 * 1024,
  // A leader with a million keys needs some time before its first byte.
  firstByteTimeoutMs: 120_000,
  idleTimeoutMs: 60_000,
};

export const createInvalidNameError = () =>
  createPublicError(
    "conflict",
    "The name of a key in this folder isn't valid UTF-8, so Consul can't list the folder exactly.",
  );

export const createHiddenKeysError = () =>
  createPublicError("consul_denied", "Snapkeep's ACL token can't read all keys in this folder.");

/**
 * Lists the keys with a prefix from the leader. The prefix and the names have one character per byte.
 * @param needsAllKeys fail instead of leaving out what the token can't list, and names that aren't UTF-8.
 */
export async function* streamLiveKeys(
  reading: PlanConnection,
  prefix: string,
  { needsAllKeys = false } = {},
) {
  const { client, datacenter, token, signal } = reading;
  const request = { token, signal, needsAllItems: needsAllKeys, ...listing };
  for (let head = latin1ToKey(prefix); ; head = shortenKeyPrefix(head)) {
    const path = `${toListPath(head)}?recurse=&dc=${encodeURIComponent(datacenter)}&consistent=`;
    try {
      for await (const text of client.getItems(path, request)) {
        const { key, live } = parseKvEntry(text);
        const name = keyToLatin1(Buffer.from(key));
        if (!name.startsWith(prefix)) continue;
        if (hasNoReplacementCharacter(key)) yield { name, live };
        else if (needsAllKeys) throw createInvalidNameError();
      }
      return;
    } catch (error) {
      // With `acl.enable_key_list_policy`, a token can have the permission to read keys but not to list them.
      if (isPermissionDenied(error) && !needsAllKeys) return;
      if (!isPathRefused(error) || head.length === 0) throw error;
    }
  }
}
