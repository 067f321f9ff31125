-- AlterTable
ALTER TABLE "SnapshotChange" ADD COLUMN     "archiveBytes" BIGINT;

-- Steady growth is found in the sizes from before the upgrade, too.
UPDATE "SnapshotChange" SET "archiveBytes" = (SELECT "archiveBytes" FROM "Snapshot" WHERE "Snapshot"."id" = "SnapshotChange"."id");
