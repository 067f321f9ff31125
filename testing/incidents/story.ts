// A story is a list of events, written as `drop:1 hotfix:4! follow`.
import * as fc from "fast-check";

// The numbers are weights.
const ordinaryLife = {
  write: 12,
  deploy: 3,
  configure: 5,
  tidy: 4,
  revoke: 5,
  hour: 16,
  day: 3,
  restart: 3,
  upload: 2,
};
const accidents = {
  drop: 6,
  dropBesideDeploy: 4,
  dropAndRestart: 6,
  dropPolicy: 3,
  dropEntry: 3,
  wipe: 6,
  oldFile: 4,
  outage: 3,
  oldDisk: 3,
  rebuild: 4,
};
const reactions = { revoke: 18, hotfix: 20, defaults: 14, fixByFile: 18, fixByImport: 4 };
const visits = { follow: 22, followLate: 5, followAndUndo: 8 };
const regrets = { undo: 3 };
const allEvents = { ...ordinaryLife, ...accidents, ...reactions, ...visits, ...regrets };

export type EventName = keyof typeof allEvents;
export type StoryEvent = {
  name: EventName;
  /** From 0 to 9. It picks a folder, a record or a file. */
  choice: number;
  /** Written as `!`: the next event comes before Snapkeep's next check. */
  isHasty: boolean;
};

const isEventName = (name: string): name is EventName => Object.hasOwn(allEvents, name);
export const isOrdinary = (name: EventName): boolean => name in ordinaryLife;
export const isVisit = (name: EventName): boolean => name in visits;
/** A repair with an old file can lose writes, too. */
export const canHarm = (name: EventName): boolean =>
  name in accidents || name in regrets || name === "fixByFile";

export const toText = (story: readonly StoryEvent[]): string =>
  story.map(({ name, choice, isHasty }) => `${name}:${choice}${isHasty ? "!" : ""}`).join(" ");

export const parseStory = (text: string): StoryEvent[] =>
  (text.match(/\S+/g) ?? []).map((word) => {
    const [, name = "", choice = "0", haste] = /^(\w+)(?::(\d))?(!)?$/.exec(word) ?? [];
    if (!isEventName(name))
      throw new Error(`Unknown event "${word}". Use ${Object.keys(allEvents).join(", ")}.`);
    return { name, choice: Number(choice), isHasty: haste !== undefined };
  });

const dice = fc.array(fc.record({ lot: fc.nat(), choice: fc.nat(9), haste: fc.nat(6) }), {
  minLength: 4,
  maxLength: 10,
});

/** People only react while an accident is open, and only undo what they have restored. */
export async function generateStory(seed: number): Promise<StoryEvent[]> {
  const [rolls = []] = await fc.sample(fc.noBias(dice), { seed, numRuns: 1 });
  let [isAccidentOpen, hasVisited] = [false, false];
  return rolls.map(({ lot, choice, haste }) => {
    const weights = {
      ...ordinaryLife,
      ...accidents,
      ...(isAccidentOpen && { ...reactions, ...visits }),
      ...(hasVisited && regrets),
    };
    const lots = Object.entries(weights).flatMap(([name, weight]) => Array<string>(weight).fill(name));
    const name = lots.filter(isEventName)[lot % lots.length] ?? "hour";
    isAccidentOpen = canHarm(name) || (isAccidentOpen && (!isVisit(name) || name === "followAndUndo"));
    hasVisited ||= isVisit(name);
    return { name, choice, isHasty: haste === 0 };
  });
}

/** Leaves out one event after the other, as long as the story still fails. */
export async function shrinkStory(
  story: readonly StoryEvent[],
  fails: (story: readonly StoryEvent[]) => Promise<boolean>,
): Promise<readonly StoryEvent[]> {
  let shortest = story;
  for (let at = story.length - 1; at >= 0; at -= 1)
    if (await fails(shortest.toSpliced(at, 1))) shortest = shortest.toSpliced(at, 1);
  return shortest;
}
