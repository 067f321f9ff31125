-- AlterTable
ALTER TABLE "Loss" ADD COLUMN "alertedAt" DATETIME;
ALTER TABLE "Loss" ADD COLUMN "currentLevel" TEXT;
ALTER TABLE "Loss" ADD COLUMN "largeUntil" DATETIME;
ALTER TABLE "Loss" ADD COLUMN "originalPartsJson" TEXT;
ALTER TABLE "Loss" ADD COLUMN "restoredBy" TEXT;

-- CreateTable
CREATE TABLE "SnapshotAges" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "clusterId" TEXT NOT NULL,
    "datacenter" TEXT NOT NULL,
    "takenAt" DATETIME NOT NULL,
    "agesJson" TEXT NOT NULL,
    "restoredJson" TEXT
);

-- CreateIndex
CREATE INDEX "SnapshotAges_clusterId_datacenter_takenAt_idx" ON "SnapshotAges"("clusterId", "datacenter", "takenAt");
