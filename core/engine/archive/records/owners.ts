// Finds the owner of a record that doesn't belong to a user. Losses, the list of differences and plans all decide that here.
import { isBuiltInRecord } from "../names.ts";
import { getTextField } from "./identity.ts";
import type { OtherRecord } from "./visitor.ts";

/**
 * - `issuer`: a login, Nomad or Vault has issued the token for one run of a workload, and deletes it afterwards.
 * - `session`: Consul deletes the prepared query together with its session.
 * - `consul`: Consul creates it, and protects it from changes.
 * - `elsewhere`: it belongs to a peer, or to another namespace or partition of Consul Enterprise.
 */
export type RecordOwner = "issuer" | "session" | "consul" | "elsewhere";

/** How Nomad without workload identities, and Vault's secrets engine for Consul, describe the tokens that they create. */
const issuedDescription = /^_nomad_si |^Vault .* \d{19}$/;

export function isIssuedToken({ kind, fields }: Pick<OtherRecord, "kind" | "fields">): boolean {
  if (kind !== "acl-token") return false;
  return (
    getTextField(fields, "AuthMethod") !== "" || issuedDescription.test(getTextField(fields, "Description"))
  );
}

/** Returns null for the records of users. */
export function findRecordOwner(
  record: Pick<OtherRecord, "kind" | "identity" | "fields">,
): RecordOwner | null {
  const { kind, identity, fields } = record;
  if (identity.startsWith("[")) return "elsewhere";
  if (isBuiltInRecord(kind, identity)) return "consul";
  if (isIssuedToken(record)) return "issuer";
  return kind === "prepared-query" && getTextField(fields, "Session") !== "" ? "session" : null;
}
