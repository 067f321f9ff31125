-- CreateTable
CREATE TABLE "LossReport" (
    "clusterId" TEXT NOT NULL,
    "datacenter" TEXT NOT NULL,
    "checkJson" TEXT NOT NULL,
    "foundJson" TEXT NOT NULL,

    PRIMARY KEY ("clusterId", "datacenter")
);

-- AlterTable
ALTER TABLE "Cluster" ADD COLUMN "liveCheck" BOOLEAN NOT NULL DEFAULT true;
