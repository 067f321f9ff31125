// @ts-nocheck
/**
 * Runs steps in their order, several at a time. A step starts after those in its `after`, and later steps pass it
 * meanwhile, so that no lane stands still. Names in `after` that aren't among the steps are ignored.
 *
 * @template {{ id: string, after?: string[] }} Step
 * @template Outcome
 * @param {Step[]} steps
 * @param {number} lanes
 * @param {(step: Step, before: Outcome[]) => Promise<Outcome>} run gets the outcomes of the steps in `after`
 * @returns {Promise<Outcome[]>} in the order of the steps
 */
export async function runInLanes(steps, lanes, run) {
  const waiting = new Set(steps);
  const running = new Set();
  const outcomes = new Map();
  const listAwaitedSteps = (step) => steps.filter(({ id }) => step.after?.includes(id));
  while (outcomes.size < steps.length) {
    const ready = [...waiting].filter((step) =>
      listAwaitedSteps(step).every((awaitedStep) => outcomes.has(awaitedStep)),
    );
    for (const step of ready.slice(0, lanes - running.size)) {
      waiting.delete(step);
      const before = listAwaitedSteps(step).map((awaitedStep) => outcomes.get(awaitedStep));
      const ended = run(step, before).then((outcome) => {
        outcomes.set(step, outcome);
        running.delete(ended);
      });
      running.add(ended);
    }
    if (running.size === 0) throw new Error("Some steps wait for each other.");
    await Promise.race(running);
  }
  return steps.map((step) => outcomes.get(step));
}
