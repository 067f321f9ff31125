import { createConflictError } from "./errors.ts";

/** Returns the reason why an object can't be changed or removed now, or null. */
export type ChangeGuard = (id: string) => Promise<string | null>;

/** Lets upper layers block a change in a lower layer, without a dependency on them. */
export function createChangeGuards() {
  const users: ChangeGuard[] = [];
  return {
    addChangeGuard: (user: ChangeGuard): void => {
      users.push(user);
    },
    /** @throws AppError `conflict` with the first reason found. */
    async assertFree(id: string): Promise<void> {
      for (const user of users) {
        const why = await user(id);
        if (why !== null) throw createConflictError(why);
      }
    },
  };
}
