import { createRehearsalError, type RehearsalLimit } from "#core/kernel/settings/rehearsal.ts";
import type { Operations } from "../operations.ts";

const refused: Partial<Record<keyof Operations, RehearsalLimit>> = {
  "restores.request": "consul",
  "restores.approve": "consul",
  "restores.start": "consul",
  "restores.returnToSafety": "consul",
  "restores.writeAuthMethods": "consul",
  "restores.repairNodes": "consul",
  "recoveries.request": "consul",
  "recoveries.apply": "consul",
  "recoveries.undo": "consul",
  "folders.applyRevert": "consul",
  "copies.tryDestination": "destinations",
  "copies.test": "destinations",
  "alerts.test": "messages",
  "alerts.tryChannel": "messages",
};

/**
 * The operations of a rehearsal. Those that would write outside of it fail at once. The clients of clusters and
 * destinations would refuse too, but a restore would then end with an unknown outcome.
 */
export function restrictForRehearsal(operations: Operations): Operations {
  const replaced = Object.entries(refused).map(([name, limit]) => {
    const refuse = () => Promise.reject(createRehearsalError(limit));
    return [name, { ...operations[name as keyof Operations], before: refuse, run: refuse }];
  });
  return { ...operations, ...Object.fromEntries(replaced) };
}
