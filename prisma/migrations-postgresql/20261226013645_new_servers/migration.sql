-- AlterTable
ALTER TABLE "Snapshot" ADD COLUMN     "tokenAccessorId" TEXT;

-- AlterTable
ALTER TABLE "Restore" ADD COLUMN     "openRepairsJson" TEXT;
