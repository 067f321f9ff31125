// What the name and the size of a single key say about its deletion.
import type { ListedKey } from "#core/engine/archive/changes/index.ts";

const bigBytes = 1_000;

/** Such a key can be a whole application: its settings in Spring, or its state in Terraform. */
export const hasBigValue = ({ valueBytes }: ListedKey): boolean => valueBytes >= bigBytes;

const terraformRunKey = /\/(?:\.lockinfo|tfstate\.[0-9a-f]{32}\/\d+)$/;

/**
 * Each run of Terraform deletes the description of its lock, and the chunks of a large state that it has replaced. The key
 * of the state itself stays, so watching that is enough.
 */
export const isWatchableKey = (name: string): boolean => !terraformRunKey.test(name);
