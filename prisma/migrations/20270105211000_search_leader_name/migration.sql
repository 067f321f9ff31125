-- Adds the leader's name. The expression must stay the same as in core/backup/snapshots/queries/page-sql.ts.
DROP INDEX "Snapshot_search_idx";
CREATE INDEX "Snapshot_search_idx" ON "Snapshot"("takenAt", "id", "clusterId", "datacenter", "state", "source", "pinned", "raftIndex", "archiveSha256", ("note" || char(31) || ifnull("datacenter", '') || char(31) || "clusterName" || char(31) || "byName" || char(31) || ifnull("failureText", '') || char(31) || ifnull("leaderName", '')));
