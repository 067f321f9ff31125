-- A request keeps its row. The next start converts the rows that have an "inputJson" (core/runtime/database/old-requests.ts).
ALTER TABLE "Approval" ADD COLUMN "accessJson" TEXT COLLATE "C" NOT NULL DEFAULT '{}',
ADD COLUMN "basis" TEXT COLLATE "C",
ADD COLUMN "byTokenId" TEXT COLLATE "C",
ADD COLUMN "endReason" TEXT COLLATE "C",
ADD COLUMN "endedAt" TIMESTAMP(3),
ADD COLUMN "endedByName" TEXT COLLATE "C",
ADD COLUMN "endedByUserId" TEXT COLLATE "C",
ADD COLUMN "expiresAt" TIMESTAMP(3),
ADD COLUMN "revertedFolder" TEXT COLLATE "C",
ADD COLUMN "reason" TEXT COLLATE "C" NOT NULL DEFAULT '',
ALTER COLUMN "inputJson" DROP NOT NULL,
ALTER COLUMN "state" DROP DEFAULT,
ALTER COLUMN "at" DROP NOT NULL;
UPDATE "Approval" SET "basis" = "state", "state" = 'waiting', "expiresAt" = "at";
ALTER TABLE "Approval" ALTER COLUMN "basis" SET NOT NULL, ALTER COLUMN "expiresAt" SET NOT NULL;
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

ALTER TABLE "Recovery" ADD COLUMN "undosJson" TEXT COLLATE "C" NOT NULL DEFAULT '[]';
