import type { StoryConsul } from "./consul.ts";
import { backUpAtNight, events } from "./events.ts";
import type { Limit } from "./limits.ts";
import { application } from "./records.ts";
import { reportDamage } from "./report-damage.ts";
import { openScene, type Scene } from "./scene.ts";
import { canHarm, isOrdinary, isVisit, parseStory, type StoryEvent, toText } from "./story.ts";
import { passMinutes, passToRun, setUpPlan } from "./time.ts";
import { followMainButton } from "./user.ts";

export type Ending = { faults: string[]; limits: Limit[]; trace: string };

/** Before each story, so that Snapkeep has writes that the night's backups lack. */
const morning = parseStory("write hour");

async function playEvent(scene: Scene, event: StoryEvent): Promise<void> {
  const { name, choice, isHasty } = event;
  const happen = () => events[name](scene, choice);
  scene.log(toText([event]));
  if (isVisit(name)) return void (await happen());
  if (canHarm(name)) scene.model.accidents += 1;
  const before = scene.live;
  const changed = (await scene.change(name, happen)).filter((record) => scene.model.isSaved(record, before));
  scene.model.observe(scene.live);
  // If Snapkeep never saw a record return, its second deletion is nothing new.
  const visible = changed.filter((record) => scene.live.has(record) || scene.checkedNames.has(record));
  // Users know of their own undo.
  if (canHarm(name) && name !== "undo") scene.untold.set(name, visible);
  if (!isHasty && !isOrdinary(name)) await passMinutes(scene);
}

/** The user follows the button, and comes back after the next snapshot. Then green must mean that nothing is damaged. */
async function playEnd(scene: Scene): Promise<void> {
  scene.log("the end");
  await passMinutes(scene);
  await followMainButton(scene);
  const damagedCount = scene.damage().length;
  await passToRun(scene);
  await followMainButton(scene);
  if (scene.damage().length < damagedCount) scene.limits.add("untilNextSnapshot");
  for (const damage of scene.damage())
    reportDamage(scene, "The status is green", damage, scene.excuses.get(damage.name));
  const hasRecords = scene.live.has(application.token) && scene.live.has(application.policy);
  if (hasRecords && !(await scene.consul.doesApplicationWork()))
    scene.faults.add("The status is green, but Consul denies a restored token");
}

export async function playStory(consul: StoryConsul, story: readonly StoryEvent[]): Promise<Ending> {
  const scene = await openScene(consul);
  try {
    await setUpPlan(scene);
    await backUpAtNight(scene);
    for (const event of [...morning, ...story]) await playEvent(scene, event);
    await playEnd(scene);
  } catch (error) {
    scene.faults.add(`The story broke off: ${error}`);
    if (error instanceof Error) scene.log(error.stack ?? "");
  }
  await scene.close();
  return { faults: [...scene.faults], limits: [...scene.limits], trace: scene.trace.join("\n") };
}
