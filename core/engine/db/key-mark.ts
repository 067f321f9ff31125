import { createSecretBox, type SecretBox } from "#core/kernel/encryption/secret-box.ts";
import type { Database } from "./database.ts";
import { readSetting, writeSetting } from "./settings.ts";

const key = "key.mark";

/** The fingerprint of the key that encrypts the database; null for a new one. */
export const readKeyMark = ({ prisma }: Database): Promise<string | null> => readSetting(prisma, key);

/** Sets the fingerprint of the key that encrypts the database. */
export const writeKeyMark = ({ prisma }: Database, value: string): Promise<void> =>
  writeSetting(prisma, key, value);

/** A fingerprint of the instance key, which the database stores. */
export const computeKeyMark = (box: SecretBox): string => box.sign("key-mark", "snapkeep");
export const computeMarkFromKey = (key: string): string => computeKeyMark(createSecretBox(key));
