-- AlterTable
ALTER TABLE "LossReport" ADD COLUMN "searchedAt" DATETIME;

-- CreateTable
CREATE TABLE "Loss" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "clusterId" TEXT NOT NULL,
    "clusterName" TEXT NOT NULL,
    "datacenter" TEXT NOT NULL,
    "level" TEXT NOT NULL,
    "startedAt" DATETIME NOT NULL,
    "isSeenTwice" BOOLEAN NOT NULL DEFAULT false,
    "grewAt" DATETIME NOT NULL,
    "seenAt" DATETIME NOT NULL,
    "snapshotId" TEXT,
    "snapshotAt" DATETIME,
    "missingInId" TEXT,
    "missingInAt" DATETIME,
    "partsJson" TEXT NOT NULL DEFAULT '[]',
    "fallsJson" TEXT NOT NULL DEFAULT '[]',
    "countsJson" TEXT NOT NULL DEFAULT '{}',
    "missingJson" TEXT,
    "endedAt" DATETIME,
    "markedBy" TEXT,
    "reason" TEXT,
    "formerId" TEXT,
    "alertKey" TEXT,
    "keepsUpTo" DATETIME
);

-- CreateIndex
CREATE INDEX "Loss_clusterId_datacenter_endedAt_idx" ON "Loss"("clusterId", "datacenter", "endedAt");

-- CreateIndex
CREATE INDEX "Loss_startedAt_id_idx" ON "Loss"("startedAt" DESC, "id" DESC);

-- CreateIndex
CREATE INDEX "Snapshot_clusterId_datacenter_seenAt_idx" ON "Snapshot"("clusterId", "datacenter", "seenAt");

-- Each removal becomes a critical loss. An open one keeps the key of its alert, and all snapshots from before it.
INSERT INTO "Loss" ("id", "clusterId", "clusterName", "datacenter", "level", "startedAt", "isSeenTwice", "grewAt", "seenAt",
    "snapshotId", "snapshotAt", "missingInId", "missingInAt", "fallsJson", "endedAt", "markedBy", "reason", "alertKey", "keepsUpTo")
SELECT "r"."id", "r"."clusterId", "r"."clusterName", "r"."datacenter", 'critical', "r"."startedAt", "r"."state" <> 'suspected',
    coalesce("r"."confirmedAt", "r"."startedAt"), coalesce("r"."confirmedSeen", "r"."startedAt"),
    "r"."fullSnapshotId", coalesce("s"."takenAt", "r"."beforeAt"), "r"."snapshotId", "r"."startedAt", "r"."lostJson",
    CASE WHEN "r"."state" IN ('confirmed', 'over') THEN coalesce("r"."confirmedAt", "r"."endedAt", "r"."startedAt") END,
    "r"."confirmedBy", "r"."reason",
    CASE WHEN "r"."state" <> 'suspected' THEN "r"."clusterId" || '/' || "r"."datacenter" || '/removal' END,
    CASE WHEN "r"."beforeAt" > "r"."startedAt" THEN "r"."beforeAt" ELSE "r"."startedAt" END
FROM "Removal" AS "r" LEFT JOIN "Snapshot" AS "s" ON "s"."id" = "r"."fullSnapshotId";

DROP TABLE "Removal";

-- The search for losses goes on after the last compared snapshot, so that the upgrade reports no old deletions.
INSERT INTO "LossReport" ("clusterId", "datacenter", "checkJson", "foundJson", "searchedAt")
SELECT "clusterId", "datacenter", 'null', 'null',
    coalesce(max(CASE WHEN "recordChangesJson" IS NOT NULL THEN "seenAt" END), max("seenAt"))
FROM "Snapshot" WHERE "state" = 'verified' AND "mode" <> 'file' AND "clusterId" IS NOT NULL AND "datacenter" IS NOT NULL
GROUP BY "clusterId", "datacenter"
ON CONFLICT ("clusterId", "datacenter") DO UPDATE SET "searchedAt" = excluded."searchedAt";
