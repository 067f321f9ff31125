import { isDerivedRecord } from "../compare/derived-fields.ts";
import type { IndexedRecord } from "../contents-index/contract.ts";
import type { ContentsIndex } from "../contents-index/open.ts";
import { decodeRecordLine, parseLineIdentity } from "../contents-index/record-lines.ts";
import { getMapField } from "../records/identity.ts";
import { findRecordOwner } from "../records/owners.ts";
import { type DecodedFieldValue, type RecordFields, type RecordKind, zeroTime } from "../records/visitor.ts";

/** The records of a type, block by block. @param isWanted saves decoding the others */
export async function* readIndexRecords(
  index: ContentsIndex,
  kind: RecordKind,
  isWanted?: (identity: string) => boolean,
): AsyncGenerator<IndexedRecord> {
  for await (const lines of index.readRecordLines(kind))
    for (const line of lines)
      if (isWanted?.(parseLineIdentity(line)) ?? true) yield decodeRecordLine(kind, line);
}

/** The CreateIndex and the ModifyIndex of a record. 0: it has none. */
export type RecordVersion = { created: number; modified: number };

export function toRecordVersion(fields: RecordFields): RecordVersion {
  const { CreateIndex, ModifyIndex } = getMapField(fields, "Entry") ?? fields;
  return { created: Number(CreateIndex) || 0, modified: Number(ModifyIndex) || 0 };
}

const isSet = (value: DecodedFieldValue | undefined): boolean =>
  typeof value === "string" && value !== "" && value !== zeroTime;

/** Tokens that a login creates or that expire come and go in normal operation. */
export const isLastingToken = ({ AuthMethod, ExpirationTime }: RecordFields): boolean =>
  !isSet(AuthMethod) && !isSet(ExpirationTime);

/** Whether a record stays until a user removes it. A prepared query with a session ends with that session. */
export function isLastingRecord({ kind, identity, fields }: IndexedRecord): boolean {
  if (kind === "acl-token") return isLastingToken(fields);
  return findRecordOwner({ kind, identity, fields }) !== "session" && !isDerivedRecord(kind, identity);
}
