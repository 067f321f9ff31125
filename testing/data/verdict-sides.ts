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

const register = (node: string, fields: object): TestRecord => ({
  type: 0,
  value: { Node: node, Address: "10.0.0.9", ...fields },
});
const writtenAt = (index: number) => ({ CreateIndex: 1, ModifyIndex: index });

export const service = (node: string, index: number): TestRecord =>
  register(node, { Service: { ID: "web", Service: "web", ...writtenAt(index) } });
/** A node that stays until a user removes it. */
export const externalNode = (node: string, index: number): TestRecord => register(node, writtenAt(index));
/** A node that the leader reaps if its agent is absent. */
export const agentNode = (node: string, index: number): TestRecord[] => [
  externalNode(node, index),
  register(node, { Check: { Node: node, CheckID: "serfHealth", Status: "passing", ...writtenAt(index) } }),
];
