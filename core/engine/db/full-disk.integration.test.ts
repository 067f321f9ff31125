import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, it } from "vitest";
import { openTestDatabase } from "#testing/test-records.ts";
import { toDatabaseFullError, writeSetting } from "./index.ts";

it("a write that SQLite has no space for is explained as a full disk", async () => {
  const folder = mkdtempSync(path.join(tmpdir(), "snapkeep-full-"));
  const db = await openTestDatabase(folder);
  try {
    await db.prisma.$queryRawUnsafe("PRAGMA max_page_count = 1");
    const fault = await writeSetting(db.prisma, "large", "x".repeat(2_000_000)).catch(toDatabaseFullError);
    expect(fault).toMatchObject({ code: "storage_full" });
    expect(toDatabaseFullError(new Error("database is locked"))).toBeNull();
  } finally {
    await db.close();
    rmSync(folder, { recursive: true });
  }
});
