-- AlterTable
ALTER TABLE "Outage" ADD COLUMN     "forkIndex" BIGINT,
ADD COLUMN     "isClosed" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "mayHaveDropped" BOOLEAN NOT NULL DEFAULT false,
ADD COLUMN     "proofJson" TEXT COLLATE "C",
ADD COLUMN     "wasLeaderless" BOOLEAN NOT NULL DEFAULT false;
