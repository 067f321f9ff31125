-- AlterTable
ALTER TABLE "Restore" ADD COLUMN "originJson" TEXT;

-- Earlier restores get the origin that follows from their snapshot's row alone.
UPDATE "Restore" SET "originJson" = (
    SELECT CASE
        WHEN "s"."clusterId" IS NULL THEN '{"kind":"unknown","source":null}'
        WHEN "s"."mode" = 'file' THEN NULL
        WHEN "s"."clusterId" = "Restore"."clusterId" AND "s"."datacenter" = "Restore"."datacenter" THEN '{"kind":"same","source":null}'
        ELSE CAST(json_object('kind', 'other', 'source',
            json_object('clusterId', "s"."clusterId", 'clusterName', "s"."clusterName", 'datacenter', "s"."datacenter")) AS TEXT)
    END
    FROM "Snapshot" AS "s" WHERE "s"."id" = "Restore"."snapshotId"
) WHERE "clusterId" IS NOT NULL;
