import { symmetricDecrypt, symmetricEncrypt } from "better-auth/crypto";
import type { Tx } from "#core/engine/db/index.ts";
import type { SecretBox } from "#core/kernel/encryption/secret-box.ts";

/** The sign-in library signs cookies with it, and encrypts authenticator secrets and recovery codes. */
export const deriveAuthLibrarySecret = (box: SecretBox): string => box.sign("auth", "session cookies");

/**
 * Encrypts authenticator secrets and recovery codes for another instance key. Ends all sessions, tickets and unfinished
 * sign-ins.
 * @returns the number of ended sessions.
 */
export async function reencryptTwoFactorAndEndSessions(
  from: SecretBox,
  to: SecretBox,
  tx: Tx,
): Promise<number> {
  async function reencrypt(encrypted: string): Promise<string> {
    const data = await symmetricDecrypt({ key: deriveAuthLibrarySecret(from), data: encrypted }).catch(
      () => null,
    );
    // A value of a lost key stays as it is.
    return data === null ? encrypted : symmetricEncrypt({ key: deriveAuthLibrarySecret(to), data });
  }
  for (const { id, secret, backupCodes } of await tx.twoFactor.findMany()) {
    const data = { secret: await reencrypt(secret), backupCodes: await reencrypt(backupCodes) };
    await tx.twoFactor.update({ where: { id }, data });
  }
  await tx.verification.deleteMany();
  await tx.ticket.deleteMany();
  return (await tx.session.deleteMany()).count;
}
