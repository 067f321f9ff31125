-- AlterTable
ALTER TABLE "Destination" ADD COLUMN "encryptionChoice" TEXT;

-- A disabled destination that was never used has no copies to continue.
UPDATE "Destination" SET "encryptionChoice" = 'awaited'
WHERE NOT "enabled" AND "marker" IS NULL AND "sealedKeys" IS NULL
  AND NOT EXISTS (SELECT 1 FROM "Copy" WHERE "Copy"."destinationId" = "Destination"."id");
