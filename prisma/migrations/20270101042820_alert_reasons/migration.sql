-- AlterTable
ALTER TABLE "Alarm" ADD COLUMN "reasons" TEXT;
