-- AlterTable
ALTER TABLE "Destination" ADD COLUMN     "failureText" TEXT COLLATE "C";
