import { canReadWholeFolder } from "#core/engine/consul/index.ts";
import { isAtLeast } from "#core/kernel/consul/consul-version.ts";
import { isAppError } from "#core/kernel/errors.ts";
import { createHiddenKeysError } from "../keys/list-keys.ts";
import type { PlanConnection } from "../keys/read-keys.ts";

/**
 * Consul doesn't say that it has filtered a list before 1.11, or to a request without a token. An added key that is hidden
 * would then count as absent. If the rules can't be read, a newer Consul's list is trusted.
 * @throws AppError `consul_denied` if the token's rules can hide a key of the folder.
 */
export async function assertNoKeyIsHidden(
  reading: PlanConnection,
  folder: string,
  consulVersion: string | null,
): Promise<void> {
  const isReadable = await canReadWholeFolder(reading.client, reading, folder).catch((error: unknown) => {
    if (isAppError(error) && isAtLeast(consulVersion ?? "", 1, 11)) return true;
    throw error;
  });
  if (!isReadable) throw createHiddenKeysError();
}
