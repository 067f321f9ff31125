-- AlterTable
ALTER TABLE "Session" ADD COLUMN     "confirmedAt" TIMESTAMP(3),
ADD COLUMN     "provedAt" TIMESTAMP(3),
ADD COLUMN     "twoFactor" BOOLEAN;
