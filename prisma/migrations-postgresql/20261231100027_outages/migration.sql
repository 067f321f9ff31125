-- AlterTable
ALTER TABLE "Snapshot" ADD COLUMN     "behindIndex" BIGINT;

-- CreateTable
CREATE TABLE "Outage" (
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "datacenter" TEXT COLLATE "C" NOT NULL,
    "since" TIMESTAMP(3) NOT NULL,
    "serverIdsJson" TEXT COLLATE "C" NOT NULL,
    "survivorsJson" TEXT COLLATE "C" NOT NULL DEFAULT '[]',
    "offer" TEXT COLLATE "C",
    "snapshotId" TEXT COLLATE "C",
    "endedSeenAt" TIMESTAMP(3),

    CONSTRAINT "Outage_pkey" PRIMARY KEY ("clusterId","datacenter","since")
);
