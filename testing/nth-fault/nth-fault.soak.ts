import { beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { isOnPostgresql } from "../test-records.ts";
import { injectDatabaseFaults } from "./database-faults.ts";
import { injectFileFaults } from "./file-faults.ts";
import type { Point } from "./points.ts";
import { scenes } from "./scenes.ts";
import { createTrials } from "./trials.ts";

vi.mock(import("#core/kernel/rounds.ts"), async (load) => {
  const [real, { withoutTimers }] = await Promise.all([load(), import("./manual-rounds.ts")]);
  return { ...real, createRounds: withoutTimers(real.createRounds) };
});
// Alerts have a second timer, which would add their statements to the points of the current actor.
vi.mock(import("#core/monitoring/alerts/alert-checker.ts"), async (load) => {
  const real = await load();
  const createAlertChecker: typeof real.createAlertChecker = (deps) => ({
    ...real.createAlertChecker(deps),
    onChange: () => undefined,
  });
  return { createAlertChecker };
});

beforeAll(() => {
  injectDatabaseFaults();
  injectFileFaults();
});

const { hour, start } = scenes;
const wanted = new RegExp(process.env.SOAK_POINTS ?? "");
/** Scenes share many points, and each is tried in the first one that has it. */
const tried = new Set<Point>();

it.each(Object.entries(isOnPostgresql ? { hour, start } : scenes))(
  "Snapkeep gets over each fault in the scene %s",
  async (name, scene) => {
    const say = (line: string) => void process.stdout.write(`${name}: ${line}\n`);
    const trials = createTrials(scene);
    onTestFinished(trials.end);
    const { passed, problem } = await trials.play([]);
    expect(problem, "the scene without a fault").toBeNull();
    for (const kind of [/: INSERT /, /: open /]) expect(passed).toContainEqual(expect.stringMatching(kind));

    const points = passed.filter((point) => wanted.test(point) && !tried.has(point));
    // Workers go on after a fault of another one. The steps of a restore don't.
    const { problems, missed } = await trials.failEach(points, name === "hour" || name === "loss", say);
    for (const point of points)
      if (missed.includes(point)) say(`not passed again: ${point}`);
      else tried.add(point);
    say(`${points.length - missed.length} faults, of which ${problems.length} ended badly`);
    expect(problems).toEqual([]);
  },
);
