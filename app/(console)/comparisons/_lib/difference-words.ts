import { formatNumber } from "#app/_ui/text/format.ts";
import { allOf, countOf } from "#core/kernel/words.ts";
import type { DifferenceGroup, DifferenceList, LeftOutReason } from "#core/restore/differences/contract.ts";

const leftOutNouns: Record<LeftOutReason, readonly [one: string, many: string]> = {
  locks: ["lock or session", "locks and sessions"],
  vault: ["key of Vault", "keys of Vault"],
  catalog: ["catalog record", "catalog records"],
  issuedTokens: ["issued token", "issued tokens"],
  replicated: ["record of the primary datacenter", "records of the primary datacenter"],
  added: ["added ACL record, query or intention", "added ACL records, queries or intentions"],
  unsupported: ["record that only a full restore writes", "records that only a full restore writes"],
};

export function leftOutWords({ leftOut }: DifferenceList): string {
  const rule = "The list leaves out locks, Vault's storage, the catalog and issued tokens.";
  const counts = leftOut.map(({ reason, count }) => countOf(count, ...leftOutNouns[reason]));
  return counts.length === 0 ? rule : `${rule} These differences stay: ${allOf(counts)}.`;
}

/** `3 removed, 260 changed` */
export const changeWords = (group: DifferenceGroup): string =>
  (["removed", "changed", "added"] as const)
    .filter((change) => group[change] > 0)
    .map((change) => `${formatNumber(group[change])} ${change}`)
    .join(", ");
