-- AlterTable
ALTER TABLE "Cluster" ADD COLUMN     "asideJson" TEXT COLLATE "C";

-- AlterTable
ALTER TABLE "RestorePreflight" ADD COLUMN     "serversJson" TEXT COLLATE "C";
