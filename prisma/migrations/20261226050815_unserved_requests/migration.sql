-- AlterTable
ALTER TABLE "ApiToken" ADD COLUMN "unservedAt" DATETIME;
ALTER TABLE "ApiToken" ADD COLUMN "unservedRequest" TEXT;
