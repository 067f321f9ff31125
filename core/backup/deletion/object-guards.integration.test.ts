import { existsSync, mkdirSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import path from "node:path";
import { Readable } from "node:stream";
import { describe, expect, it } from "vitest";
import type { Driver, RemovableDriver } from "#core/engine/storage/index.ts";
import { AppError, createConflictError } from "#core/kernel/errors.ts";
import { dayMs } from "#core/kernel/time/durations.ts";
import {
  content,
  type DeletionFixture,
  daysAgo,
  prepareDeletionFixtures,
} from "../../../testing/fixtures/deletion-fixture.ts";
import { refusal } from "../../../testing/refusal.ts";
import { createOneDayCache } from "./one-day-cache.ts";

const newFixture = prepareDeletionFixtures();
const stored = { version: null, lockedUntil: null };

/** A destination with the copy `s@a` and another object. */
async function fixtureWith(name: string, around?: (driver: RemovableDriver) => RemovableDriver) {
  const fixture = await newFixture();
  await fixture.addDestinations({ a: {} });
  await fixture.addCopies({ "s@a": {} });
  const file = path.join(fixture.folder, "copies", "a", name);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, content);
  return { fixture, file, driver: await fixture.open("a", around) };
}

describe("an object in a destination", () => {
  type Removal = (fixture: DeletionFixture, driver: Driver, name: string) => Promise<unknown>;
  const asTrial: Removal = (r, driver, name) => r.deletion.removeTestObject(driver, name, stored);
  const asBackup: Removal = (r, driver, name) => r.deletion.removeDatabaseBackupFile(driver, name);
  const asReplaced =
    (before: (fixture: DeletionFixture) => unknown): Removal =>
    async (r, driver, objectName) => {
      await before(r);
      await r.deletion.removeUnencryptedObject(driver, "s@a", { objectName, sha256: "" });
    };
  const asCopy: Removal = async (r, driver, objectName) => {
    await r.addCopies({ "t@a": { state: "expired" } });
    await r.deletion.removeCopy(driver, { ...(await r.copy("s@a")), objectName });
  };

  it.each<[string, string, Removal]>([
    ["a test object", "snapkeep-test-1", asTrial],
    ["a database backup", "snapkeep-database/1", asBackup],
    ["replaced by a copy that was read", "old", asReplaced((r) => r.read("s@a"))],
  ])("is deleted if it is %s", async (_, name, remove) => {
    const { fixture, file, driver } = await fixtureWith(name);
    await remove(fixture, driver, name);
    expect(existsSync(file)).toBe(false);
    expect(fixture.filesIn("a")).toContain("s@a");
  });

  it.each<[string, string, Removal]>([
    ["only looks like a test object", "prod/snapkeep-test-1", asTrial],
    ["is a backup, and no test object", "snapkeep-database/1", asTrial],
    ["only looks like a backup", "prod/snapkeep-database/1", asBackup],
    ["is in a folder with a similar name as that of backups", "snapkeep-database-prod/1", asBackup],
    ["is a copy, and only another one was marked as deleted", "old", asCopy],
    ["is replaced by a copy that nobody has read", "old", asReplaced(() => null)],
    [
      "is replaced by a copy that was read a day ago",
      "old",
      asReplaced((r) => r.read("s@a").then(() => r.pass(dayMs))),
    ],
    [
      "is replaced by a damaged copy",
      "old",
      asReplaced((r) => Promise.all([r.damage(r.copyFile("s@a")), r.read("s@a")])),
    ],
    [
      "is in a destination that was opened in another way",
      "snapkeep-test-1",
      (r, driver, name) => asTrial(r, { ...driver }, name),
    ],
  ])("stays if it %s", async (_, name, remove) => {
    const { fixture, file, driver } = await fixtureWith(name);
    expect(await refusal(remove(fixture, driver, name))).not.toBe("ok");
    expect(existsSync(file)).toBe(true);
  });

  it.each([
    ["own.partial", 3, false],
    ["snapkeep-test-1", 3, false],
    ["own.partial", 1, true],
    ["foreign.partial", 3, true],
    ["own", 3, true],
  ])("named %s and %i days old survives the removal of leftovers: %s", async (name, days, stays) => {
    const { fixture, file, driver } = await fixtureWith(name);
    utimesSync(file, daysAgo(days), daysAgo(days));
    await fixture.deletion.removeLeftovers(driver, { isOwn: (one) => one === "own", before: daysAgo(2) });
    expect(existsSync(file)).toBe(stays);
  });

  it("is read and deleted in the version that Snapkeep wrote", async () => {
    const { fixture, driver } = await fixtureWith("s@a.1", (whole) => ({
      ...whole,
      open: (name, version) => whole.open(`${name}.${version}`),
      remove: (name, version) => whole.remove(`${name}.${version}`),
    }));
    for (const version of [2, 3]) writeFileSync(`${fixture.copyFile("s@a")}.${version}`, "other bytes");
    const copy = await fixture.setCopy("s@a", { version: "1", state: "expired" });
    expect(await fixture.deletion.verifyAndRememberCopy(driver, copy)).toBe("good");
    await fixture.deletion.removeReplacedVersion(driver, copy.id, { ...copy, version: "2" });
    expect(fixture.filesIn("a")).toEqual(["s@a", "s@a.1", "s@a.3"]);
    await fixture.deletion.removeCopy(driver, copy);
    expect(fixture.filesIn("a")).toEqual(["s@a", "s@a.3"]);
  });

  it.each([
    [createConflictError("Locked."), "ok"],
    [new AppError("storage_failed", "Denied."), "storage_failed: Denied."],
    [Object.assign(new Error("broken"), { code: "conflict" }), "fault: Error: broken"],
  ])("that a connection test can't delete (%s) ends the test with: %s", async (error, result) => {
    const endTrial = () => Promise.reject(error);
    const { fixture, driver } = await fixtureWith("snapkeep-test-1", (whole) => ({ ...whole, endTrial }));
    expect(await refusal(asTrial(fixture, driver, "snapkeep-test-1"))).toBe(result);
  });
});

describe("reading a copy", () => {
  const failing = (error: Error) => (whole: RemovableDriver) => ({
    ...whole,
    open: async () =>
      Readable.from(
        (function* () {
          yield content;
          throw error;
        })(),
      ),
  });
  const failure = (code: AppError["code"]) => failing(new AppError(code, "Failed."));

  it.each<[string, (fixture: DeletionFixture) => unknown, string]>([
    ["is intact", () => null, "good"],
    ["has other bytes", (r) => r.damage(r.copyFile("s@a")), "damaged"],
    ["is cut off", (r) => writeFileSync(r.copyFile("s@a"), content.subarray(0, -1)), "damaged"],
    ["is missing", (r) => rmSync(r.copyFile("s@a")), "gone"],
  ])("that %s only counts if it is good", async (_, change, found) => {
    const { fixture } = await fixtureWith("other");
    change(fixture);
    expect(await fixture.read("s@a")).toBe(found);
    expect(fixture.deletion.wasRecentlyVerified("s@a")).toBe(found === "good");
  });

  it.each([
    ["can't be decrypted to its end", failure("archive_invalid"), "damaged"],
    ["has no known key", failure("conflict"), "undecryptable"],
    ["is refused by the destination", failure("forbidden"), "forbidden"],
    ["loses its connection after the last byte", failing(new Error("reset")), "storage_failed"],
  ])("that %s doesn't count, and only blames the copy for its own faults", async (_, around, result) => {
    const { fixture, driver } = await fixtureWith("other", around);
    const reading = fixture.deletion.verifyAndRememberCopy(driver, await fixture.copy("s@a"));
    expect(await reading.catch((error: AppError) => error.code)).toBe(result);
    expect(fixture.deletion.wasRecentlyVerified("s@a")).toBe(false);
  });

  it("ends when Snapkeep stops, and doesn't count", async () => {
    const { fixture } = await fixtureWith("other");
    fixture.stop();
    expect(await refusal(fixture.read("s@a"))).toMatch(/^storage_failed/);
    expect(fixture.deletion.wasRecentlyVerified("s@a")).toBe(false);
  });

  it("is still remembered after 10,000 other copies were read", async () => {
    const fixture = await newFixture();
    const fresh = createOneDayCache<number>(fixture.clock);
    for (let count = 0; count <= 10_000; count += 1) fresh.set(String(count), count);
    expect(fresh.get("0")).toBe(0);
  });
});
