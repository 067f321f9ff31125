-- A request keeps its row. The next start converts the rows that have an "inputJson" (core/runtime/database/old-requests.ts).
CREATE TABLE "new_Approval" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "state" TEXT NOT NULL,
    "operation" TEXT NOT NULL,
    "basis" TEXT NOT NULL,
    "sealedInput" TEXT,
    "inputJson" TEXT,
    "clusterId" TEXT NOT NULL,
    "datacenter" TEXT,
    "revertedFolder" TEXT,
    "text" TEXT NOT NULL,
    "reason" TEXT NOT NULL DEFAULT '',
    "byUserId" TEXT,
    "byTokenId" TEXT,
    "byName" TEXT NOT NULL,
    "accessJson" TEXT NOT NULL DEFAULT '{}',
    "at" DATETIME,
    "expiresAt" DATETIME NOT NULL,
    "endedAt" DATETIME,
    "endedByUserId" TEXT,
    "endedByName" TEXT,
    "endReason" TEXT
);
INSERT INTO "new_Approval" ("id", "state", "operation", "basis", "sealedInput", "inputJson", "clusterId", "datacenter", "text", "byUserId", "byName", "at", "expiresAt")
SELECT "id", 'waiting', "operation", "state", "sealedInput", "inputJson", "clusterId", "datacenter", "text", "byUserId", "byName", "at", "at" FROM "Approval";
DROP TABLE "Approval";
ALTER TABLE "new_Approval" RENAME TO "Approval";
CREATE INDEX "Approval_state_idx" ON "Approval"("state");
CREATE INDEX "Approval_basis_idx" ON "Approval"("basis");

-- The request for a full restore becomes such a row, too.
INSERT INTO "Approval" ("id", "state", "operation", "basis", "inputJson", "clusterId", "datacenter", "text", "byUserId", "byName", "at", "expiresAt", "endedAt", "endedByUserId", "endedByName")
SELECT "id",
    CASE
        WHEN "state" IN ('waiting', 'declined') THEN "state"
        WHEN "state" = 'cancelled' AND "approvedAt" IS NULL THEN 'withdrawn'
        WHEN "state" <> 'expired' THEN 'approved'
        WHEN "finishedAt" >= "startedAt" AND "finishedAt" < "approvalExpiresAt" THEN 'outdated'
        ELSE 'expired'
    END,
    'restores.request', "id", 'null', coalesce("clusterId", ''), "datacenter", 'restore ' || "snapshotId", "byUserId", "byName",
    "startedAt", "approvalExpiresAt", coalesce("approvedAt", "finishedAt"), "approvedByUserId", "approvedByName"
FROM "Restore" WHERE "approvalExpiresAt" IS NOT NULL;
ALTER TABLE "Restore" DROP COLUMN "approvalExpiresAt";
ALTER TABLE "Restore" DROP COLUMN "approvedAt";
ALTER TABLE "Restore" DROP COLUMN "approvedByName";
ALTER TABLE "Restore" DROP COLUMN "approvedByUserId";

ALTER TABLE "Recovery" ADD COLUMN "undosJson" TEXT NOT NULL DEFAULT '[]';
