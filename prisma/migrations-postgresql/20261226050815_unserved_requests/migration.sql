-- AlterTable
ALTER TABLE "ApiToken" ADD COLUMN     "unservedAt" TIMESTAMP(3),
ADD COLUMN     "unservedRequest" TEXT COLLATE "C";
