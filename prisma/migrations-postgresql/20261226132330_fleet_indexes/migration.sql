-- CreateIndex
CREATE INDEX "Snapshot_foundIn_archiveSha256_idx" ON "Snapshot"("foundIn", "archiveSha256");

-- CreateIndex
CREATE INDEX "Snapshot_seenAt_idx" ON "Snapshot"("seenAt");

-- CreateIndex
CREATE INDEX "Drill_clusterId_datacenter_startedAt_idx" ON "Drill"("clusterId", "datacenter", "startedAt");

-- CreateIndex
CREATE INDEX "Drill_scheduleId_startedAt_idx" ON "Drill"("scheduleId", "startedAt");

-- CreateIndex
CREATE INDEX "ScheduleRun_clusterId_dueAt_idx" ON "ScheduleRun"("clusterId", "dueAt");

-- CreateIndex
CREATE INDEX "Copy_clusterId_datacenter_destinationId_idx" ON "Copy"("clusterId", "datacenter", "destinationId");

-- CreateIndex
CREATE INDEX "Copy_counts_idx" ON "Copy"("destinationId", "state", "checkedAt", "nextTryAt", "bytes", "copiedAt", "lockedUntil");

-- CreateIndex
CREATE INDEX "Copy_leftAt_snapshotId_idx" ON "Copy"("leftAt", "snapshotId");

-- CreateIndex
CREATE INDEX "Copy_attempts_idx" ON "Copy"("attempts");
