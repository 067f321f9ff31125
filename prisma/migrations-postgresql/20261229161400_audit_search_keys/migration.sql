-- The search gets the action and the cluster of each entry, each as one word. An outcome without a cluster has that of
-- its intent. The entries themselves don't change. An UPDATE would leave the table at twice its size, and out of order.
CREATE TABLE "AuditSearchNext" AS
  SELECT "entry", "words" || ('=zza' || encode(convert_to("row"."action", 'UTF8'), 'hex') || ' =zzc'
    || encode(convert_to(coalesce("row"."clusterId", "intent"."clusterId", ''), 'UTF8'), 'hex'))::tsvector AS "words"
  FROM "AuditSearch" JOIN "AuditEntry" AS "row" USING ("entry") LEFT JOIN (
    SELECT "correlationId", max("clusterId") AS "clusterId" FROM "AuditEntry" WHERE "outcome" = 'intent' GROUP BY "correlationId"
  ) AS "intent" USING ("correlationId");
DROP INDEX "AuditSearch_words_idx";
TRUNCATE "AuditSearch";
INSERT INTO "AuditSearch" ("entry", "words") SELECT "entry", "words" FROM "AuditSearchNext" ORDER BY "entry";
DROP TABLE "AuditSearchNext";
CREATE INDEX "AuditSearch_words_idx" ON "AuditSearch" USING gin ("words") WITH (fastupdate = off);
