import { writeFileSync } from "node:fs";
import path from "node:path";
import Sqlite from "better-sqlite3";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { layFreshRecords, migrationsFolder } from "#testing/fresh-records.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { createDatabaseImages, type DatabaseImage, openDatabase, writeSetting } from "./index.ts";

const folder = makeTempFolder("snapkeep-image-");
afterAll(() => removeTempFolder(folder));

/** Every transaction increments both counters and writes enough text to move pages. */
const countersIn = (file: string) => {
  const db = new Sqlite(file);
  const found = db.prepare(`SELECT "value" FROM "Setting" WHERE "key" IN ('one', 'two')`).pluck().all();
  const check = db.pragma("integrity_check", { simple: true });
  db.close();
  return { found, check };
};

it("an image contains the committed state of one moment, while this process and others write", async () => {
  const file = path.join(folder, "snapkeep.db");
  layFreshRecords(file);
  const db = await openDatabase({ file, migrationsFolder });
  const images = createDatabaseImages(db, file);
  let isOver = false;
  const writing = (async () => {
    for (let count = 0; !isOver; count += 1) {
      await db.transaction(async (tx) => {
        await writeSetting(tx, "one", String(count));
        await writeSetting(tx, `text ${count % 50}`, "x".repeat((count * 7_919) % 30_000));
        await writeSetting(tx, "two", String(count));
      });
      await new Promise((resolve) => setImmediate(resolve));
    }
  })();
  const other = new Sqlite(file, { timeout: 5_000 });
  const beside = setInterval(
    () =>
      other
        .prepare(`INSERT OR REPLACE INTO "Setting" VALUES ('beside', ?)`)
        .run("y".repeat(Date.now() % 20_000)),
    5,
  );
  const seen = new Set<unknown>();
  const copyOf = async (image: DatabaseImage) => {
    const half = Math.floor(image.bytes / 2);
    const first = await image.read(0, half);
    await new Promise((resolve) => setTimeout(resolve, 20));
    return Buffer.concat([first, await image.read(half, image.bytes)]);
  };
  for (let round = 0; round < 25; round += 1) {
    const copy = path.join(folder, `copy-${round}.db`);
    writeFileSync(copy, await images.read(copyOf));
    const { found, check } = countersIn(copy);
    expect(check).toBe("ok");
    expect(found[0]).toBe(found[1]);
    seen.add(found[0]);
  }
  clearInterval(beside);
  isOver = true;
  await writing;
  expect(seen.size).toBeGreaterThan(20);
  other.close();
  await db.close();
  images.close();
});

it("an image waits for the check after a start, instead of blaming another program", async () => {
  const file = path.join(folder, "checked.db");
  layFreshRecords(file);
  const db = await openDatabase({ file, migrationsFolder });
  // Like the check, this reader keeps later writes in the log. It only ends if the image waits for it.
  const check = new Sqlite(file, { readonly: true });
  check.exec("BEGIN").pragma("quick_check(1)");
  await db.transaction((tx) => writeSetting(tx, "one", "during the check"));
  let asked = 0;
  const images = createDatabaseImages(db, file, () => {
    asked += 1;
    if (asked === 3) check.exec("COMMIT");
    return check.inTransaction;
  });
  onTestFinished(async () => {
    check.close();
    await db.close();
    images.close();
  });
  const copy = path.join(folder, "checked-copy.db");
  writeFileSync(copy, await images.read((image) => image.read(0, image.bytes)));
  expect(countersIn(copy)).toEqual({ found: ["during the check"], check: "ok" });
});

it("a failed commit doesn't keep the next image from being read", async () => {
  const file = path.join(folder, "failed-commit.db");
  layFreshRecords(file);
  const db = await openDatabase({ file, migrationsFolder });
  const failing: typeof db = {
    ...db,
    transaction: (work) => db.transaction(work).then(() => Promise.reject(new Error("disk I/O error"))),
  };
  const images = createDatabaseImages(failing, file);
  onTestFinished(() => db.close().then(images.close));
  const readSize = () => images.read(async ({ bytes }) => bytes);
  await expect(readSize()).rejects.toThrow("disk I/O error");
  failing.transaction = db.transaction;
  expect(await readSize()).toBeGreaterThan(0);
});
