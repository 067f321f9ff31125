-- CreateTable
CREATE TABLE "SnapshotBackground" (
    "id" TEXT NOT NULL PRIMARY KEY,
    "verdictJson" TEXT,
    CONSTRAINT "SnapshotBackground_id_fkey" FOREIGN KEY ("id") REFERENCES "SnapshotChange" ("id") ON DELETE CASCADE ON UPDATE CASCADE
);
