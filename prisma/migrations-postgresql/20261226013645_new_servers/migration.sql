-- AlterTable
ALTER TABLE "Snapshot" ADD COLUMN     "tokenAccessorId" TEXT COLLATE "C";

-- AlterTable
ALTER TABLE "Restore" ADD COLUMN     "openRepairsJson" TEXT COLLATE "C";
