-- AlterTable
ALTER TABLE "Cluster" ADD COLUMN     "liveCheck" BOOLEAN NOT NULL DEFAULT true;

-- CreateTable
CREATE TABLE "LossReport" (
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "datacenter" TEXT COLLATE "C" NOT NULL,
    "checkJson" TEXT COLLATE "C" NOT NULL,
    "foundJson" TEXT COLLATE "C" NOT NULL,

    CONSTRAINT "LossReport_pkey" PRIMARY KEY ("clusterId","datacenter")
);
