-- AlterTable
ALTER TABLE "Destination" ADD COLUMN     "databaseChoice" TEXT COLLATE "C";

-- Earlier versions backed up the database to every destination. These go on until an administrator decides.
UPDATE "Destination" SET "databaseChoice" = 'inherited'
WHERE ("clusterId" IS NOT NULL OR "datacenter" IS NOT NULL)
  AND EXISTS (SELECT 1 FROM "Setting" WHERE "key" = 'backup:' || "Destination"."id");
