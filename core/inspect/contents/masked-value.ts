import { classifyValueBytes } from "#core/engine/archive/compare/index.ts";
import { type Fingerprinter, splitValueAtSecrets } from "#core/engine/archive/redaction/index.ts";
import { type MaskedValue, maskText, shownValueBytesMax } from "./contract.ts";

const maskBytes = Buffer.from(maskText);

export const containsSecret = (value: Uint8Array): boolean => splitValueAtSecrets(value) !== null;

/**
 * Replaces the secrets inside a value, or returns null if it has none. The value is only cut afterwards, because half
 * of a secret may not look like one.
 */
export function maskValue(value: Uint8Array, computeFingerprint: Fingerprinter): MaskedValue | null {
  const secrets = splitValueAtSecrets(value);
  if (secrets === null) return null;
  const pieces: Buffer[] = [];
  const masks: MaskedValue["masks"] = [];
  let length = 0;
  let isCut = false;
  for (const { readable, secret } of secrets.parts) {
    pieces.push(readable);
    length += readable.length;
    isCut = length + maskBytes.length > shownValueBytesMax;
    if (isCut) break;
    masks.push({ offset: length, fingerprint: computeFingerprint(secret) });
    pieces.push(maskBytes);
    length += maskBytes.length;
  }
  if (!isCut) pieces.push(secrets.readRest());
  const masked = Buffer.concat(pieces);
  const shownBytes = masked.subarray(0, shownValueBytesMax);
  return {
    state: "masked",
    maskedBase64: shownBytes.toString("base64"),
    masks,
    secrets: secrets.count,
    fingerprint: computeFingerprint(value),
    isCut: isCut || shownBytes.length < masked.length,
    form: classifyValueBytes(shownBytes),
  };
}
