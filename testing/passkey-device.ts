import { createHash, generateKeyPairSync, randomBytes, sign } from "node:crypto";
import { isoCBOR } from "@simplewebauthn/server/helpers";

/** What a device signs. `isVerified`: it has asked for a PIN or a fingerprint. */
export type PasskeyUse = { challenge: string; origin?: string; isVerified?: boolean; counter?: number };

const sha256 = (data: string | Buffer) => createHash("sha256").update(data).digest();
const flags = { present: 0x01, verified: 0x04, hasKey: 0x40 };

/** A security key in software, with one ES256 passkey. Its responses are those of a browser, by WebAuthn. */
export function createPasskeyDevice(baseUrl: string) {
  const { publicKey, privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const rawId = randomBytes(16);
  const id = rawId.toString("base64url");

  function dataOf(
    type: "create" | "get",
    { challenge, origin = baseUrl, isVerified = true, counter = 0 }: PasskeyUse,
  ) {
    const bits = flags.present | (isVerified ? flags.verified : 0) | (type === "create" ? flags.hasKey : 0);
    return {
      client: Buffer.from(JSON.stringify({ type: `webauthn.${type}`, challenge, origin })),
      device: Buffer.concat([sha256(new URL(baseUrl).hostname), Buffer.of(bits, 0, 0, 0, counter)]),
    };
  }

  function toResponse(parts: Record<string, Uint8Array>) {
    const texts = Object.entries(parts).map(([name, bytes]) => [
      name,
      Buffer.from(bytes).toString("base64url"),
    ]);
    return { id, rawId: id, type: "public-key" as const, response: Object.fromEntries(texts) };
  }

  /** The numbers are COSE's for the type of the key, its algorithm, its curve and its coordinates. */
  function coseKey(): Uint8Array {
    const { x = "", y = "" } = publicKey.export({ format: "jwk" });
    return isoCBOR.encode(
      new Map<number, number | Uint8Array>([
        [1, 2],
        [3, -7],
        [-1, 1],
        [-2, Buffer.from(x, "base64url")],
        [-3, Buffer.from(y, "base64url")],
      ]),
    );
  }

  return {
    register(use: PasskeyUse) {
      const { client, device } = dataOf("create", use);
      const authData = Buffer.concat([
        device,
        Buffer.alloc(16),
        Buffer.of(0, rawId.length),
        rawId,
        coseKey(),
      ]);
      const attestation = new Map<string, string | Uint8Array | Map<string, string>>([
        ["fmt", "none"],
        ["attStmt", new Map()],
        ["authData", authData],
      ]);
      return toResponse({ clientDataJSON: client, attestationObject: isoCBOR.encode(attestation) });
    },
    signIn(use: PasskeyUse) {
      const { client, device } = dataOf("get", use);
      const signature = sign("sha256", Buffer.concat([device, sha256(client)]), privateKey);
      return toResponse({ clientDataJSON: client, authenticatorData: device, signature });
    },
  };
}
