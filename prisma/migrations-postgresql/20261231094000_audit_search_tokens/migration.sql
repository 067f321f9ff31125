-- The search gets the ID of the API token that acted, as one word. The entries themselves don't change.
DROP INDEX "AuditSearch_words_idx";
UPDATE "AuditSearch" SET "words" = "words" || ('=zzt' || encode(convert_to(coalesce("row"."actorId", ''), 'UTF8'), 'hex'))::tsvector
  FROM "AuditEntry" AS "row" WHERE "row"."entry" = "AuditSearch"."entry" AND "row"."actorKind" = 'token';
CREATE INDEX "AuditSearch_words_idx" ON "AuditSearch" USING gin ("words") WITH (fastupdate = off);
