import { availableParallelism } from "node:os";

/** The cores that a test runner plans for. Each worker starts servers of its own, so memory sets a limit, too. */
export const cores: number = Math.min(availableParallelism(), 8);
