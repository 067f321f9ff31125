import { existsSync, readFileSync } from "node:fs";
import { isAppError } from "#core/kernel/errors.ts";
import { minuteMs } from "#core/kernel/time/durations.ts";
import { datedArchive } from "../data/dated-archive.ts";
import { uploadArchive } from "../upload-archive.ts";
import type { Disk } from "./consul.ts";
import { application, folders, toValue, typeOf } from "./records.ts";
import { dc1, type Scene } from "./scene.ts";
import type { EventName } from "./story.ts";
import { pass, passDays, passToRun } from "./time.ts";
import { followMainButton, pressMainButtonOnce } from "./user.ts";

/** The factor spreads ten choices over a long list. */
const pick = <Item>(items: readonly Item[], choice: number): Item | undefined =>
  items[(choice * 37) % items.length];
const folderOf = (choice: number): string => folders[choice % folders.length] ?? "";
const namesIn = ({ live }: Scene, prefix: string): string[] =>
  [...live.keys()].filter((name) => name.startsWith(prefix));
const missingNames = (scene: Scene): string[] =>
  scene.damage().flatMap(({ name, kind }) => (kind === "missing" ? name : []));

/** Makes an intended change. Without a record to change, nothing happens. */
async function intend(scene: Scene, change: "write" | "delete", name: string | undefined): Promise<void> {
  if (name === undefined) return;
  const value = change === "write" ? toValue(name, scene.model.writeCount()) : undefined;
  await scene.consul.set(name, value);
  scene.model.intend(name, value);
  scene.log(`    ${change} ${value ?? name}`);
}

/** An application finds no settings, and writes its defaults for three keys or for all. */
async function writeDefaults({ consul }: Scene, keys: readonly string[], choice: number): Promise<void> {
  for (const key of choice < 5 ? keys.slice(0, 3) : keys) await consul.set(key, toValue(key, "default"));
}

/** A team adds twenty keys to its folder. */
async function deploy(scene: Scene, folder: string): Promise<void> {
  if (scene.untold.has("oldDisk")) scene.earlyDeploys.add(folder);
  for (let count = 0; count < 20; count += 1)
    await intend(scene, "write", `${folder}new${scene.model.writeCount()}`);
}

/** The team's own job saves an image of the server's disk, and a snapshot file. */
export async function backUpAtNight({ consul, nightFiles, clock }: Scene): Promise<void> {
  await consul.saveDisk("night");
  await consul.raiseIndex(30);
  nightFiles.push(datedArchive(await consul.save(), clock.nowMs()));
}

async function failAndStartFrom(scene: Scene, disk: Disk): Promise<void> {
  const { consul, untold } = scene;
  await consul.waitForAutopilot();
  await pass(scene, 15_000);
  await consul.server.kill();
  untold.set("the outage", []);
  await pass(scene, minuteMs);
  await pass(scene, 2 * minuteMs);
  if (untold.has("the outage")) scene.faults.add("No channel hears of an outage");
  await consul.startFrom(disk);
}

/** Of the archives with the least damage, the latest. */
function bestArchive({ model, snapkeep, log, labelOf }: Scene): Buffer {
  const [[id] = [""]] = [...model.snapshots]
    .filter(([snapshotId]) => existsSync(snapkeep.archivePath(snapshotId)))
    .reverse()
    .sort(([, a], [, b]) => model.damageIn(a).length - model.damageIn(b).length);
  log(`    the team downloads ${labelOf(id)}`);
  return readFileSync(snapkeep.archivePath(id));
}

export const events: Record<EventName, (scene: Scene, choice: number) => Promise<unknown>> = {
  async write(scene, choice) {
    for (const folder of [folderOf(choice), folderOf(choice + 1)])
      await intend(scene, "write", pick(namesIn(scene, folder), choice));
    if (choice > 4) await intend(scene, "write", `${folderOf(choice)}new${scene.model.writeCount()}`);
  },
  deploy: (scene, choice) => deploy(scene, folderOf(choice)),
  configure: (scene, choice) => intend(scene, "write", pick(namesIn(scene, "entry-"), choice)),
  tidy: (scene, choice) => intend(scene, "delete", pick(namesIn(scene, folderOf(choice)), choice + 3)),
  // Applications need one token, so deleting the last one would be an accident.
  revoke: (scene, choice) =>
    intend(
      scene,
      "delete",
      pick(
        namesIn(scene, "token-")
          .filter((name) => name !== application.token)
          .slice(1),
        choice,
      ),
    ),
  hour: (scene) => passToRun(scene),
  async day(scene, choice) {
    if (scene.damage().length === 0) await backUpAtNight(scene);
    await passDays(scene, choice === 9 ? 5 : 1);
  },
  async restart(scene) {
    await scene.restartSnapkeep();
    await pass(scene, minuteMs);
  },
  async upload(scene, choice) {
    await uploadArchive(scene.snapkeep, pick(scene.nightFiles, choice) ?? Buffer.of(), dc1);
    await pass(scene, minuteMs);
  },

  drop: ({ consul }, choice) => consul.deleteFolder(folderOf(choice)),
  async dropBesideDeploy(scene, choice) {
    await scene.consul.deleteFolder(folderOf(1 + (choice % 3)));
    await deploy(scene, folderOf(1 + ((choice + 1) % 3)));
  },
  /** The application restarts within seconds, before or after a deletion check. */
  async dropAndRestart(scene, choice) {
    const keys = namesIn(scene, folderOf(choice));
    await scene.consul.deleteFolder(folderOf(choice));
    if (choice % 2 === 0) await pass(scene, 5_000);
    else if (choice >= 5)
      for (const key of keys.filter((name) => scene.lastWriters.get(name) === "fixByImport"))
        scene.excuses.set(key, "recreatedTwice");
    await writeDefaults(scene, keys, choice);
  },
  /** The token follows once a snapshot has shown that its policy is gone. */
  async dropPolicy(scene) {
    if (!scene.live.has(application.policy)) return;
    await scene.consul.set(application.policy, undefined);
    await pass(scene, minuteMs);
    scene.clock.skip(minuteMs);
    if (scene.live.has(application.token)) await scene.consul.set(application.token, undefined);
  },
  dropEntry: ({ consul }, choice) => consul.set(`entry-${choice % 3}`, undefined),
  async wipe(scene, choice) {
    await scene.consul.deleteFolder("");
    const others = [...namesIn(scene, "token-"), ...namesIn(scene, "entry-")];
    if (choice > 6) for (const name of others) await scene.consul.set(name, undefined);
  },
  oldFile: ({ consul, nightFiles }, choice) => consul.restore(pick(nightFiles, choice)),
  outage: (scene) => failAndStartFrom(scene, "own"),
  oldDisk: (scene) => failAndStartFrom(scene, "night"),
  rebuild: (scene) => failAndStartFrom(scene, "empty"),

  hotfix(scene, choice) {
    const broken = scene
      .damage()
      .filter(({ name }) => /key|entry/.test(typeOf(name)) && !scene.model.isDeleted(name));
    return intend(scene, "write", pick(broken, choice)?.name);
  },
  defaults: (scene, choice) =>
    writeDefaults(
      scene,
      missingNames(scene).filter((name) => typeOf(name) === "key"),
      choice,
    ),
  /** The team runs `consul snapshot restore`. */
  async fixByFile(scene, choice) {
    if (scene.damage().length > 0)
      await scene.consul.restore(choice < 6 ? bestArchive(scene) : scene.nightFiles.at(-1));
  },
  /** The team writes the missing records again from its repository. */
  async fixByImport(scene) {
    for (const name of missingNames(scene)) await scene.consul.set(name, scene.model.lastWrite(name)?.value);
  },

  async follow(scene) {
    await pass(scene, 15_000);
    await followMainButton(scene);
  },
  async followLate(scene) {
    await passDays(scene, 1);
    await followMainButton(scene);
  },
  /** The user presses the main button once, and undoes the restore as soon as the page shows its result. */
  async followAndUndo(scene, choice) {
    await pass(scene, 15_000);
    scene.undos = [];
    await pressMainButtonOnce(scene);
    // The snapshot that follows a restore may or may not come first.
    await (choice < 5 ? scene.snapkeep.runtime.checkLive() : pass(scene, 15_000));
    scene.model.accidents += 1;
    await scene.change("undo", () => events.undo(scene, choice));
  },
  async undo({ undos, log, readSnapshots }) {
    await undos
      .pop()?.()
      .catch((error: unknown) => {
        if (!isAppError(error) || error.code === "internal") throw error;
        log(`    refused: ${error.message}`);
      });
    await readSnapshots();
  },
};
