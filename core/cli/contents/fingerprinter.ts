import { randomBytes } from "node:crypto";
import type { Fingerprinter } from "#core/engine/archive/redaction/index.ts";
import { createFingerprinter } from "#core/engine/archive/thread/index.ts";

export const runFingerprintKey = randomBytes(32).toString("hex");

/**
 * Creates fingerprints for this run. Equal secrets have equal fingerprints in both archives of a comparison. The key is
 * random and not stored, so guesses can't be tested.
 */
export function createRunFingerprinter(): Fingerprinter {
  return createFingerprinter(runFingerprintKey);
}
