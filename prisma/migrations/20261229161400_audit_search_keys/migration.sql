-- The search gets the action and the cluster of each entry, each as one word. An outcome without a cluster has that of
-- its intent. The entries themselves don't change.
DROP TRIGGER "AuditEntry_is_searchable";
DROP TABLE "AuditSearch";
CREATE VIRTUAL TABLE "AuditSearch" USING fts5("target", "targetId", "snapshotId", "actorName", "address", "requestId", "reason", "detail", "outcome", "keys", content='', contentless_delete=1);
INSERT INTO "AuditSearch" (rowid, "target", "targetId", "snapshotId", "actorName", "address", "requestId", "reason", "detail", "outcome", "keys")
  SELECT "entry", "target", "targetId", "snapshotId", "actorName", "address", "requestId", "reason", "detail", "outcome",
    'zza' || hex("row"."action") || ' zzc' || hex(coalesce("row"."clusterId", (SELECT max("intent"."clusterId") FROM "AuditEntry" AS "intent"
      WHERE "intent"."correlationId" = "row"."correlationId" AND +"intent"."outcome" = 'intent')))
  FROM "AuditEntry" AS "row";

CREATE TRIGGER "AuditEntry_is_searchable" AFTER INSERT ON "AuditEntry" BEGIN
  INSERT INTO "AuditSearch" (rowid, "target", "targetId", "snapshotId", "actorName", "address", "requestId", "reason", "detail", "outcome", "keys")
    VALUES (NEW."entry", NEW."target", NEW."targetId", NEW."snapshotId", NEW."actorName", NEW."address", NEW."requestId", NEW."reason", NEW."detail", NEW."outcome",
    'zza' || hex(NEW."action") || ' zzc' || hex(coalesce(NEW."clusterId", (SELECT max("intent"."clusterId") FROM "AuditEntry" AS "intent"
      WHERE "intent"."correlationId" = NEW."correlationId" AND +"intent"."outcome" = 'intent'))));
END;
