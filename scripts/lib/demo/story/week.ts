import { dayMs, hourMs, minuteMs } from "#core/kernel/time/durations.ts";
import { sayDoing } from "../demo-program.ts";
import { deployAndHotfixShop, lastAccidentMs, loseAndRestoreSearch, loseRoutes } from "./accidents.ts";
import { writeActivity, writeSettings } from "./applications.ts";
import { protect, scheduleDrill, takeSnapshot, waitForDrill, waitForSchedule } from "./safeguards.ts";
import { dc1, dc2, openStage, type Setting, type Stage } from "./stage.ts";
import { type Account, createTeam, type Team } from "./team.ts";

type Scene = { atMs: number; play: (atMs: number) => Promise<unknown> };

const days = 7;
const halfDayMs = 12 * hourMs;

/** Plays the week up to now. @returns its accounts, the administrator first. */
export async function playWeek(setting: Setting): Promise<Account[]> {
  const endMs = Date.now() - lastAccidentMs;
  // It begins at noon or midnight, so that the scenes have the same distance from the scheduled runs at any time of day.
  const startMs = Math.floor(endMs / halfDayMs) * halfDayMs - (days * dayMs - halfDayMs);
  await writeSettings(setting.consul.dc1);
  const stage = await openStage(setting, startMs + 17 * minuteMs);
  try {
    sayDoing("users and safeguards");
    const team = await createTeam(stage);
    await protect(stage, team.admin);
    const scenes = [
      ...planScheduledRuns(stage, team, startMs, endMs),
      ...(await planDrills(stage, team, startMs)),
      ...planTeamScenes(stage, team, startMs),
    ].toSorted((a, b) => a.atMs - b.atMs);
    for (const { atMs, play } of [...scenes, { atMs: endMs, play: () => loseRoutes(stage, team, endMs) }]) {
      sayDoing(`day ${Math.ceil((atMs - startMs) / dayMs)} of ${days}`);
      stage.jumpTo(atMs);
      await play(atMs);
    }
    return team.accounts;
  } finally {
    await stage.runtime.stop();
  }
}

/** Before each scheduled run, the applications write what they have done since the last one. */
function planScheduledRuns(stage: Stage, { admin }: Team, startMs: number, endMs: number): Scene[] {
  const { consul, everyHours } = stage;
  const count = Math.floor((endMs - startMs) / (everyHours * hourMs));
  return Array.from({ length: count }).flatMap((_, run) => {
    const hours = Array.from({ length: everyHours }, (_, hour) => run * everyHours + hour);
    const dueMs = startMs + (run + 1) * everyHours * hourMs;
    const write = () =>
      Promise.all([writeActivity(consul.dc1, "dc1", hours), writeActivity(consul.dc2, "dc2", hours)]);
    return [
      { atMs: dueMs - 10 * minuteMs, play: write },
      { atMs: dueMs, play: () => waitForSchedule(stage, admin, dueMs) },
    ];
  });
}

async function planDrills(stage: Stage, { admin }: Team, startMs: number): Promise<Scene[]> {
  const scenes: Scene[] = [];
  for (const [at, dc] of [dc1, dc2].entries()) {
    const atMs = startMs + (4 + at) * dayMs + 3.5 * hourMs;
    await scheduleDrill(stage, admin, dc, atMs);
    scenes.push({ atMs, play: () => waitForDrill(stage, admin, dc) });
  }
  return scenes;
}

function planTeamScenes(stage: Stage, team: Team, startMs: number): Scene[] {
  const toTimeMs = (day: number, hours: number) => startMs + day * dayMs + hours * hourMs;
  const pinned = { ...dc1, note: "before the upgrade", pin: true };
  const fromFollower = { ...dc1, note: "from a follower", mode: "stale" } as const;
  return [
    { atMs: toTimeMs(2, 8.43), play: () => takeSnapshot(stage, team.admin, pinned) },
    { atMs: toTimeMs(6, 0.52), play: (atMs) => deployAndHotfixShop(stage, team, atMs, 6 * 24) },
    { atMs: toTimeMs(6, 7.21), play: () => takeSnapshot(stage, team.admin, fromFollower) },
    { atMs: toTimeMs(6, 10.68), play: (atMs) => loseAndRestoreSearch(stage, team, atMs) },
  ];
}
