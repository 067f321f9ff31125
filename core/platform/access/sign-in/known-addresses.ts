import { z } from "zod";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import type { Clock } from "#core/kernel/time/clock.ts";
import { type AccessStore, userKeys } from "../store.ts";

const keptMs = 30 * 24 * 3_600_000;
const addressesMax = 20;
const stored = z.array(z.object({ from: z.string(), atMs: z.number() }));
const storedAddresses = defineStoredJson("the sign-in addresses of a user", stored);

async function readRecentAddresses(store: AccessStore, clock: Clock, userId: string) {
  const text = await store.readSetting(userKeys.addresses(userId));
  const since = clock.nowMs() - keptMs;
  return storedAddresses.readOr(text, []).filter((entry) => entry.atMs > since);
}

/** Addresses of the user's sign-ins in the last 30 days. Guesses from other addresses don't throttle them there. */
export async function listKnownAddresses(
  store: AccessStore,
  clock: Clock,
  userId: string,
): Promise<string[]> {
  return (await readRecentAddresses(store, clock, userId)).map((entry) => entry.from);
}

export async function noteAddress(
  store: AccessStore,
  clock: Clock,
  userId: string,
  from: string,
): Promise<void> {
  const others = (await readRecentAddresses(store, clock, userId)).filter((entry) => entry.from !== from);
  const addresses = [{ from, atMs: clock.nowMs() }, ...others].slice(0, addressesMax);
  await store.writeSetting(userKeys.addresses(userId), JSON.stringify(addresses));
}
