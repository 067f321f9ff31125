-- AlterTable
ALTER TABLE "Loss" ADD COLUMN     "isQuiet" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "partlyMarkedAt" TIMESTAMP(3);
