import { expect, it, vi } from "vitest";
import { prepareRetentionFixtures } from "#testing/fixtures/retention-fixture.ts";
import { createHealthMonitor } from "./health.ts";
import { createSavedDatacenters } from "./saved-datacenters.ts";

const newFixture = prepareRetentionFixtures();

it("a read that fails in the first health round is tried again in the next one", async () => {
  const fixture = await newFixture();
  const seen = createSavedDatacenters(fixture.db);
  const read = vi.fn(seen.read).mockRejectedValueOnce(new Error("disk I/O error"));
  const health = createHealthMonitor({
    ...fixture,
    seen: { ...seen, read },
    reliance: { listBackedUp: fixture.snapshots.listBackedUpDatacenters, listScheduled: async () => [] },
    readSnapshotServers: async () => new Map(),
    listLargeLosses: async () => [],
    addCurrentRpos: async (all) => all,
    isWatched: () => false,
    onNews: () => undefined,
  });
  await expect(health.refresh()).rejects.toThrow("disk I/O error");
  await health.refresh();
  expect((await health.listDatacenters()).checkedAt).not.toBeNull();
  expect(read).toHaveBeenCalledTimes(2);
});
