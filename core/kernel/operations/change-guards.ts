import { createConflictError } from "../errors.ts";

/** Returns the reason why an object can't be changed or removed now, or null. */
type ChangeGuard = (id: string) => Promise<string | null>;

/** Lets upper layers block a change in a lower layer, without a dependency on them. */
export function createChangeGuards() {
  const guards: ChangeGuard[] = [];
  return {
    addChangeGuard: (guard: ChangeGuard): void => {
      guards.push(guard);
    },
    /** @throws AppError `conflict` with the first reason found. */
    async assertChangeAllowed(id: string): Promise<void> {
      for (const guard of guards) {
        const reason = await guard(id);
        if (reason !== null) throw createConflictError(reason);
      }
    },
  };
}
