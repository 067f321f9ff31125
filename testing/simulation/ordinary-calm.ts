import { expect } from "vitest";
import { take } from "./ordinary-commands.ts";
import { answerAlerts } from "./ordinary-misfortunes.ts";
import { checkTruths, destinationsOf, type Model } from "./ordinary-truths.ts";
import { archivesIn, disks, type OrdinaryWorld } from "./ordinary-world.ts";

/**
 * After a day of calm, snapshots, copies and retention run again without a click, unless an open alert says what a
 * user has to decide. An alert only excuses what it names. Then the alerts are answered, and the same holds again.
 */
export async function checkCalmDays(model: Model, world: OrdinaryWorld): Promise<void> {
  if (model.clusterId === null || !(await checkCalmDay(model, world))) return;
  for (const disk of disks) if (!world.isMounted(disk)) expect(world.mount(disk)).toEqual([]);
  await answerAlerts(model, world);
  await checkCalmDay(model, world);
}

/** @returns whether an alert asks for a decision. */
async function checkCalmDay(model: Model, world: OrdinaryWorld): Promise<boolean> {
  const { snapkeep } = world;
  const before = model.taken.length;
  for (const hours of [1, 24]) {
    await take(model, world);
    await checkTruths(model, world);
    world.pass(hours);
  }
  await take(model, world);
  await checkTruths(model, world);
  world.pass(1);
  await checkTruths(model, world);
  expect(model.taken.length - before, "snapshots have stopped").toBe(3);

  const { alarms: alerts } = await snapkeep.execute("alerts.list", {});
  const open = alerts.filter(
    ({ endedAt, severity, action }) =>
      endedAt === null && (severity !== "notice" || action?.label === "Release…"),
  );
  const says = (text: string): boolean => open.some(({ title }) => title.includes(text));
  await checkCopies(model, world, (name) => says(` ${name} `));
  await checkRetention(model, world, { before, says });
  return open.some(({ condition }) => condition === "copies" || condition === "records");
}

async function checkCopies(model: Model, world: OrdinaryWorld, isNamed: (name: string) => boolean) {
  const newest = model.taken.at(-1);
  const rows = await world.snapkeep.listRows();
  const isLatest = rows[0]?.id === newest?.id;
  for (const { id, name, folder, clusterId, hold, rules } of await destinationsOf(world)) {
    if (isNamed(name) || (clusterId ?? model.clusterId) !== model.clusterId) continue;
    expect(hold, `${name} is on hold, and no alert names it`).toBeNull();
    // After the clock was set back, a destination's own rules can prefer an earlier copy.
    if (rules !== null && !isLatest) continue;
    expect(await archivesIn(folder, world.kitsOf(id)), `${name} gets no copies`).toContain(newest?.sha256);
  }
}

async function checkRetention(
  model: Model,
  { snapkeep }: OrdinaryWorld,
  { before, says }: { before: number; says: (text: string) => boolean },
) {
  const isEarlierKept = says("exempt from retention") || says("has lost");
  const waitsForCopies = ["Copies to ", "can't be used"].some(says);
  if (waitsForCopies) return;
  for (const { id } of model.taken.slice(isEarlierKept ? before : 0)) {
    if ((await snapkeep.snapshotRow(id)) === null) continue;
    const { text, isOn } = await snapkeep.execute("retention.why", { id });
    if (isOn) expect(text, `${id} stays, and no alert says why`).not.toContain("No retention rule keeps it");
  }
}
