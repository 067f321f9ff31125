import { type AppError, createFieldError } from "#core/kernel/errors.ts";
import type { DestinationRecord } from "../store.ts";
import { areKeysInUse, type DestinationKeys, withAgePublicKey } from "./keys.ts";

type Choice = DestinationRecord["encryptionChoice"];

export const createEncryptionError = (userMessage: string): AppError =>
  createFieldError("encryption", userMessage);

/**
 * Applies the field `encryption` of a saved form.
 * @param before null: the destination is new.
 * @returns `newKeys` null: the keys stay as they are.
 * @throws AppError `invalid_input` for an invalid key, or if it would end encryption.
 */
export async function applyEncryptionField(
  encryption: string | null | undefined,
  before: { choice: Choice; keys: DestinationKeys | null } | null,
): Promise<{ choice: Choice; newKeys: DestinationKeys | null }> {
  const { choice, keys } = before ?? { choice: "awaited", keys: null };
  if (encryption === undefined) return { choice, newKeys: null };
  if (encryption === null) return { choice: choice === "none" ? null : choice, newKeys: null };
  if (encryption !== "none") return { choice: null, newKeys: await withAgePublicKey(keys, encryption) };
  if (areKeysInUse(keys))
    throw createEncryptionError(
      'This destination is encrypted, and encryption can\'t be turned off. Remove "encryption": "none".',
    );
  return { choice: "none", newKeys: null };
}
