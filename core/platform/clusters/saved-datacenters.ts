import { z } from "zod";
import {
  type Database,
  readSetting,
  type Tx,
  writeBookkeeping,
  writeSetting,
} from "#core/engine/db/index.ts";
import { raftServerList } from "#core/kernel/consul/consul-servers.ts";
import { defineStoredJson } from "#core/kernel/stored-json.ts";
import { datacenterHealth } from "./contract.ts";
import { serverTrail } from "./servers/trail.ts";

const settingKey = "clusters.seen";
const removedKey = "clusters.removed";
const seenDatacenter = datacenterHealth
  .pick({
    clusterId: true,
    datacenter: true,
    state: true,
    since: true,
    consulVersion: true,
    raftIndex: true,
    newServersSince: true,
    recoveredAt: true,
    unhealthySince: true,
  })
  .extend({
    raftServers: raftServerList.default([]),
    trail: serverTrail.optional(),
  });
const seenList = z.array(seenDatacenter);
const storedSeen = defineStoredJson("the last known state of datacenters", seenList);
const storedRemoved = defineStoredJson("the list of removed datacenters", z.array(z.string()));
export type SavedDatacenter = z.infer<typeof seenDatacenter>;

/** The last known state of datacenters. It is stored, because it is most useful during an outage. */
export function createSavedDatacenters(db: Database) {
  let lastWritten = { json: "", stateJson: "" };
  async function readRemovedKeys(tx: Tx = db.prisma): Promise<Set<string>> {
    const stored = await readSetting(tx, removedKey);
    return new Set(storedRemoved.readOr(stored, []));
  }
  return {
    /** Datacenters that users have removed, by `toScopeKey`. */
    readRemovedKeys: () => readRemovedKeys(),
    async setRemoved(key: string, isRemoved: boolean, tx: Tx = db.prisma): Promise<void> {
      const removedKeys = await readRemovedKeys(tx);
      if (removedKeys.has(key) === isRemoved) return;
      if (isRemoved) removedKeys.add(key);
      else removedKeys.delete(key);
      await writeSetting(tx, removedKey, JSON.stringify([...removedKeys]));
    },
    async read(): Promise<SavedDatacenter[]> {
      const stored = await readSetting(db.prisma, settingKey);
      return storedSeen.readOr(stored, []);
    },
    /** A datacenter's index changes all the time, so a new index is no reason for a backup. */
    async write(datacenters: readonly SavedDatacenter[]): Promise<void> {
      const saved = seenList.parse(datacenters);
      const json = JSON.stringify(saved);
      if (json === lastWritten.json) return;
      const stateJson = JSON.stringify(saved.map(({ raftIndex: _, ...dc }) => dc));
      if (stateJson === lastWritten.stateJson) await writeBookkeeping(db, settingKey, json);
      else await writeSetting(db.prisma, settingKey, json);
      lastWritten = { json, stateJson };
    },
  };
}
export type SavedDatacenters = ReturnType<typeof createSavedDatacenters>;
