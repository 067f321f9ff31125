-- AlterTable
ALTER TABLE "Loss" ADD COLUMN     "alertedAt" TIMESTAMP(3),
ADD COLUMN     "currentLevel" TEXT COLLATE "C",
ADD COLUMN     "largeUntil" TIMESTAMP(3),
ADD COLUMN     "originalPartsJson" TEXT COLLATE "C",
ADD COLUMN     "restoredBy" TEXT COLLATE "C";

-- CreateTable
CREATE TABLE "SnapshotAges" (
    "id" TEXT COLLATE "C" NOT NULL,
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "datacenter" TEXT COLLATE "C" NOT NULL,
    "takenAt" TIMESTAMP(3) NOT NULL,
    "agesJson" TEXT COLLATE "C" NOT NULL,
    "restoredJson" TEXT COLLATE "C",

    CONSTRAINT "SnapshotAges_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE INDEX "SnapshotAges_clusterId_datacenter_takenAt_idx" ON "SnapshotAges"("clusterId", "datacenter", "takenAt");
