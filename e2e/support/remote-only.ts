import path from "node:path";
import { expect, type Page } from "@playwright/test";
import Database from "better-sqlite3";
import { makeTempFolder } from "#testing/leftovers.ts";
import { send } from "./acts.ts";
import type { Snapkeep } from "./snapkeep.ts";

/**
 * Marks an archive as stored only at a destination, which otherwise takes days. It needs a real copy, because the next
 * round of copies would report a snapshot without one as lost.
 */
export async function makeRemoteOnly(page: Page, snapkeep: Snapkeep, snapshotId: string): Promise<void> {
  const config = { kind: "folder", path: makeTempFolder("snapkeep-shelf-") };
  const { id } = await send<{ id: string }>(page, "put", "/destinations", {
    encryption: "none",
    name: "shelf",
    config,
  });
  await send(page, "post", `/destinations/${id}/copy-older`, {});
  const database = new Database(path.join(snapkeep.dataFolder, "snapkeep.db"));
  const copyState = database.prepare('SELECT "state" FROM "Copy" WHERE "snapshotId" = ?').pluck();
  await expect.poll(() => copyState.get(snapshotId)).toBe("good");
  // Snapkeep would download a recently removed archive again, because this destination doesn't allow removing it.
  const longAgo = "1970-01-01T00:00:00.000+00:00";
  database.prepare('UPDATE "Snapshot" SET "awayAt" = ? WHERE "id" = ?').run(longAgo, snapshotId);
  database.close();
}
