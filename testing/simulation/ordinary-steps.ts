import { copyFileSync, mkdirSync, readdirSync, rmSync } from "node:fs";
import path from "node:path";
import * as fc from "fast-check";
import { expect } from "vitest";
import { waitFor } from "../wait-for.ts";
import { change, disk, note, one, pick, type Step, step, take, unlessRefused } from "./ordinary-commands.ts";
import { misfortunes } from "./ordinary-misfortunes.ts";
import { destinationsOf } from "./ordinary-truths.ts";
import { copied, type Disk, disks, type OrdinaryWorld, theirs } from "./ordinary-world.ts";

// Actions of administrators in any order.

const taking = step("take", (model, world) => take(model, world), { isQuiet: true });
const pass = (hours: number): Step =>
  step(`pass(${hours})`, async (_model, world) => world.pass(hours), { isQuiet: true });

/** Simulates another program that copies Snapkeep's archives. */
function copyArchives({ dataFolder }: OrdinaryWorld, folder: string): void {
  const archives = path.join(dataFolder, "archives");
  for (const name of readdirSync(archives))
    if (name.endsWith(".snap"))
      copyFileSync(path.join(archives, name), path.join(folder, `${copied}${name}`));
}

type NewDestination = {
  disk: Disk;
  folder: string;
  adopts: boolean;
  givesUp: boolean;
  isForCluster: boolean;
  hasRules: boolean;
  isEncrypted: boolean;
  /** Whether another program has copied Snapkeep's archives there before. */
  hasArchives: boolean;
};
const addDestination = (what: NewDestination): Step =>
  step(`addDestination(${JSON.stringify(what)})`, async (model, world) => {
    const { destinations } = await world.snapkeep.execute("copies.destinations", {});
    // An empty mount point can't be distinguished from a new disk.
    if (destinations.length >= 3 || !world.isMounted(what.disk)) return;
    const folder = path.join(world.mountPoint(what.disk), what.folder);
    mkdirSync(folder, { recursive: true });
    if (what.hasArchives) copyArchives(world, folder);
    const saved = await unlessRefused(
      world.snapkeep.execute("copies.saveDestination", {
        encryption: "none",
        name: `d${world.passedHours}-${what.disk}-${what.folder}`,
        clusterId: what.isForCluster ? model.clusterId : null,
        adopts: what.adopts,
        giveUpDays: what.givesUp ? 0 : null,
        rules: what.hasRules ? { last: 1, leastDays: 0 } : null,
        config: { kind: "folder", path: folder },
      }),
    );
    if (saved === null) return;
    model.addedAfter.set(saved.id, model.taken.length - 1);
    if (what.isEncrypted) await world.encrypt(saved.id);
  });
const keep = (rule: { last: number; leastDays: number }): Step =>
  step(`keep(${JSON.stringify(rule)})`, async (model, world) => {
    if (model.clusterId === null) return;
    await world.snapkeep.execute("retention.save", { clusterId: model.clusterId, ...rule });
    model.rule = {
      last: Math.min(rule.last, model.rule?.last ?? rule.last),
      leastDays: Math.min(rule.leastDays, model.rule?.leastDays ?? rule.leastDays),
    };
  });

const givesUp = fc.boolean();
const rule = fc.record({ last: fc.integer({ min: 1, max: 3 }), leastDays: fc.constantFrom(0, 5) });
const newDestination = fc.record({
  disk,
  folder: fc.constantFrom("", "a"),
  adopts: fc.boolean(),
  givesUp,
  isForCluster: fc.boolean(),
  hasRules: fc.boolean(),
  isEncrypted: fc.boolean(),
  hasArchives: fc.boolean(),
});

const kinds = [
  fc
    .integer({ min: -200, max: 200 })
    .map((hours) => step(`setClock(${hours})`, async (_model, world) => world.setClock(hours))),
  newDestination.map(addDestination),
  fc.record({ pick, disk, folder: fc.constantFrom("", "b"), givesUp }).map(({ pick: index, ...to }) =>
    step(`moveDestination(${index}, ${JSON.stringify(to)})`, async (_model, world) => {
      const destination = one(await destinationsOf(world), index);
      if (destination === undefined || !world.isMounted(to.disk)) return;
      const folder = path.join(world.mountPoint(to.disk), to.folder);
      mkdirSync(folder, { recursive: true });
      await change(world, destination, { folder });
      // It can only be moved if the archives are also here, so they are removed here afterwards.
      await change(world, { ...destination, folder }, { givesUp: to.givesUp });
    }),
  ),
  disk.map((which) =>
    step(`unmountOrMount(${which})`, async (_model, world) => {
      if (world.isMounted(which)) world.unmount(which);
      else expect(world.mount(which)).toEqual([]);
    }),
  ),
  fc.record({ pick, ours: fc.boolean() }).map(({ pick: index, ours }) =>
    step(`anotherToolRotates(${index}, ${ours})`, async (model, world) => {
      const destination = one(await destinationsOf(world), index);
      if (destination === undefined || !world.isMounted(destination.disk)) return;
      const { folder } = destination;
      for (const old of readdirSync(folder)) if (old.startsWith(theirs)) rmSync(path.join(folder, old));
      model.foreign += 1;
      await world.saveAsOther(path.join(folder, `${theirs}${model.foreign}.snap`));
      if (ours) copyArchives(world, folder);
    }),
  ),
  fc.record({ pick, isOpened: fc.boolean() }).map(({ pick: index, isOpened }) =>
    step(`deleteSnapshot(${index}, ${isOpened})`, async (model, world) => {
      const { snapkeep } = world;
      const rows = await snapkeep.listRows();
      const away = rows.filter(({ awayAt }) => awayAt !== null);
      const id = one(isOpened && away.length > 0 ? away : rows, index)?.id ?? "";
      const taken = model.taken.find((each) => each.id === id);
      if (taken === undefined) return;
      const remove = () => unlessRefused(snapkeep.execute("snapshots.delete", { id }));
      // Another user opens it at the same moment.
      const open = () => unlessRefused(snapkeep.execute("snapshots.fetch", { id }));
      const removed =
        isOpened && away.length > 0 ? await world.beforeNextArchive(open, remove) : await remove();
      taken.wasDeleted = removed !== null;
      taken.mayGo ||= taken.wasDeleted;
    }),
  ),
  rule.map(keep),
  fc.constant(
    step("removeOrAddCluster", async (model, world) => {
      const { snapkeep } = world;
      if (model.clusterId === null) {
        const added = await snapkeep.execute("clusters.create", {
          continuesHistory: true,
          name: "prod",
          addresses: [world.consulAddress],
        });
        model.clusterId = added.id;
      } else {
        await unlessRefused(snapkeep.execute("clusters.remove", { id: model.clusterId }));
        model.clusterId = (await snapkeep.execute("clusters.list", {})).clusters[0]?.id ?? null;
      }
    }),
  ),
  fc.constant(step("restart", (_model, world) => world.restart())),
  givesUp.map((gives) =>
    step(`loseKey(${gives})`, async (_model, world) => {
      const before = await destinationsOf(world);
      await world.loseKey();
      for (const destination of before) {
        await change(world, destination, { folder: destination.folder, givesUp: gives });
        if (destination.isSealed) await world.encrypt(destination.id);
      }
    }),
  ),
  fc.integer({ min: 0, max: 300 }).map((ms) =>
    step(`kill(${ms})`, async (model, world) => {
      await world.kill(ms);
      for (const { id, source } of await world.snapkeep.listRows())
        if (source === "manual") await note(model, world, id);
    }),
  ),
  // The first such step saves the database, and the next one restores that outdated copy.
  fc.constant(
    step("databaseOfBefore", async (model, world) => {
      if (!world.hasOldDatabase()) return world.keepDatabase();
      await world.putDatabaseBack();
      model.forgets = true;
      model.clusterId = (await world.snapkeep.execute("clusters.list", {})).clusters[0]?.id ?? null;
    }),
  ),
  pick.map((index) =>
    step(`giveDestinationUp(${index})`, async (_model, world) => {
      const destination = one(await destinationsOf(world), index);
      if (destination === undefined) return;
      await change(world, destination, { givesUp: false });
      world.pass(2);
      await world.snapkeep.runtime.copy();
      const { id, folder } = destination;
      const isRemoved = await unlessRefused(world.snapkeep.execute("copies.removeDestination", { id }));
      const isShared = (await destinationsOf(world)).some((other) =>
        `${other.folder}/`.startsWith(`${folder}/`),
      );
      if (isRemoved === null || isShared || !world.isMounted(destination.disk)) return;
      for (const name of readdirSync(folder)) rmSync(path.join(folder, name), { recursive: true });
    }),
  ),
  fc
    .integer({ min: 1, max: 4 })
    .map((hours) => step(`tryWithCopy(${hours})`, (_model, world) => world.tryWithCopy(hours))),
  pick.map((index) =>
    step(`copyIsDeletedByHand(${index})`, async (model, world) => {
      const { snapkeep } = world;
      const row = one(
        (await snapkeep.listRows()).filter(({ awayAt }) => awayAt !== null),
        index,
      );
      const taken = model.taken.find(({ id }) => id === row?.id);
      if (taken === undefined || disks.some((which) => !world.isMounted(which))) return;
      for (const { folder } of await destinationsOf(world))
        for (const name of readdirSync(folder, { recursive: true, encoding: "utf8" }))
          if (name.includes(taken.id)) rmSync(path.join(folder, name));
      taken.mayGo = true;
      // Then a user opens it.
      await unlessRefused(snapkeep.execute("snapshots.fetch", { id: taken.id }));
      await waitFor("an answer", async () => {
        const found = await snapkeep.snapshotRow(taken.id);
        return found === null || found.fetchFault !== null || found.awayAt === null ? true : null;
      });
    }),
  ),
  fc.constant(
    step("secondDatacenter", async (model, world) => {
      if (world.hasSecondDatacenter()) return world.loseDatacenter();
      await world.addDatacenter();
      await take(model, world, "dc2");
    }),
  ),
  fc.constant(
    step("confirmDestinations", async (_model, world) => {
      for (const { id, hold, disk: which } of await destinationsOf(world))
        if (hold !== null && world.isMounted(which))
          await unlessRefused(world.snapkeep.execute("copies.confirmDestination", { id }));
    }),
  ),
] as const;

const shuffled = <T>(all: T[]) => fc.shuffledSubarray(all, { minLength: all.length });
const shift = step(
  "takeAndPass(8)",
  async (model, world) => {
    await take(model, world);
    world.pass(8);
  },
  { isQuiet: true },
);
const day = [shift, shift, shift];
const passing = fc.integer({ min: 1, max: 60 }).map(pass);
const ordinary = [fc.constant(taking), fc.constant(taking), fc.constant(taking), passing, passing];

/** A day of a typical installation, and then each of these kinds twice, because many undo their first step. */
const storyOf = (some: fc.Arbitrary<Step>[]): fc.Arbitrary<Step[]> =>
  fc
    .record({
      destination: newDestination.map((what) => addDestination({ ...what, disk: "first", folder: "" })),
      rule: fc.option(rule),
      isLater: fc.boolean(),
      steps: fc.tuple(...ordinary, ...some, ...some).chain(shuffled),
    })
    .map(({ destination, rule: first, isLater, steps }) => [
      ...(first === null ? [] : [keep(first)]),
      ...(isLater ? [...day, destination] : [destination, ...day]),
      ...steps,
    ]);

const storyCount = 5;
/** Stories that together have every kind of step. With all kinds in one, interesting combinations would be rare. */
export const stories = shuffled<fc.Arbitrary<Step>>([...kinds, ...misfortunes]).chain((all) =>
  fc.tuple(
    ...Array.from({ length: storyCount }, (_, story) =>
      storyOf(all.filter((_kind, at) => at % storyCount === story)),
    ),
  ),
);
