// Records that a datacenter gets from its primary one. Consul's leader compares them with the primary's, and writes,
// changes and deletes them until they match.
import { getTextField } from "../records/identity.ts";
import type { OtherRecord, RecordKind } from "../records/visitor.ts";
import type { AutomaticChange, ReplicatingDatacenter } from "./contract.ts";

/** The primary never replicates entries of this kind. */
const neverSent = /(?:^|\] )exported-services\//;

/**
 * Explains a difference that says nothing about a restore, because the record belongs to the primary datacenter, which
 * sends it again.
 * @param record either side of it, or null if it wasn't kept. Tokens can't be judged without it.
 */
export function explainReplicated(
  { kind, identity }: { readonly kind: RecordKind; readonly identity: string },
  record: Pick<OtherRecord, "fields"> | null,
  { datacenter, acls }: ReplicatingDatacenter,
): AutomaticChange | null {
  const isReplicatedFromPrimary = () => {
    switch (kind) {
      case "config-entry":
        return !neverSent.test(identity);
      case "intention":
        return true;
      case "acl-policy":
      case "acl-role":
        return acls !== "none";
      case "acl-token":
        return acls === "tokens" && record !== null && record.fields.Local !== true && hasAccessor(record);
      default:
        return false;
    }
  };
  return isReplicatedFromPrimary() ? { act: "replicated", text: `Replicated from ${datacenter}.` } : null;
}

/** Tokens from before 1.4 that were never migrated have no AccessorID, and replication skips them. */
const hasAccessor = ({ fields }: Pick<OtherRecord, "fields">): boolean =>
  getTextField(fields, "AccessorID") !== "";
