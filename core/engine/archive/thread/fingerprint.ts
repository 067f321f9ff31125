import { createHmac } from "node:crypto";
import type { Fingerprinter } from "../redaction/index.ts";

const fingerprintChars = 12;

/** Creates the fingerprints that replace secrets. With the same key, equal secrets have equal fingerprints. */
export function createFingerprinter(key: string): Fingerprinter {
  return (bytes) => createHmac("sha256", key).update(bytes).digest("hex").slice(0, fingerprintChars);
}
