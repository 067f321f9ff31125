import type { UnrestoredItems } from "../contract.ts";

/** What to do about a selected key or record that isn't restored, by the cause. */
const todos = {
  notInSnapshot: "If an item isn't in this snapshot, check its name or choose another snapshot.",
  hidden: "Create a new plan with an ACL token that can read everything you selected.",
  leftOut: "The notes explain why items were left out. Fix the cause, then create a new plan.",
  withheld:
    "Management tokens and issued tokens stay invalid, because someone may have revoked them on purpose. Ask before you restore one, and then select it individually in the snapshot.",
  unsupported: "Restore the whole snapshot to get the keys that a partial restore can't write.",
  changedSinceList:
    "Items that are newer in Consul than in the comparison were skipped, because someone may have repaired them. To restore them anyway, start a new comparison with Compare with now.",
  conflict:
    "Values that were written after the plan was created were kept. Check that your applications work with them.",
  refused: "Fix the error that Consul reported, then create a new plan.",
  held: "A session holds a key that differs. Release it or end that session, then revert again.",
  differs: "Someone may have written these keys on purpose. Look at their values before you overwrite them.",
  unwritten: "Create a new plan to restore the rest.",
};
export type UnrestoredCause = keyof typeof todos;

const namesMax = 10;
export const noUnrestoredItems: UnrestoredItems = { count: 0, names: [], todos: [] };

/** Adds the names of keys or records. Only the first are kept, because a plan can have 200,000. */
export function addUnrestoredItems(
  missing: UnrestoredItems,
  cause: UnrestoredCause,
  names: readonly string[],
): UnrestoredItems {
  if (names.length === 0) return missing;
  return {
    count: missing.count + names.length,
    names: [...missing.names, ...names.slice(0, namesMax - missing.names.length)],
    todos: [...new Set([...missing.todos, todos[cause]])],
  };
}

export const toUnrestoredItems = (
  groups: readonly (readonly [UnrestoredCause, readonly string[]])[],
): UnrestoredItems =>
  groups.reduce((missing, [cause, names]) => addUnrestoredItems(missing, cause, names), noUnrestoredItems);
