import type { KeyEntry, KeyValue } from "#core/inspect/contents/contract.ts";

/** A value from a snapshot or a plan. */
export type DisplayedKeyValue = { entry: Pick<KeyEntry, "valueBytes" | "flags">; value: KeyValue["value"] };

/** A side is null if the key doesn't exist there. */
export type ValuePair = { before: DisplayedKeyValue | null; after: DisplayedKeyValue | null };

/** The name pattern that redacts one side, and with it both. null if neither is redacted. */
export function findRedactionRule({ before, after }: ValuePair): string | null {
  for (const side of [after, before]) if (side?.value.state === "closed") return side.value.rule;
  return null;
}

/** Whether both are known to be equal. Two values that were cut can differ further on. */
export function isSameValue({ before, after }: ValuePair): boolean {
  if (before === null || after === null || before.entry.valueBytes !== after.entry.valueBytes) return false;
  const a = before.value;
  const b = after.value;
  if (a.state === "open" && b.state === "open") return !a.isCut && a.base64 === b.base64;
  return a.state !== "open" && b.state !== "open" && a.fingerprint === b.fingerprint;
}

/** How many secrets are masked, on the side that has more. */
export function countSecrets({ before, after }: ValuePair): number {
  return Math.max(
    ...[before, after].map((side) => (side?.value.state === "masked" ? side.value.secrets : 0)),
  );
}
