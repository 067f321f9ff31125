import type { ArchiveWriter, RemovableStore } from "#core/engine/storage/index.ts";

/** Steps of the archive store where an operation can be paused: before or right after the step. */
export type HoldPoint =
  "create:before" | "commit:before" | "commit:after" | "remove:before" | "remove:after" | "open:before";

export type Hold = ReturnType<typeof createHold>;

/**
 * Pauses operations at a step of the archive store, so that a test can act or kill the process at exactly that moment.
 * Can also make writes fail. It wraps the real store and changes nothing else.
 */
export function createHold() {
  const armed = new Map<HoldPoint, () => void>();
  let goOn: () => void = () => undefined;
  let waiting = new Promise<void>((resolve) => {
    goOn = resolve;
  });
  let failure: Error | null = null;

  async function pass(point: HoldPoint): Promise<void> {
    const arrive = armed.get(point);
    if (arrive === undefined) return;
    armed.delete(point);
    arrive();
    await waiting;
  }

  async function step(name: "commit" | "remove", work: () => Promise<void>): Promise<void> {
    await pass(`${name}:before`);
    await work();
    await pass(`${name}:after`);
  }

  return {
    /** Pauses the next operation at this step until `release`. @returns when it is paused. */
    next(point: HoldPoint): { reached: Promise<void> } {
      const reached = new Promise<void>((resolve) => armed.set(point, resolve));
      return { reached };
    },
    /** From now on every write to the store fails with this. */
    fail(error: Error): void {
      failure = error;
    },
    /** Continues all paused operations and ends the simulated failures. */
    release(): void {
      armed.clear();
      failure = null;
      goOn();
      waiting = new Promise((resolve) => {
        goOn = resolve;
      });
    },
    around: (store: RemovableStore): RemovableStore => ({
      ...store,
      create: async (id, part) => {
        if (part !== "contents") await pass("create:before");
        const writer = await store.create(id, part);
        if (part === "contents") return writer;
        const held: ArchiveWriter = {
          ...writer,
          write: (chunk) => (failure === null ? writer.write(chunk) : Promise.reject(failure)),
          commit: () => step("commit", () => writer.commit()),
        };
        return held;
      },
      open: async (id, range, part) => {
        if (part !== "contents") await pass("open:before");
        return store.open(id, range, part);
      },
      remove: (id, part) => step("remove", () => store.remove(id, part)),
    }),
  };
}
