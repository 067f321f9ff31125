import { compareNames } from "#core/kernel/text/compare-names.ts";
import type { AuditCluster, AuditEntry } from "../contract.ts";
import type { AuditStore } from "../store.ts";
import { auditSql } from "./filter-sql.ts";
import { buildOwnOrIntentSql } from "./row-sql.ts";

type Store = Pick<AuditStore, "queryJson" | "dialect">;

/** The clusters that entries can be about, by name. A removed one has its last name. */
export async function listAuditClusters({ queryJson, dialect }: Store): Promise<AuditCluster[]> {
  const { jsonText, jsonList, jsonArray, unindexed } = dialect;
  const idNamePairs = await queryJson<[string, string][]>(
    auditSql(`SELECT ${jsonText(jsonList(jsonArray(`"id"`, `"name"`)))} AS "json" FROM (
      SELECT "id", "name" FROM "Cluster" UNION ALL SELECT "targetId", "target" FROM "AuditEntry"
        WHERE "action" = 'cluster.remove' AND ${unindexed(`"outcome"`)} = 'ok' AND ${unindexed(`"targetId"`)} IS NOT NULL
        AND "targetId" NOT IN (SELECT "id" FROM "Cluster")) AS "clusters"`),
  );
  return [...new Map(idNamePairs)]
    .map(([id, name]) => ({ id, name }))
    .sort((cluster, other) => compareNames(cluster.name, other.name));
}

/** @returns a function that gives the cluster of each of these entries. */
export async function loadEntryClusterLookup(
  store: Store,
  entries: readonly AuditEntry[],
  clusters: readonly AuditCluster[],
) {
  const { jsonText, jsonList, jsonArray, integers } = store.dialect;
  const entriesWithoutCluster = entries
    .filter(({ clusterId }) => clusterId === null)
    .map(({ entry }) => entry);
  const entryClusterPairs =
    entriesWithoutCluster.length === 0
      ? []
      : await store.queryJson<[number, string | null][]>(
          auditSql(
            `SELECT ${jsonText(jsonList(jsonArray(`"entry"`, buildOwnOrIntentSql("clusterId"))))} AS "json"
        FROM "AuditEntry" AS "row" WHERE "entry" IN (${integers("?")})`,
            [JSON.stringify(entriesWithoutCluster)],
          ),
        );
  const ids = new Map(entryClusterPairs);
  return ({ entry, clusterId }: AuditEntry): AuditCluster | null => {
    const id = clusterId ?? ids.get(entry) ?? null;
    return id === null ? null : (clusters.find((cluster) => cluster.id === id) ?? { id, name: id });
  };
}
