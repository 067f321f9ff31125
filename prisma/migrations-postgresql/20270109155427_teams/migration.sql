-- AlterTable
ALTER TABLE "Channel" ADD COLUMN     "foldersJson" TEXT COLLATE "C" NOT NULL DEFAULT '[]';

-- AlterTable
ALTER TABLE "User" ADD COLUMN     "groupsJson" TEXT COLLATE "C" NOT NULL DEFAULT '[]';
