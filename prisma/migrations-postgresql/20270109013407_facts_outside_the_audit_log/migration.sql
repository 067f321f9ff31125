-- AlterTable
ALTER TABLE "FormerCluster" DROP CONSTRAINT "FormerCluster_pkey",
ADD COLUMN     "turn" INTEGER NOT NULL DEFAULT 0,
ADD CONSTRAINT "FormerCluster_pkey" PRIMARY KEY ("name", "id");

-- AlterTable
ALTER TABLE "Deletion" ADD COLUMN     "isManual" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "Alarm" ADD COLUMN     "criticalTitle" TEXT COLLATE "C";

-- CreateTable
CREATE TABLE "SnapshotRequest" (
    "id" TEXT COLLATE "C" NOT NULL,
    "snapshotId" TEXT COLLATE "C" NOT NULL,
    "folder" TEXT COLLATE "C" NOT NULL,
    "note" TEXT COLLATE "C" NOT NULL,
    "callerId" TEXT COLLATE "C" NOT NULL,
    "byName" TEXT COLLATE "C" NOT NULL,
    "at" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "SnapshotRequest_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE INDEX "SnapshotRequest_callerId_at_idx" ON "SnapshotRequest"("callerId", "at");

UPDATE "Alarm" SET "criticalTitle" = "title" WHERE "severity" = 'critical';
