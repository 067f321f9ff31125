-- AlterTable
ALTER TABLE "Cluster" ADD COLUMN     "objectiveFollows" BOOLEAN NOT NULL DEFAULT false;
