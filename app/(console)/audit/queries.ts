import { apiListQuery, apiQuery } from "#app/_client/requests/api-query.ts";
import { choosePollInterval } from "#app/_client/requests/change-stream.ts";
import type {
  AuditEntryDetail,
  AuditFacets,
  AuditListInput,
  AuditPage,
  LastChainReport,
} from "#core/platform/audit/contract.ts";

/** Only the newest page is refreshed, because older entries never change. */
export function auditListQuery(input: AuditListInput) {
  const newest = input.cursor === undefined;
  return apiListQuery<AuditPage>("audit", "/audit", { input, every: newest && 10_000 });
}

/** An entry with its neighbors. The newest entry gets a neighbor later, so it is refreshed. */
export const auditEntryQuery = (entry: number) =>
  apiListQuery<AuditEntryDetail>("audit", `/audit/entries/${entry}`, { every: false });

/** Names for the filter. */
export const auditFacetsQuery = apiQuery<AuditFacets>("audit", "/audit/facets", { every: false });

/** The result of the last check. Requesting it also checks new entries. */
export const chainQuery = apiQuery<LastChainReport>("audit", "/audit/chain", {
  every: (chain) => {
    if (chain?.isChecking === true) return 1_000;
    // The server pauses after a long check.
    return chain !== undefined && chain.unchecked > 0 ? 10_000 : choosePollInterval(30_000);
  },
});
