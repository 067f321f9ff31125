import { toRecordName } from "#core/engine/archive/index.ts";
import type { RestorableKind } from "../contract.ts";
import type { PlanConnection } from "../keys/read-keys.ts";
import { fetchRecordList } from "./consul-requests.ts";
import { findDifferingFields } from "./differences.ts";
import { getPlainText, type PlainFields, pickSetFields } from "./kind.ts";

export function hasSameName(kind: RestorableKind, a: PlainFields, b: PlainFields): boolean {
  if (toRecordName(kind, a) !== toRecordName(kind, b)) return false;
  // Several teams can have a query without a name for one service, and none must overwrite another.
  const pickQuerySettings = (query: PlainFields) =>
    pickSetFields(query, ["Token", "Template", "Service", "DNS"]);
  const isUnnamed = kind === "prepared-query" && getPlainText(a, "Name") === "";
  return !isUnnamed || findDifferingFields(pickQuerySettings(a), pickQuerySettings(b)).length === 0;
}

/** Finds a record in one of Consul's lists: by its ID, and then by its name. */
export async function fetchMatchingRecord(
  reading: PlanConnection,
  path: string,
  { kind, body, ref }: { kind: RestorableKind; body: PlainFields; ref: string },
): Promise<PlainFields | undefined> {
  const matches = await fetchRecordList(
    reading,
    path,
    (record) => record.ID === ref || hasSameName(kind, record, body),
  );
  return matches.find(({ ID }) => ID === ref) ?? matches[0];
}
