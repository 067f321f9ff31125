import { hash } from "node:crypto";
import type { AclPermission } from "#core/engine/consul/index.ts";
import type { RestorableKind } from "../contract.ts";
import type { PlanConnection } from "../keys/read-keys.ts";

export type PlainJsonValue =
  null | boolean | number | string | PlainJsonValue[] | { [name: string]: PlainJsonValue };
export type PlainFields = { [name: string]: PlainJsonValue };

/** A current or previous record of a datacenter. */
export type LiveRecord = {
  /** As its endpoint accepts it, without indexes and ID. */
  body: PlainFields;
  index: number;
  /** A negative number from its contents, for records whose ModifyIndex also changes for other reasons. */
  mark?: number;
  /** Its ID, or the kind and name of a config entry. */
  ref: string;
  /** Its fields that Snapkeep doesn't know. A write replaces the whole record, so they are sent back. */
  unknown?: PlainFields;
  /** What only its creation has set. */
  atCreation?: PlainFields;
  /** For a config entry whose intentions are from the old API: their IDs by source. */
  intentionIds?: ReadonlyMap<string, string>;
};
/** `dropped`: whole sentences. */
export type WritableRecord = { body: PlainFields; dropped: string[] };
export type ConsulResponse = { status: number; text: string };
export const acceptedResponse: ConsulResponse = { status: 200, text: "" };
export const casFailed: ConsulResponse = { status: 200, text: "false" };
export const isCasFailure = ({ status, text }: ConsulResponse): boolean =>
  status === 200 && text.trim() === "false";
export const casAttemptsMax = 5;

/** How to find and write one kind of record. These endpoints don't support transactions. */
export type KindEndpoint = {
  kind: RestorableKind;
  /**
   * Converts a snapshot's record for its endpoint.
   * @param names of the policies and roles, by ID.
   */
  toBody: (fields: PlainFields, names: ReadonlyMap<string, string>) => PlainFields;
  /** The fields that are only sent to create it. They can't change, and aren't compared. */
  getCreationFields?: (fields: PlainFields) => PlainFields;
  formatLabel: (body: PlainFields) => string;
  /** The permissions for writing it. */
  listWriteRights: (body: PlainFields) => AclPermission[];
  /**
   * Finds the current record with the same identity, or null.
   * @param ref its probable ID.
   */
  find: (reading: PlanConnection, body: PlainFields, ref: string) => Promise<LiveRecord | null>;
  /** Why no such record can be written in this datacenter, to follow "because". null: it can. */
  findWriteObstacle?: (reading: PlanConnection) => Promise<string | null>;
  /** Removes the fields that this write can't restore, and describes them for a warning. */
  toWritable?: (
    reading: PlanConnection,
    body: PlainFields,
    live: LiveRecord | null,
  ) => Promise<WritableRecord>;
  /**
   * Tests whether Consul would accept the record, with a change that can't happen: for an unused ID or an impossible
   * index.
   */
  testWrite: (reading: PlanConnection, body: PlainFields) => Promise<ConsulResponse>;
  /** Creates the record or changes the existing one. */
  put: (reading: PlanConnection, body: PlainFields, live: LiveRecord | null) => Promise<ConsulResponse>;
  remove: (reading: PlanConnection, live: LiveRecord) => Promise<ConsulResponse>;
  /** What to tell users if Consul assigned a new ID. Empty if IDs don't matter. */
  newIdText: string;
};

export const hashRecordAsVersion = (body: PlainFields): number =>
  -1 - hash("sha256", JSON.stringify(body), "buffer").readUIntBE(0, 6);

/** The record's ModifyIndex, or its `mark`. A later read has another version if the record has changed. */
export const getLiveRecordVersion = ({ index, mark }: LiveRecord): number => mark ?? index;

/** 0: the record didn't exist. */
export function hasVersion(live: LiveRecord | null, version: number): boolean {
  if (live === null) return version === 0;
  return version === (version < 0 ? live.mark : live.index);
}

export function getPlainText(fields: PlainFields, name: string): string {
  const value = fields[name];
  return typeof value === "string" ? value : "";
}

export function getPlainList(fields: PlainFields, name: string): PlainFields[] {
  const value = fields[name];
  return Array.isArray(value) ? value.filter(isPlainFields) : [];
}

export function isPlainFields(value: PlainJsonValue | undefined): value is PlainFields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Copies the named fields of a record if they are set. */
export function pickSetFields(fields: PlainFields, names: readonly string[]): PlainFields {
  return Object.fromEntries(
    names
      .map((name) => [name, withoutNulls(fields[name] ?? null)] as const)
      .filter(([, value]) => !isZero(value)),
  );
}

export const omitFields = (fields: PlainFields, names: ReadonlySet<string>): PlainFields =>
  Object.fromEntries(Object.entries(fields).filter(([name]) => !names.has(name)));

/** In Go, null means that a field is unset, and some endpoints reject it. */
export function withoutNulls(
  value: PlainJsonValue,
  leftOut: ReadonlySet<string> = new Set(),
): PlainJsonValue {
  if (Array.isArray(value)) return value.map((element) => withoutNulls(element, leftOut));
  if (!isPlainFields(value)) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([name, inner]) => inner !== null && !leftOut.has(name))
      .map(([name, inner]) => [name, withoutNulls(inner, leftOut)]),
  );
}

export function isZero(value: PlainJsonValue): boolean {
  if (value === null || value === false || value === 0 || value === "") return true;
  if (Array.isArray(value)) return value.length === 0;
  return isPlainFields(value) && Object.values(value).every(isZero);
}
