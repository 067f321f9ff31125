-- AlterTable
ALTER TABLE "Snapshot" ADD COLUMN "behindIndex" BIGINT;

-- CreateTable
CREATE TABLE "Outage" (
    "clusterId" TEXT NOT NULL,
    "datacenter" TEXT NOT NULL,
    "since" DATETIME NOT NULL,
    "serverIdsJson" TEXT NOT NULL,
    "survivorsJson" TEXT NOT NULL DEFAULT '[]',
    "offer" TEXT,
    "snapshotId" TEXT,
    "endedSeenAt" DATETIME,

    PRIMARY KEY ("clusterId", "datacenter", "since")
);
