-- AlterTable
ALTER TABLE "SnapshotChange" ADD COLUMN "writesJson" TEXT;
