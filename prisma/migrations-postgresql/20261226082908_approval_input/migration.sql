-- AlterTable
ALTER TABLE "Approval" ADD COLUMN     "sealedInput" TEXT COLLATE "C";
