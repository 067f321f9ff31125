-- CreateTable
CREATE TABLE "SafeguardRecord" (
    "id" INTEGER NOT NULL PRIMARY KEY AUTOINCREMENT,
    "clusterId" TEXT NOT NULL,
    "datacenter" TEXT NOT NULL,
    "safeguard" TEXT NOT NULL,
    "state" TEXT NOT NULL,
    "limitDays" INTEGER,
    "fromAt" DATETIME NOT NULL,
    "untilAt" DATETIME NOT NULL
);

-- CreateTable
CREATE TABLE "PastLoss" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "clusterId" TEXT NOT NULL,
    "clusterName" TEXT NOT NULL,
    "datacenter" TEXT NOT NULL,
    "text" TEXT NOT NULL,
    "startedAt" DATETIME NOT NULL,
    "endedAt" DATETIME,
    "isBackByName" BOOLEAN NOT NULL,
    "followedUntil" DATETIME NOT NULL,
    "markedBy" TEXT,
    "reason" TEXT,
    "alertKey" TEXT
);

-- CreateIndex
CREATE INDEX "SafeguardRecord_untilAt_idx" ON "SafeguardRecord"("untilAt");

-- CreateIndex
CREATE INDEX "SafeguardRecord_clusterId_datacenter_untilAt_idx" ON "SafeguardRecord"("clusterId", "datacenter", "untilAt");

-- CreateIndex
CREATE INDEX "PastLoss_startedAt_idx" ON "PastLoss"("startedAt");
