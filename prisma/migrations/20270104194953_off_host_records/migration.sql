-- CreateTable
CREATE TABLE "OffHostRecord" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "clusterId" TEXT NOT NULL,
    "datacenter" TEXT NOT NULL,
    "takenAt" DATETIME NOT NULL,
    "copiedAt" DATETIME NOT NULL
);

-- CreateIndex
CREATE INDEX "OffHostRecord_takenAt_idx" ON "OffHostRecord"("takenAt");

-- CreateIndex
CREATE INDEX "OffHostRecord_clusterId_datacenter_takenAt_idx" ON "OffHostRecord"("clusterId", "datacenter", "takenAt");
