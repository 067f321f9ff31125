import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { clusterId, isUnderWay, newDataFolder, startRuntime } from "../runtime.ts";
import { startWebhookReceiver } from "../servers/webhook-receiver.ts";
import { waitFor } from "../wait-for.ts";
import type { StoryConsul } from "./consul.ts";
import type { Limit } from "./limits.ts";
import { type Damage, Model } from "./model.ts";
import { recordsIn } from "./records.ts";

export type Scene = Awaited<ReturnType<typeof openScene>>;
export const dc1 = { clusterId, datacenter: "dc1" };

/** Real time with jumps. The watch of the leader reads `performance.now` directly, so that jumps, too. */
function startClock() {
  const realMs = performance.now.bind(performance);
  const zeroMs = Date.parse("2027-03-01T00:20:00Z") - realMs();
  let skippedMs = 0;
  const monotonicMs = (): number => realMs() + skippedMs;
  performance.now = monotonicMs;
  return {
    monotonicMs,
    nowMs: (): number => Math.floor(zeroMs + monotonicMs()),
    skip(ms: number): void {
      skippedMs += ms;
    },
    stop: (): boolean => Reflect.deleteProperty(performance, "now"),
  };
}

/** Everything that one story has: Consul, a new Snapkeep, a channel, the model and the findings. */
export async function openScene(consul: StoryConsul) {
  await consul.startFrom("first");
  const clock = startClock();
  const options = {
    consulAddress: consul.target.httpAddress,
    token: consul.target.token,
    dataFolder: newDataFolder(),
    clock,
    env: { SNAPKEEP_RESTORE_WATCH_MS: "1", SNAPKEEP_RESTORE_SETTLE_MS: "300" },
  };
  const model = new Model();
  const scene = {
    consul,
    clock,
    model,
    snapkeep: await startRuntime(options),
    channel: await startWebhookReceiver(),
    live: await consul.read(),
    /** The names that existed at Snapkeep's last check. */
    checkedNames: new Set<string>(),
    /** The files of the team's own nightly job. */
    nightFiles: [] as Buffer[],
    /** The event or button that last changed each record. */
    lastWriters: new Map<string, string>(),
    /** The records of each accident that no channel was notified of yet. */
    untold: new Map<string, readonly string[]>(),
    /** The records that a limit has kept the user from repairing. */
    excuses: new Map<string, Limit>(),
    /** The folders that got a deploy before Snapkeep had noticed an older disk. */
    earlyDeploys: new Set<string>(),
    /** For how many days each damaged record has waited for the user. */
    ignoredDays: new Map<string, number>(),
    /** At most one: the undo of the user's last restore. */
    undos: [] as (() => Promise<unknown>)[],
    faults: new Set<string>(),
    limits: new Set<Limit>(),
    trace: [] as string[],

    log(text: string): void {
      scene.trace.push(`${new Date(clock.nowMs()).toISOString().slice(8, 16)} ${text}`);
    },
    labelOf: (snapshotId: string): string => `S${[...model.snapshots.keys()].indexOf(snapshotId)}`,
    damage: (): Damage[] => model.damageIn(scene.live),
    /** Runs something that writes to Consul. @returns the records that it has changed */
    async change(writer: string, work: () => Promise<unknown>): Promise<string[]> {
      const before = scene.live;
      await work();
      scene.live = await consul.read();
      const names = model.names().filter((name) => before.get(name) !== scene.live.get(name));
      for (const name of names) scene.lastWriters.set(name, writer);
      const damaged = new Set(scene.damage().map(({ name }) => name));
      for (const name of names.filter((record) => !damaged.has(record))) {
        scene.excuses.delete(name);
        scene.ignoredDays.delete(name);
      }
      return names;
    },
    /** Waits for running snapshots, and tells the model what the new archives contain. */
    async readSnapshots(): Promise<void> {
      const { listRows, archivePath } = scene.snapkeep;
      const rows = await waitFor("the snapshots", () =>
        listRows().then((all) => (all.some(isUnderWay) ? null : all)),
      );
      for (const { id, state, byName, mode } of rows.reverse()) {
        if (state !== "verified" || model.snapshots.has(id)) continue;
        const records = recordsIn(gunzipSync(readFileSync(archivePath(id))).toString("latin1"));
        model.addSnapshot(id, records, mode === "file");
        scene.log(`    ${scene.labelOf(id)} by ${byName}: ${records.size} records`);
      }
    },
    async restartSnapkeep(): Promise<void> {
      await scene.snapkeep.stop();
      scene.snapkeep = await startRuntime(options);
    },
    async close(): Promise<void> {
      await scene.snapkeep.remove().finally(clock.stop);
      scene.channel.stop();
    },
  };
  for (const [name, value] of scene.live) model.intend(name, value);
  return scene;
}
