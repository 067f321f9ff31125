import path from "node:path";
import { openDatabase } from "#core/engine/db/index.ts";
import { createDeletion } from "#core/backup/deletion/index.ts";
import { createTargetPolicy } from "#core/kernel/target-policy.ts";
import { driverConfig } from "#core/engine/storage/contract.ts";
import { type Driver, openDriver, type RemovableDriver } from "#core/engine/storage/index.ts";
import { createLocalStore } from "#core/engine/storage/local/index.ts";
import { layFreshRecords, migrationsFolder } from "./fresh-records.ts";
import { makeTempFolder, removeTempFolder } from "./leftovers.ts";

/** Destinations for `core/backup/destinations` without a complete Snapkeep. */
export async function startGuardedDrivers(clock = { nowMs: Date.now, monotonicMs: () => performance.now() }) {
  const folder = makeTempFolder("snapkeep-places-");
  const file = path.join(folder, "records.db");
  layFreshRecords(file);
  const db = await openDatabase({ file, migrationsFolder });
  const deletion = createDeletion({ db, archives: createLocalStore(path.join(folder, "archives")), clock });
  const location = { id: "e-1", sealedConfig: "", sealedKeys: null };
  return {
    deletion,
    guard: (driver: RemovableDriver): Driver => deletion.guardDriver(driver, location),
    async open(config: object): Promise<Driver> {
      const options = { targets: createTargetPolicy(true), signal: AbortSignal.timeout(30_000) };
      return deletion.guardDriver(await openDriver(driverConfig.parse(config), options), location);
    },
    async stop(): Promise<void> {
      await db.close();
      removeTempFolder(folder);
    },
  };
}
