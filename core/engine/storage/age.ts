import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from "node:crypto";
import { Decrypter, Encrypter } from "age-encryption";
import { AppError } from "#core/kernel/errors.ts";

// The format age v1 (https://age-encryption.org/v1). A library handles keys and the header. Node's own cipher encrypts
// the payload, because it is several times faster.

const cipherName = "chacha20-poly1305";
const pieceBytes = 64 * 1024;
const tagBytes = 16;
const nonceBytes = 16;
/** A header has some hundred bytes per recipient. */
const headerBytesMax = 64 * 1024;

const derivePayloadKey = (fileKey: Uint8Array, nonce: Uint8Array): Buffer =>
  Buffer.from(hkdfSync("sha256", fileKey, nonce, "payload", 32));

/** A counter of 11 bytes, and a flag for the last piece. */
function buildNonce(piece: number, isLast: boolean): Buffer {
  const nonce = Buffer.alloc(12);
  nonce.writeUIntBE(piece, 5, 6);
  nonce[11] = isLast ? 1 : 0;
  return nonce;
}

/** The encrypted size of a text without the header. */
export const calculateEncryptedSize = (bytes: number): number =>
  nonceBytes + bytes + tagBytes * Math.max(1, Math.ceil(bytes / pieceBytes));

/** Splits a stream into pieces of the same size. The last piece has `true` and can be shorter or empty. */
async function* splitIntoPieces(
  source: AsyncIterable<Buffer>,
  bytes: number,
): AsyncGenerator<[Buffer, boolean]> {
  let parts: Buffer[] = [];
  let filled = 0;
  const joinParts = (): Buffer => (parts.length === 1 && parts[0]) || Buffer.concat(parts);
  for await (const chunk of source) {
    for (let at = 0; at < chunk.length;) {
      if (filled === bytes) {
        yield [joinParts(), false];
        parts = [];
        filled = 0;
      }
      const part = chunk.subarray(at, at + bytes - filled);
      parts.push(part);
      filled += part.length;
      at += part.length;
    }
  }
  yield [joinParts(), true];
}

export type DriverKeys = {
  /** Who can decrypt new copies (`age1…`). */
  recipients: readonly string[];
  /** The keys that decrypt copies, including those from before a change of keys. */
  identities: readonly string[];
};

/** Encrypts for all recipients. The library only reveals a file's key to one of them, so its identity is needed, too. */
export async function* encrypt(
  source: AsyncIterable<Buffer>,
  { recipients, identities }: DriverKeys,
): AsyncGenerator<Buffer> {
  const header = await makeHeader(recipients);
  const fileKey = await decryptFileKey(header, identities);
  const nonce = randomBytes(nonceBytes);
  const key = derivePayloadKey(fileKey, nonce);
  yield Buffer.concat([header, nonce]);
  let count = 0;
  for await (const [plain, isLast] of splitIntoPieces(source, pieceBytes)) {
    const cipher = createCipheriv(cipherName, key, buildNonce(count++, isLast), { authTagLength: tagBytes });
    yield cipher.update(plain);
    cipher.final();
    yield cipher.getAuthTag();
  }
}

async function makeHeader(recipients: readonly string[]): Promise<Buffer> {
  const encrypter = new Encrypter();
  for (const recipient of recipients) encrypter.addRecipient(recipient);
  const emptyFile = Buffer.from(await encrypter.encrypt(new Uint8Array()));
  return emptyFile.subarray(0, findHeaderEnd(emptyFile) ?? 0);
}

/**
 * The end of the header: after the line that starts with three dashes and has the header's MAC. null if it hasn't
 * arrived yet.
 */
function findHeaderEnd(bytes: Buffer): number | null {
  const last = bytes.indexOf("\n---");
  const end = last === -1 ? -1 : bytes.indexOf("\n", last + 1);
  return end === -1 ? null : end + 1;
}

const createDecryptionError = (why: string): AppError =>
  new AppError("archive_invalid", `Can't decrypt the copy: ${why}.`);

/** Decrypts with whichever identity (`AGE-SECRET-KEY-1…`) matches. Only returns authenticated data. */
export async function* decrypt(
  source: AsyncIterable<Buffer>,
  identities: readonly string[],
): AsyncGenerator<Buffer> {
  let key: Buffer | null = null;
  async function* readPayload(): AsyncGenerator<Buffer> {
    let start: Buffer = Buffer.alloc(0);
    for await (const chunk of source) {
      if (key !== null) {
        yield chunk;
        continue;
      }
      start = Buffer.concat([start, chunk]);
      const end = findHeaderEnd(start.subarray(0, headerBytesMax));
      if (end === null && start.length > headerBytesMax)
        throw createDecryptionError("it isn't in age v1 format");
      if (end === null || start.length < end + nonceBytes) continue;
      const fileKey = await decryptFileKey(start.subarray(0, end), identities);
      key = derivePayloadKey(fileKey, start.subarray(end, end + nonceBytes));
      yield start.subarray(end + nonceBytes);
    }
  }
  let count = 0;
  for await (const [encrypted, isLast] of splitIntoPieces(readPayload(), pieceBytes + tagBytes)) {
    if (key === null || encrypted.length < tagBytes) throw createDecryptionError("it is incomplete");
    const decipher = createDecipheriv(cipherName, key, buildNonce(count++, isLast), {
      authTagLength: tagBytes,
    });
    decipher.setAuthTag(encrypted.subarray(-tagBytes));
    const plain = decipher.update(encrypted.subarray(0, -tagBytes));
    try {
      decipher.final();
    } catch {
      throw createDecryptionError("it was changed or truncated");
    }
    yield plain;
  }
}

async function decryptFileKey(header: Buffer, identities: readonly string[]): Promise<Uint8Array> {
  const decrypter = new Decrypter();
  try {
    for (const identity of identities) decrypter.addIdentity(identity);
  } catch {
    // The library's error quotes the key.
    throw new AppError("invalid_input", "The recovery key is mistyped or incomplete.");
  }
  return decrypter.decryptHeader(header).catch((cause: unknown) => {
    throw new AppError("conflict", "Can't decrypt the copy: no matching key.", {
      reason: "no_matching_key",
      cause,
    });
  });
}
