/** Waits for work, but only for this long. The work goes on, and its result or failure is left to the caller. */
export function waitAtMost(work: Promise<unknown>, ms: number): Promise<boolean> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, ms, false);
    const onEnded = () => {
      clearTimeout(timer);
      resolve(true);
    };
    work.then(onEnded, onEnded);
  });
}
