-- CreateTable
CREATE TABLE "SnapshotBackground" (
    "id" TEXT COLLATE "C" NOT NULL,
    "verdictJson" TEXT COLLATE "C",

    CONSTRAINT "SnapshotBackground_pkey" PRIMARY KEY ("id")
);

-- AddForeignKey
ALTER TABLE "SnapshotBackground" ADD CONSTRAINT "SnapshotBackground_id_fkey" FOREIGN KEY ("id") REFERENCES "SnapshotChange"("id") ON DELETE CASCADE ON UPDATE CASCADE;
