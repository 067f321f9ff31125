/**
 * Runs steps in their order, several at a time. A step starts after those in its `after`, and later steps pass it
 * meanwhile, so that no lane stands still. Names in `after` that aren't among the steps are ignored.
 *
 * @param run gets the outcomes of the steps in `after`
 * @returns in the order of the steps
 */
export async function runInLanes<Step extends { id: string; after?: string[] }, Outcome>(
  steps: Step[],
  lanes: number,
  run: (step: Step, before: Outcome[]) => Promise<Outcome>,
): Promise<Outcome[]> {
  const waiting = new Set(steps);
  const running = new Set<Promise<void>>();
  const outcomes = new Map<Step, Outcome>();
  const listOutcomes = (endedSteps: Step[]) =>
    endedSteps.map((step) => outcomes.get(step)).filter((outcome) => outcome !== undefined);
  const listAwaitedSteps = (step: Step) => steps.filter(({ id }) => step.after?.includes(id));
  while (outcomes.size < steps.length) {
    const ready = [...waiting].filter((step) =>
      listAwaitedSteps(step).every((awaitedStep) => outcomes.has(awaitedStep)),
    );
    for (const step of ready.slice(0, lanes - running.size)) {
      waiting.delete(step);
      const ended = run(step, listOutcomes(listAwaitedSteps(step))).then((outcome) => {
        outcomes.set(step, outcome);
        running.delete(ended);
      });
      running.add(ended);
    }
    if (running.size === 0) throw new Error("Some steps wait for each other.");
    await Promise.race(running);
  }
  return listOutcomes(steps);
}
