export { globalManagementId, hasAclWriteRule } from "./acl-rules.ts";
export { readStateRanges } from "./container/state-range.ts";
export * from "./contract.ts";
export { ArchiveFormatError } from "./format-error.ts";
export { toConsulInspectJson, toConsulInspectTable } from "./inspect/consul-output.ts";
export { inspectArchive } from "./inspect/inspect-archive.ts";
export { inspectState } from "./inspect/inspect-state.ts";
export { describeMixedPartitions, exportKeys, findKvImportFault } from "./kv-export.ts";
export { getListField, getMapField, getTextField } from "./records/identity.ts";
export { isRecordFields } from "./records/msgpack-reader.ts";
export { findRecordOwner, type RecordOwner } from "./records/owners.ts";
export { toPlainFields, toPlainJson } from "./records/plain-json.ts";
export { decodeStateRecord, isKvRecord } from "./records/record-decoder.ts";
export { registerType } from "./records/record-forms.ts";
export {
  listEntryItemNames,
  toEntryItemKind,
  toEntryItemName,
  toRecordIdAndName,
  toRecordName,
} from "./records/record-names.ts";
export { createVaultFinder, parseVaultStoragePath, vaultMarks } from "./vault-storage.ts";
export { describeFindingAdvice } from "./verify/advice.ts";
export { detectFileKind, type FileKind, startBytes } from "./verify/file-kind.ts";
export { mayContainArchive, unwrapArchives } from "./verify/unwrap.ts";
export { createArchiveVerifier } from "./verify/verifier.ts";
export { verifySnapshotArchive } from "./verify/verify-archive.ts";
