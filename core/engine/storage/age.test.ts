import { randomBytes } from "node:crypto";
import { Decrypter, Encrypter, generateX25519Identity, identityToRecipient } from "age-encryption";
import * as fc from "fast-check";
import { beforeAll, describe, expect, it } from "vitest";
import { calculateEncryptedSize, decrypt, encrypt } from "./age.ts";

let identities: string[];
let recipients: string[];
beforeAll(async () => {
  identities = [await generateX25519Identity(), await generateX25519Identity()];
  recipients = await Promise.all(identities.map(identityToRecipient));
});

/** The same bytes in pieces of any size. */
async function* inPieces(bytes: Buffer, pieceBytes: number): AsyncGenerator<Buffer> {
  for (let at = 0; at < bytes.length; at += pieceBytes) yield bytes.subarray(at, at + pieceBytes);
}
async function all(source: AsyncIterable<Buffer>): Promise<Buffer> {
  const pieces: Buffer[] = [];
  for await (const piece of source) pieces.push(piece);
  return Buffer.concat(pieces);
}
const words = (work: Promise<unknown>): Promise<string> =>
  work.then(
    () => "opened",
    (error: unknown) => (error instanceof Error ? error.message : String(error)),
  );

const piece = 64 * 1024;
const sizes = [0, 1, piece - 1, piece, piece + 1, 3 * piece, 300_000];

describe("an encrypted copy", () => {
  it.each(sizes)("of %i bytes is opened by the library with either key", async (size) => {
    const plain = randomBytes(size);
    const encrypted = await all(encrypt(inPieces(plain, 50_000), { recipients, identities }));
    for (const identity of identities) {
      const decrypter = new Decrypter();
      decrypter.addIdentity(identity);
      expect(Buffer.from(await decrypter.decrypt(encrypted)).equals(plain)).toBe(true);
    }
    expect(encrypted.length - calculateEncryptedSize(size)).toBeLessThan(500);
  });

  it.each(sizes)("of %i bytes that the library made is opened here", async (size) => {
    const plain = randomBytes(size);
    const encrypter = new Encrypter();
    encrypter.addRecipient(recipients[0] ?? "");
    const encrypted = Buffer.from(await encrypter.encrypt(plain));
    expect((await all(decrypt(inPieces(encrypted, 7_001), identities))).equals(plain)).toBe(true);
  });

  it("fails to decrypt, wherever it was changed or cut", async () => {
    const plain = randomBytes(3 * piece + 10);
    const encrypted = await all(encrypt(inPieces(plain, 50_000), { recipients, identities }));
    const position = fc.integer({ min: 0, max: encrypted.length - 1 });
    await fc.assert(
      fc.property(position, fc.boolean(), async (at, isCut) => {
        const changed = Buffer.from(isCut ? encrypted.subarray(0, at) : encrypted);
        if (!isCut) changed[at] = (changed[at] ?? 0) ^ 1;
        expect(await words(all(decrypt(inPieces(changed, 100_000), identities)))).not.toBe("opened");
      }),
      { numRuns: 60 },
    );
  });

  it("can't be decrypted with another key", async () => {
    const encrypted = await all(
      encrypt(inPieces(Buffer.from("x"), 1), { recipients: recipients.slice(0, 1), identities }),
    );
    expect(await words(all(decrypt(inPieces(encrypted, 100), [identities[1] ?? ""])))).toContain(
      "no matching key",
    );
  });
});
