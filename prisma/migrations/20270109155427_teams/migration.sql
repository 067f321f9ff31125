-- AlterTable
ALTER TABLE "Channel" ADD COLUMN "foldersJson" TEXT NOT NULL DEFAULT '[]';

-- AlterTable
ALTER TABLE "User" ADD COLUMN "groupsJson" TEXT NOT NULL DEFAULT '[]';
