-- RedefineTables
PRAGMA defer_foreign_keys=ON;
PRAGMA foreign_keys=OFF;
CREATE TABLE "new_Deletion" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "at" DATETIME NOT NULL,
    "isManual" BOOLEAN NOT NULL DEFAULT false,
    "isUnloadable" BOOLEAN NOT NULL DEFAULT false
);
INSERT INTO "new_Deletion" ("at", "id", "isManual") SELECT "at", "id", "isManual" FROM "Deletion";
DROP TABLE "Deletion";
ALTER TABLE "new_Deletion" RENAME TO "Deletion";
PRAGMA foreign_keys=ON;
PRAGMA defer_foreign_keys=OFF;
