-- AlterTable
ALTER TABLE "Cluster" ADD COLUMN "asideJson" TEXT;

-- AlterTable
ALTER TABLE "RestorePreflight" ADD COLUMN "serversJson" TEXT;
