-- AlterTable
ALTER TABLE "Snapshot" ADD COLUMN "missingAuthMethods" INTEGER;
