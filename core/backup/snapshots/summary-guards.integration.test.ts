import { expect, it } from "vitest";
import { keyOf } from "#core/kernel/permission.ts";
import { dc1, prepareDeletionFixtures } from "#testing/fixtures/deletion-fixture.ts";
import { createSnapshotStore, type SnapshotStore } from "./store.ts";
import { readLatest } from "./summary.ts";

const newFixture = prepareDeletionFixtures();

it.each(["lastAttempts", "lastVerified"] as const)(
  "a first snapshot that ends right after the query %s isn't an attempt without a good snapshot",
  async (query) => {
    const { db, clock, addSnapshots } = await newFixture();
    await addSnapshots({ first: { state: "taking" } });
    const store = createSnapshotStore(db);
    const thenEnd: SnapshotStore[typeof query] = async (...args) => {
      const rows = await store[query](...args);
      await db.prisma.snapshot.updateMany({ data: { state: "verified" } });
      return rows;
    };
    const { attempts, good } = await readLatest({ ...store, [query]: thenEnd }, clock.nowMs(), 1);
    expect([attempts.has(keyOf(dc1)), good.has(keyOf(dc1))]).not.toEqual([true, false]);
  },
);
