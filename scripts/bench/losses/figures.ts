import { setImmediate as nextTurn } from "node:timers/promises";
import { ScriptError } from "../../lib/script-error.ts";
import { type BenchFigure, toRow } from "../statistics.ts";
import { type Accident, accidentsAfterCleaning, mainAccidents, otherAccidents } from "./accidents.ts";
import { createCluster, day, lastHour, listNumbersBelow, month } from "./cluster.ts";
import { lives } from "./lives.ts";
import { type Replay, replay } from "./replay.ts";

const seeds = [1, 2, 3, 4, 5];
/** The second run has all keys one level deeper, as in `prod/config/app-1/`. */
const depths = [
  { root: "", label: "" },
  { root: "prod/", label: "deeper, " },
];
type Depth = (typeof depths)[number];
const figures: [name: string, text: string][] = [];
const faults: string[] = [];

async function measureLives({ root, label }: Depth): Promise<Map<string, Replay[]>> {
  const replays = new Map<string, Replay[]>();
  for (const [name, life] of Object.entries(lives)) {
    const clusters = seeds.map(createCluster);
    for (const cluster of clusters) life(cluster);
    // The simulation never waits, so Ctrl-C would have no effect until its end.
    await nextTurn();
    const lifeReplays = await Promise.all(clusters.map((cluster) => replay(cluster, root)));
    replays.set(name, lifeReplays);
    const hours = lifeReplays.flatMap(({ alertHours }) => alertHours);
    const first = hours.filter((hour) => hour < month).length / seeds.length;
    const later = (hours.length / seeds.length - first) / (lastHour / month - 1);
    figures.push([
      label + name,
      `${first.toFixed(1)} alerts in the first month, then ${later.toFixed(1)} a month`,
    ]);
    if (["together", "programs"].includes(name) && (first > 15 || later > 3))
      faults.push(`The life "${label}${name}" raises too many alerts.`);
  }
  return replays;
}

/** The accident happens to four applications of each cluster, at different hours. */
async function playAccident(
  date: number,
  accident: Accident,
  replays: readonly Replay[],
): Promise<boolean[]> {
  const outcomes: boolean[] = [];
  for (const { sends } of replays)
    for (const number of listNumbersBelow(4))
      outcomes.push(await sends(accident, `app-${number}`, date * day + 10 + 2 * number));
  return outcomes;
}

const formatShare = (outcomes: readonly boolean[]): string =>
  `${Number(((100 * outcomes.filter(Boolean).length) / outcomes.length).toFixed(1))}%`;

async function measureAccidents({ label }: Depth, replays: ReadonlyMap<string, Replay[]>): Promise<void> {
  const mustBeSent = { ...mainAccidents, ...accidentsAfterCleaning };
  const main: boolean[] = [];
  for (const [name, accident] of Object.entries({ ...mustBeSent, ...otherAccidents }))
    for (const life of accident.lives) {
      const byDate = await Promise.all(
        [0, 3, 20, 120].map((date) => playAccident(date, accident, replays.get(life) ?? [])),
      );
      await nextTurn();
      if (name in mustBeSent) main.push(...byDate.slice(1).flat());
      figures.push([
        `${label}${name}: ${life}`,
        `sent on day 0, 3, 20 and 120: ${byDate.map(formatShare).join(", ")}`,
      ]);
    }
  figures.push([
    `${label}original applications and Vault`,
    `sent from day 3: ${formatShare(main)} of ${main.length}`,
  ]);
  if (main.includes(false))
    faults.push(`The run "${label}accidents" missed an accident that has to be sent.`);
}

/**
 * How often the rule for losses sends ordinary life in made-up clusters, and how often it sends an accident. It fails if
 * the rule is outside its limits, at either depth of the folders.
 */
export async function measureLosses(): Promise<BenchFigure[]> {
  for (const depth of depths) await measureAccidents(depth, await measureLives(depth));
  if (faults.length > 0)
    throw new ScriptError([...figures.map((figure) => figure.join(": ")), ...faults].join("\n"));
  return figures.map(([name, text]) => toRow({ name: name.slice(0, 50), ours: text }));
}
