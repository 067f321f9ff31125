-- The search gets the ID of the API token that acted, as one word. The entries themselves don't change.
DELETE FROM "AuditSearch" WHERE rowid IN (SELECT "entry" FROM "AuditEntry" WHERE "actorKind" = 'token');
INSERT INTO "AuditSearch" (rowid, "target", "targetId", "snapshotId", "actorName", "address", "requestId", "reason", "detail", "outcome", "keys")
  SELECT "entry", "target", "targetId", "snapshotId", "actorName", "address", "requestId", "reason", "detail", "outcome",
    'zza' || hex("row"."action") || ' zzc' || hex(coalesce("row"."clusterId", (SELECT max("intent"."clusterId") FROM "AuditEntry" AS "intent"
      WHERE "intent"."correlationId" = "row"."correlationId" AND +"intent"."outcome" = 'intent')))
    || ' zzt' || hex("row"."actorId")
  FROM "AuditEntry" AS "row" WHERE "actorKind" = 'token';

DROP TRIGGER "AuditEntry_is_searchable";
CREATE TRIGGER "AuditEntry_is_searchable" AFTER INSERT ON "AuditEntry" BEGIN
  INSERT INTO "AuditSearch" (rowid, "target", "targetId", "snapshotId", "actorName", "address", "requestId", "reason", "detail", "outcome", "keys")
    VALUES (NEW."entry", NEW."target", NEW."targetId", NEW."snapshotId", NEW."actorName", NEW."address", NEW."requestId", NEW."reason", NEW."detail", NEW."outcome",
    'zza' || hex(NEW."action") || ' zzc' || hex(coalesce(NEW."clusterId", (SELECT max("intent"."clusterId") FROM "AuditEntry" AS "intent"
      WHERE "intent"."correlationId" = NEW."correlationId" AND +"intent"."outcome" = 'intent')))
    || iif(NEW."actorKind" = 'token', ' zzt' || hex(NEW."actorId"), ''));
END;
