import { AsyncResource } from "node:async_hooks";
import path from "node:path";
import { pino } from "pino";
import { expect, it, onTestFinished } from "vitest";
import { openDatabase } from "#core/engine/db/index.ts";
import { createLocalStore } from "#core/engine/storage/local/index.ts";
import { migrationsFolder } from "#testing/fresh-records.ts";
import { makeTempFolder, removeTempFolder } from "#testing/leftovers.ts";
import { createSnapshotStore } from "../store.ts";
import { createMountCheck } from "./mount-check.ts";

it("is available to a transaction while another caller requests it", async () => {
  const folder = makeTempFolder("snapkeep-presence-");
  const db = await openDatabase({ file: path.join(folder, "snapkeep.db"), migrationsFolder });
  onTestFinished(async () => {
    await db.close();
    removeTempFolder(folder);
  });
  const mountCheck = createMountCheck({
    store: createSnapshotStore(db),
    archives: createLocalStore(path.join(folder, "archives")),
    clock: { nowMs: () => Date.now(), monotonicMs: () => performance.now() },
    log: pino({ level: "silent" }),
    mayBeNew: false,
  });
  const outside = new AsyncResource("whoever asks for the health of this process");
  const startMs = performance.now();
  const asked = await db.transaction(async () => {
    const answer = outside.runInAsyncScope(() => mountCheck.isMounted());
    await mountCheck.assertMounted();
    return { answer };
  });
  expect(await asked.answer).toBe(true);
  // A transaction that waits for itself fails after 30 seconds.
  expect(performance.now() - startMs).toBeLessThan(20_000);
});
