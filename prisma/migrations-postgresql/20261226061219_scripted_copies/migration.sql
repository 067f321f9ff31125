-- AlterTable
ALTER TABLE "Copy" ADD COLUMN     "isScripted" BOOLEAN NOT NULL DEFAULT false;
