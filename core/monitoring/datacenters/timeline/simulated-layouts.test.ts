import { expect, it } from "vitest";
import { summarizeChanges } from "#core/engine/archive/changes/index.ts";
import { type ContentsIndex, openContentsIndex } from "#core/engine/archive/contents-index/index.ts";
import type { KvRecord } from "#core/engine/archive/index.ts";
import { type CountedChange, parseSummaryChanges, type SummaryChanges } from "#core/inspect/changes/index.ts";
import { hourMs } from "#core/kernel/time/durations.ts";
import { createTestIndexSource, createTestKvRecord, makeIndex } from "#testing/data/contents-index.ts";
import { classifyChanges, toSummaryColumns } from "#testing/data/summaries.ts";

const weekHours = 168;
const settings = "host port timeout retries pool limit level region url mode ttl batch".split(" ");
const apps = ["shop", "billing", "search", "orders"];
const isOfficeHour = (hour: number) => hour % weekHours < 5 * 24 && hour % 24 >= 8 && hour % 24 < 18;

/** The keys of a datacenter, with Consul's rules for their indexes. */
function createCluster(seed: number) {
  const records = new Map<string, KvRecord>();
  let raftIndex = 0;
  let state = seed;
  const random = () => {
    state = (state * 48_271) % 2_147_483_647;
    return state / 2_147_483_647;
  };
  return {
    random,
    below: (limit: number) => Math.floor(random() * limit),
    list: (folder: string) => [...records].filter(([key]) => key.startsWith(folder)),
    remove: (key: string) => void records.delete(key),
    put(key: string, value: Uint8Array | null = Buffer.from(String(raftIndex).padStart(9))): void {
      raftIndex += 1;
      const createIndex = records.get(key)?.createIndex ?? raftIndex;
      records.set(key, createTestKvRecord(key, { value, createIndex, modifyIndex: raftIndex }));
    },
    takeSnapshot: () =>
      openContentsIndex(
        createTestIndexSource(
          makeIndex([...records].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, record]) => record)),
        ),
      ),
  };
}
type Cluster = ReturnType<typeof createCluster>;

type Layout = {
  /** Where people deploy. */
  folders: string[];
  /** On a working day. */
  deploysPerDay?: number;
  /** Each deploy overwrites this key. */
  onlyKey?: string;
  /** What programs write in an hour. */
  work: (cluster: Cluster, hour: number) => void;
};

function beat({ put }: Cluster): void {
  for (let host = 0; host < 20; host += 1) put(`heartbeats/web-${host}`);
}

const teamFolders = apps.flatMap((app) => [`${app}/`, `${app}/db/`]);
const layouts: Record<string, Layout> = {
  "a folder for each team": { folders: teamFolders, work: beat },
  Spring: { folders: apps.map((app) => `config/${app}/`), work: beat },
  Patroni: {
    folders: ["service/pg14/"],
    onlyKey: "config",
    deploysPerDay: 1,
    work({ put, random }, hour) {
      if (random() < (isOfficeHour(hour) ? 0.9 : 0.65)) put("service/pg14/status");
    },
  },
  "a sync that deletes and rewrites its folder": {
    folders: ["config/shop/"],
    work({ list, remove, put }) {
      for (const [key, { value }] of list("config/shop/")) {
        remove(key);
        put(key, value);
      }
    },
  },
  "a folder for each job": {
    folders: teamFolders,
    work({ list, remove, put, random, below }, hour) {
      for (const [key] of list("jobs/")) {
        const share = random();
        if (share < 0.3) remove(key);
        else if (share < 0.6) put(key);
      }
      for (let job = (isOfficeHour(hour) ? 15 : 5) + below(10); job > 0; job -= 1)
        put(`jobs/${hour * 100 + job}/status`);
    },
  },
  "twenty daily deploys below config/prod/APP/": {
    folders: apps.map((app) => `config/prod/${app}/`),
    deploysPerDay: 20,
    work: beat,
  },
  "three busy teams beside a fourth": {
    folders: ["config/prod/shop/"],
    work({ put }) {
      for (const app of apps.slice(1)) put(`config/prod/${app}/seen`);
    },
  },
  "heartbeats beside the settings": {
    folders: ["shop/"],
    onlyKey: "config",
    work({ put }) {
      for (const name of ["cursor", "last-run", "offset"]) put(`shop/${name}`);
    },
  },
  "25 heartbeats beside the settings": {
    folders: ["fleet/"],
    deploysPerDay: 1,
    work({ put }) {
      for (let host = 0; host < 25; host += 1) put(`fleet/heartbeat-${host}`);
    },
  },
};

/** Overwrites, adds or deletes one to five keys of a folder. @returns their names */
function deploy({ below, random, list, put, remove }: Cluster, { folders, onlyKey }: Layout): string[] {
  const folder = folders[below(folders.length)] ?? "";
  const existing = list(folder)
    .map(([key]) => key)
    .filter((key) => !key.includes("/", folder.length) && !key.includes("heartbeat"));
  const share = onlyKey ? 0 : random();
  const isAddition = share >= 0.6 && (share < 0.8 || existing.length < 10);
  const pickKey = () =>
    isAddition
      ? `${folder}flag-${String(below(1e6)).replace(/\d/g, (digit) => "abcdefghij".charAt(Number(digit)))}`
      : (existing.splice(below(existing.length), 1)[0] ?? "");
  const keys = onlyKey ? [folder + onlyKey] : Array.from({ length: 1 + below(5) }, pickKey);
  for (const key of keys) (share < 0.6 || isAddition ? put : remove)(key);
  return keys;
}

const isNamed = (key: string, foreground: readonly CountedChange[]): boolean =>
  foreground.some(({ scope, name }) =>
    scope === "key" ? key === name : name !== "" && key.startsWith(name),
  );

/** Two weeks of hourly snapshots, compared by their indexes. The first week only shows what is usual. */
async function simulateSecondWeek(layout: Layout, seed: number) {
  const { folders, onlyKey, deploysPerDay = 2, work } = layout;
  const cluster = createCluster(seed);
  for (const folder of folders) for (const name of onlyKey ? [onlyKey] : settings) cluster.put(folder + name);
  const summaries: SummaryChanges[] = [];
  const deploysByHour: string[][][] = [];
  const indexes: ContentsIndex[] = [await cluster.takeSnapshot()];
  for (let hour = 0; hour < 2 * weekHours; hour += 1) {
    const deploys: string[][] = [];
    for (let minute = 0; minute < 60 && isOfficeHour(hour); minute += 1)
      if (cluster.random() < deploysPerDay / 600) deploys.push(deploy(cluster, layout));
    deploysByHour.push(deploys);
    work(cluster, hour);
    const after = await cluster.takeSnapshot();
    const columns = toSummaryColumns(
      await summarizeChanges(indexes.at(-1) ?? null, after, "values", indexes.at(-25) ?? indexes[0]),
    );
    summaries.push(parseSummaryChanges({ id: `${hour}`, takenAt: new Date(hour * hourMs), ...columns }));
    indexes.push(after);
  }
  return classifyChanges(summaries.slice(weekHours), summaries).map(({ id, foreground }) => ({
    foreground,
    deploys: deploysByHour[Number(id)] ?? [],
  }));
}

it.each(Object.entries(layouts))(
  "with %s, 19 of 20 deploys show, and at most four rows a day have none",
  async (_, layout) => {
    const hours = [];
    for (const seed of [1_001, 20_002, 300_003, 4_000_004])
      hours.push(...(await simulateSecondWeek(layout, seed)));
    const areShown = hours.flatMap(({ deploys, foreground }) =>
      deploys.map((keys) => keys.some((key) => isNamed(key, foreground))),
    );
    const otherRows = hours.filter(
      ({ deploys, foreground }) => deploys.length === 0 && foreground.length > 0,
    );
    expect(areShown.length).toBeGreaterThan(10);
    expect(areShown.filter(Boolean).length / areShown.length).toBeGreaterThanOrEqual(0.95);
    expect(otherRows.length / (hours.length / 24)).toBeLessThanOrEqual(4);
  },
);
