-- AlterTable
ALTER TABLE "Copy" ADD COLUMN     "isAfterRestore" BOOLEAN NOT NULL DEFAULT false;

-- AlterTable
ALTER TABLE "Recovery" ADD COLUMN     "snapshotDueAt" TIMESTAMP(3);

-- CreateIndex
CREATE INDEX "Recovery_snapshotDueAt_idx" ON "Recovery"("snapshotDueAt");
