-- CreateTable
CREATE TABLE "OffHostRecord" (
    "id" TEXT COLLATE "C" NOT NULL,
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "datacenter" TEXT COLLATE "C" NOT NULL,
    "takenAt" TIMESTAMP(3) NOT NULL,
    "copiedAt" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "OffHostRecord_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE INDEX "OffHostRecord_takenAt_idx" ON "OffHostRecord"("takenAt");

-- CreateIndex
CREATE INDEX "OffHostRecord_clusterId_datacenter_takenAt_idx" ON "OffHostRecord"("clusterId", "datacenter", "takenAt");
