// Small archives for tests of the verdict.
import { Readable } from "node:stream";
import { toKindAndIdentityKey } from "#core/engine/archive/identity/index.ts";
import type { RestoreComparisonSide } from "#core/restore/verdict/index.ts";
import { kvsEntry, type TestRecord, writeArchive } from "./archive-writer.ts";

export const key = (name: string, value: string, index: number): TestRecord => ({
  type: 2,
  value: kvsEntry(name, Buffer.from(value), index),
});
export const session = (id: string): TestRecord => ({
  type: 3,
  value: { ID: id, Node: "node", CreateIndex: 1, ModifyIndex: 1 },
});
export const aclToken: TestRecord = {
  type: 17,
  value: { AccessorID: "accessor", SecretID: "secret", CreateIndex: 1, ModifyIndex: 1 },
};

/** @param tokenExpiresMs when `aclToken` expires. */
export function sideOf(
  records: readonly TestRecord[],
  tokenExpiresMs = Number.POSITIVE_INFINITY,
): RestoreComparisonSide {
  return {
    open: async () => Readable.from([writeArchive({ records })]),
    listExpiringRecords: async (beforeMs) =>
      tokenExpiresMs < beforeMs ? [toKindAndIdentityKey("acl-token", "accessor")] : [],
  };
}
