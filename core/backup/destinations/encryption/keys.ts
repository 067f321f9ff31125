import { Encrypter, generateX25519Identity, identityToRecipient } from "age-encryption";
import { z } from "zod";
import type { DriverKeys } from "#core/engine/storage/index.ts";
import { createConflictError, createFieldError } from "#core/kernel/errors.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";

const keyPair = z.object({
  /** Decrypts copies on this host. It never leaves it. */
  identity: z.string(),
  /** For the recovery kit. Its private key is never stored here. */
  recovery: z.string(),
});
const keys = z.object({
  /** Latest first. The others are needed for copies from before a change. */
  used: z.array(keyPair),
  /** Created, but unused until a user proves that they have the recovery kit. */
  begun: keyPair.nullable(),
  /**
   * The keys can't be decrypted, because their instance key is lost. Nothing is written unencrypted there until there
   * are new ones.
   */
  areLost: z.boolean().default(false),
});
export const lostKeysText =
  "The encryption key of this destination was protected by an instance key that is lost. Change the encryption keys. You can still decrypt older copies with their recovery kit.";
export type DestinationKeys = z.infer<typeof keys>;

export const parseDestinationKeys = defineStoredJson("the encryption keys of a destination", keys).read;
export const lostKeys: DestinationKeys = { used: [], begun: null, areLost: true };

/** Creates new keys in addition to the current ones, and returns the recovery kit's key, which is only shown once. */
export async function generatePendingKeys(
  before: DestinationKeys | null,
): Promise<{ keys: DestinationKeys; recoveryIdentity: string }> {
  const recoveryIdentity = await generateX25519Identity();
  const begun = {
    identity: await generateX25519Identity(),
    recovery: await identityToRecipient(recoveryIdentity),
  };
  return { keys: { used: [], areLost: false, ...before, begun }, recoveryIdentity };
}

/**
 * @param enteredKey null: the user entered the key when they requested approval.
 * @throws AppError unless the identity is that of the kit.
 */
export async function activatePendingKeys(
  before: DestinationKeys | null,
  enteredKey: string | null,
): Promise<DestinationKeys> {
  const begun = before?.begun ?? null;
  if (before === null || begun === null) throw createConflictError("Create a recovery kit first.");
  const recipient =
    enteredKey === null
      ? begun.recovery
      : await identityToRecipient(enteredKey.trim().toUpperCase()).catch(() => "");
  if (recipient !== begun.recovery)
    throw createFieldError(
      "recoveryKey",
      "This is not the key from the recovery kit. The key starts with AGE-SECRET-KEY-1.",
    );
  return { used: [begun, ...before.used], begun: null, areLost: false };
}

export const areKeysInUse = (keys: DestinationKeys | null): boolean =>
  keys !== null && (keys.areLost || keys.used.length > 0);

/** @throws AppError `invalid_input` if the key has a typing mistake, which its checksum shows. */
export function assertAgeRecipient(recipient: string): void {
  try {
    new Encrypter().addRecipient(recipient);
  } catch {
    const userMessage = "This is not a valid age public key. Copy it again from the output of age-keygen -y.";
    throw createFieldError("encryption", userMessage);
  }
}

/** Puts a user's public key in the recovery kit's place. @returns null if it is there already. */
export async function withAgePublicKey(
  before: DestinationKeys | null,
  recovery: string,
): Promise<DestinationKeys | null> {
  assertAgeRecipient(recovery);
  if (before?.used[0]?.recovery === recovery) return null;
  const used = [{ identity: await generateX25519Identity(), recovery }, ...(before?.used ?? [])];
  return { used, begun: null, areLost: false };
}

/**
 * Replaces the key of this host for new copies, because an old database and its instance key reveal it. The recovery kit
 * stays valid.
 */
export async function withNewIdentity({ used, begun, areLost }: DestinationKeys): Promise<DestinationKeys> {
  const replaceIdentity = async ({ recovery }: z.infer<typeof keyPair>) => ({
    identity: await generateX25519Identity(),
    recovery,
  });
  const [current] = used;
  return {
    used: current === undefined ? [] : [await replaceIdentity(current), ...used],
    begun: begun === null ? null : await replaceIdentity(begun),
    areLost,
  };
}

/** null if copies aren't encrypted. @throws AppError if the keys are lost. */
export async function toDriverKeysOrThrowIfLost({
  used,
  areLost,
}: DestinationKeys): Promise<DriverKeys | null> {
  if (areLost) throw createConflictError(lostKeysText);
  const [current] = used;
  if (current === undefined) return null;
  return {
    recipients: [await identityToRecipient(current.identity), current.recovery],
    identities: used.map(({ identity }) => identity),
  };
}
