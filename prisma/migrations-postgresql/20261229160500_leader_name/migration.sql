-- AlterTable
ALTER TABLE "Snapshot" ADD COLUMN "leaderName" TEXT COLLATE "C";
