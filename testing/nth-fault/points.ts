/** One different statement or file operation of one actor, such as "retention: rm /archives/N.snap". */
export type Point = `${string}: ${string}`;

export const actorOf = (point: Point): string => point.slice(0, point.indexOf(":"));

let actor = "";
let trial: { aims: Set<Point>; passed: Set<Point>; hits: Point[] } | null = null;

/** Names the worker, or the step of a user, that causes what happens from now on. */
export function actAs(name: string): void {
  actor = name;
}

/** Notes that an operation is about to happen. @param toName gives the same text for each repetition of it. */
export function mustFail(toName: () => string): boolean {
  if (trial === null) return false;
  const point: Point = `${actor}: ${toName()}`;
  trial.passed.add(point);
  if (!trial.aims.delete(point)) return false;
  trial.hits.push(point);
  return true;
}

/** Fails each of these points once, when `work` first passes it. `work` itself may fail of that, and of nothing else. */
export async function withFaults(aims: readonly Point[], work: () => Promise<unknown>) {
  const own = { aims: new Set(aims), passed: new Set<Point>(), hits: [] as Point[] };
  trial = own;
  try {
    await work();
  } catch (error) {
    if (own.hits.length === 0) throw error;
  } finally {
    trial = null;
  }
  return { passed: [...own.passed], hits: own.hits };
}
