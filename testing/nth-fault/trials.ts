import { expect } from "vitest";
import { actorOf, type Point, withFaults } from "./points.ts";
import type { Scene } from "./scenes.ts";
import { expectWellAgain } from "./well-again.ts";
import { protect, startWorld, type World } from "./world.ts";

/** Losses and restores keep their snapshots, so an old world is slow. */
const trialsPerWorld = 25;
/** A fault can keep a scene from reaching a later point, and some points only come now and then. */
const passesMax = 2;

/** Plays a scene again and again. A world in which something has ended badly is replaced. */
export function createTrials(scene: Scene) {
  let world: World | null = null;
  let count = 0;

  async function end(): Promise<void> {
    await world?.end();
    world = null;
  }

  /** @returns with `problem` null if all has ended well. */
  async function play(aims: readonly Point[]) {
    if (++count % trialsPerWorld === 0) await end();
    world ??= await protect(await startWorld());
    world.receiver.received.length = 0;
    let points: Awaited<ReturnType<typeof withFaults>> = { passed: [], hits: [] };
    try {
      await scene(world, async (work) => {
        points = await withFaults(aims, work);
      });
      // A backup takes longer than the rest of an hour.
      await expectWellAgain(world, { backsUp: points.hits.some((one) => /^(start|database)/.test(one)) });
      expect((await world.snapkeep().execute("audit.verify", {})).broken, "the audit log").toBeNull();
      return { ...points, problem: null };
    } catch (error) {
      await end();
      return { ...points, problem: String(error) };
    }
  }

  /**
   * Fails each point once. @returns the problems, and the points that the scene didn't pass again.
   * @param isShared whether each actor gets a fault in the same trial. If that ends badly, each is tried alone, too.
   */
  async function failEach(points: readonly Point[], isShared: boolean, say: (line: string) => void) {
    const left = new Set(points);
    const problems: string[] = [];
    async function attempt(aims: readonly Point[]): Promise<void> {
      const { hits, problem } = await play(aims);
      for (const point of hits) left.delete(point);
      if (problem === null) return say(`${points.length - left.size} of ${points.length} points`);
      const before = problems.length;
      if (hits.length > 1) for (const point of hits) await attempt([point]);
      if (problems.length > before) return;
      problems.push(`${problem}\n  after ${hits.join("\n  and ")}`);
      say(`${problems.at(-1)}`);
    }
    for (let pass = 0; pass < passesMax; pass++) {
      const queues = [...Map.groupBy(left, (point) => isShared && actorOf(point)).values()];
      while (queues.some((queue) => queue.length > 0))
        await attempt(queues.flatMap((queue) => queue.shift() ?? []));
    }
    return { problems, missed: [...left] };
  }

  return { play, failEach, end };
}
