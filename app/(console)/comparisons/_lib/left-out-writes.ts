import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { DifferenceList, LeftOutReason } from "#core/restore/differences/contract.ts";

const leftOutNouns: Record<LeftOutReason, readonly [one: string, many: string]> = {
  locks: ["lock or session", "locks and sessions"],
  vault: ["Vault key", "Vault keys"],
  catalog: ["catalog record", "catalog records"],
  issuedTokens: ["issued token", "issued tokens"],
  replicated: ["record from the primary datacenter", "records from the primary datacenter"],
  added: ["added ACL record, query or intention", "added ACL records, queries or intentions"],
  unsupported: ["record that needs a full restore", "records that need a full restore"],
  newer: ["change that is newer than the snapshot", "changes that are newer than the snapshot"],
  returned: ["record that isn't in the snapshot", "records that aren't in the snapshot"],
};

/** `2 Vault keys: vault/a, vault/b` */
export const describeLeftOutWrites = ({ leftOut }: DifferenceList): string[] =>
  leftOut
    .map(({ reason, lost }) =>
      lost === undefined
        ? null
        : `${formatCountWithNoun(lost.count, ...leftOutNouns[reason])}: ${[...new Set(lost.names)].join(", ")}${lost.count > lost.names.length ? ", …" : ""}`,
    )
    .filter((text) => text !== null);
