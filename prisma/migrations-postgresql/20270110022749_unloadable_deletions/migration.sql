-- AlterTable
ALTER TABLE "Deletion" ADD COLUMN     "isUnloadable" BOOLEAN NOT NULL DEFAULT false;
