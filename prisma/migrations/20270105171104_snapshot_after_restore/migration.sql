-- AlterTable
ALTER TABLE "Recovery" ADD COLUMN "snapshotDueAt" DATETIME;

-- RedefineTables
PRAGMA defer_foreign_keys=ON;
PRAGMA foreign_keys=OFF;
CREATE TABLE "new_Copy" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "destinationId" TEXT NOT NULL,
    "snapshotId" TEXT NOT NULL,
    "clusterId" TEXT,
    "clusterName" TEXT NOT NULL,
    "datacenter" TEXT,
    "takenAt" DATETIME NOT NULL,
    "startedAt" DATETIME,
    "seenAt" DATETIME,
    "objectName" TEXT NOT NULL,
    "bytes" BIGINT NOT NULL,
    "sha256" TEXT NOT NULL,
    "state" TEXT NOT NULL,
    "attempts" INTEGER NOT NULL DEFAULT 0,
    "nextTryAt" DATETIME,
    "copiedAt" DATETIME,
    "checkedAt" DATETIME,
    "leftAt" DATETIME,
    "leftSeenAt" DATETIME,
    "version" TEXT,
    "lockedUntil" DATETIME,
    "isLockFinal" BOOLEAN NOT NULL DEFAULT false,
    "isStale" BOOLEAN NOT NULL DEFAULT false,
    "isScripted" BOOLEAN NOT NULL DEFAULT false,
    "isAfterRestore" BOOLEAN NOT NULL DEFAULT false,
    "isFound" BOOLEAN NOT NULL DEFAULT false,
    "text" TEXT,
    "said" TEXT
);
INSERT INTO "new_Copy" ("attempts", "bytes", "checkedAt", "clusterId", "clusterName", "copiedAt", "datacenter", "destinationId", "id", "isFound", "isLockFinal", "isScripted", "isStale", "leftAt", "leftSeenAt", "lockedUntil", "nextTryAt", "objectName", "said", "seenAt", "sha256", "snapshotId", "startedAt", "state", "takenAt", "text", "version") SELECT "attempts", "bytes", "checkedAt", "clusterId", "clusterName", "copiedAt", "datacenter", "destinationId", "id", "isFound", "isLockFinal", "isScripted", "isStale", "leftAt", "leftSeenAt", "lockedUntil", "nextTryAt", "objectName", "said", "seenAt", "sha256", "snapshotId", "startedAt", "state", "takenAt", "text", "version" FROM "Copy";
DROP TABLE "Copy";
ALTER TABLE "new_Copy" RENAME TO "Copy";
CREATE INDEX "Copy_destinationId_state_takenAt_idx" ON "Copy"("destinationId", "state", "takenAt");
CREATE INDEX "Copy_snapshotId_idx" ON "Copy"("snapshotId");
CREATE INDEX "Copy_takenAt_id_idx" ON "Copy"("takenAt", "id");
CREATE INDEX "Copy_clusterId_datacenter_destinationId_idx" ON "Copy"("clusterId", "datacenter", "destinationId");
CREATE INDEX "Copy_counts_idx" ON "Copy"("destinationId", "state", "checkedAt", "nextTryAt", "bytes", "copiedAt", "lockedUntil");
CREATE INDEX "Copy_leftAt_snapshotId_idx" ON "Copy"("leftAt", "snapshotId");
CREATE INDEX "Copy_attempts_idx" ON "Copy"("attempts");
PRAGMA foreign_keys=ON;
PRAGMA defer_foreign_keys=OFF;

-- CreateIndex
CREATE INDEX "Recovery_snapshotDueAt_idx" ON "Recovery"("snapshotDueAt");
