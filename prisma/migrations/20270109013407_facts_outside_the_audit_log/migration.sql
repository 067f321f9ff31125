-- AlterTable
ALTER TABLE "Alarm" ADD COLUMN "criticalTitle" TEXT;

-- CreateTable
CREATE TABLE "SnapshotRequest" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "snapshotId" TEXT NOT NULL,
    "folder" TEXT NOT NULL,
    "note" TEXT NOT NULL,
    "callerId" TEXT NOT NULL,
    "byName" TEXT NOT NULL,
    "at" DATETIME NOT NULL
);

-- RedefineTables
PRAGMA defer_foreign_keys=ON;
PRAGMA foreign_keys=OFF;
CREATE TABLE "new_FormerCluster" (
    "name" TEXT NOT NULL,
    "id" TEXT NOT NULL,
    "turn" INTEGER NOT NULL DEFAULT 0,

    PRIMARY KEY ("name", "id")
);
INSERT INTO "new_FormerCluster" ("id", "name") SELECT "id", "name" FROM "FormerCluster";
DROP TABLE "FormerCluster";
ALTER TABLE "new_FormerCluster" RENAME TO "FormerCluster";
CREATE TABLE "new_Deletion" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "at" DATETIME NOT NULL,
    "isManual" BOOLEAN NOT NULL DEFAULT false
);
INSERT INTO "new_Deletion" ("at", "id") SELECT "at", "id" FROM "Deletion";
DROP TABLE "Deletion";
ALTER TABLE "new_Deletion" RENAME TO "Deletion";
PRAGMA foreign_keys=ON;
PRAGMA defer_foreign_keys=OFF;

-- CreateIndex
CREATE INDEX "SnapshotRequest_callerId_at_idx" ON "SnapshotRequest"("callerId", "at");

UPDATE "Alarm" SET "criticalTitle" = "title" WHERE "severity" = 'critical';
