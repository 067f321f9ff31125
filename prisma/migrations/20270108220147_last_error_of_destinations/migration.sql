-- AlterTable
ALTER TABLE "Destination" ADD COLUMN "failureText" TEXT;
