-- CreateTable
CREATE TABLE "SafeguardRecord" (
    "id" SERIAL NOT NULL,
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "datacenter" TEXT COLLATE "C" NOT NULL,
    "safeguard" TEXT COLLATE "C" NOT NULL,
    "state" TEXT COLLATE "C" NOT NULL,
    "limitDays" INTEGER,
    "fromAt" TIMESTAMP(3) NOT NULL,
    "untilAt" TIMESTAMP(3) NOT NULL,

    CONSTRAINT "SafeguardRecord_pkey" PRIMARY KEY ("id")
);

-- CreateTable
CREATE TABLE "PastLoss" (
    "id" TEXT COLLATE "C" NOT NULL,
    "clusterId" TEXT COLLATE "C" NOT NULL,
    "clusterName" TEXT COLLATE "C" NOT NULL,
    "datacenter" TEXT COLLATE "C" NOT NULL,
    "text" TEXT COLLATE "C" NOT NULL,
    "startedAt" TIMESTAMP(3) NOT NULL,
    "endedAt" TIMESTAMP(3),
    "isBackByName" BOOLEAN NOT NULL,
    "followedUntil" TIMESTAMP(3) NOT NULL,
    "markedBy" TEXT COLLATE "C",
    "reason" TEXT COLLATE "C",
    "alertKey" TEXT COLLATE "C",

    CONSTRAINT "PastLoss_pkey" PRIMARY KEY ("id")
);

-- CreateIndex
CREATE INDEX "SafeguardRecord_untilAt_idx" ON "SafeguardRecord"("untilAt");

-- CreateIndex
CREATE INDEX "SafeguardRecord_clusterId_datacenter_untilAt_idx" ON "SafeguardRecord"("clusterId", "datacenter", "untilAt");

-- CreateIndex
CREATE INDEX "PastLoss_startedAt_idx" ON "PastLoss"("startedAt");
