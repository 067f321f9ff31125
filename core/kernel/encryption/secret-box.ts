import { createCipheriv, createDecipheriv, createHmac, hkdfSync, randomBytes } from "node:crypto";
import { AppError } from "../errors.ts";

/**
 * Encrypts stored secrets with AES-256-GCM. The context (for example `cluster:c-123:token`) is authenticated,
 * too, so that a value copied into another row can't be decrypted there.
 */
export type SecretBox = {
  encrypt(plain: string, context: string): string;
  /** Throws if the key, the context or any bit is different. */
  decrypt(encrypted: string, context: string): string;
  /** HMAC-SHA-256 in hex, with a key derived for this purpose. For tickets and fingerprints. */
  sign(purpose: string, text: string): string;
};

const version = "v1";
const nonceBytes = 12;
const tagBytes = 16;

/** @param masterKey a secret of at least 32 characters, or 32 random bytes as text. */
export function createSecretBox(masterKey: string): SecretBox {
  const derive = (purpose: string) => Buffer.from(hkdfSync("sha256", masterKey, "snapkeep", purpose, 32));
  const encryptionKey = derive("seal");

  return {
    encrypt(plain, context) {
      const nonce = randomBytes(nonceBytes);
      const cipher = createCipheriv("aes-256-gcm", encryptionKey, nonce);
      cipher.setAAD(Buffer.from(context));
      const body = Buffer.concat([cipher.update(plain, "utf8"), cipher.final()]);
      return `${version}.${Buffer.concat([nonce, cipher.getAuthTag(), body]).toString("base64url")}`;
    },
    decrypt(encrypted, context) {
      try {
        if (!encrypted.startsWith(`${version}.`)) throw new Error("unknown version of an encrypted value");
        const bytes = Buffer.from(encrypted.slice(version.length + 1), "base64url");
        const decipher = createDecipheriv("aes-256-gcm", encryptionKey, bytes.subarray(0, nonceBytes));
        decipher.setAAD(Buffer.from(context));
        decipher.setAuthTag(bytes.subarray(nonceBytes, nonceBytes + tagBytes));
        const body = bytes.subarray(nonceBytes + tagBytes);
        return Buffer.concat([decipher.update(body), decipher.final()]).toString("utf8");
      } catch (cause) {
        throw new AppError(
          "internal",
          "Can't decrypt a stored secret. SNAPKEEP_SECRET or the key file may have changed. Enter the secret again.",
          { isPublic: true, cause },
        );
      }
    },
    sign(purpose, text) {
      return createHmac("sha256", derive(`sign:${purpose}`))
        .update(text)
        .digest("hex");
    },
  };
}

/**
 * Returns null if the value was encrypted with a lost key. A page must show that, so that a user enters the
 * value again.
 */
export function tryDecryptSecret(box: SecretBox, encrypted: string, context: string): string | null {
  try {
    return box.decrypt(encrypted, context);
  } catch {
    return null;
  }
}
