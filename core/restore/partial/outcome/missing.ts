import type { Missing } from "../contract.ts";

/** What to do about a selected key or record that isn't restored, by the cause. */
const todos = {
  notInSnapshot: "For what this snapshot doesn't have, check the name or choose another snapshot.",
  hidden: "Create a new plan with an ACL token that can read everything you selected.",
  leftOut: "The notes say why the plan leaves something out. Fix that, then create a new plan.",
  withheld:
    "Management tokens and issued tokens stay invalid, because someone may have revoked them on purpose. Ask before you restore one, and then select it individually in the snapshot.",
  unsupported: "Restore the whole snapshot to get the keys that a partial restore can't write.",
  changedSinceList:
    "What has changed since the comparison stays, because it may be someone's repair. To restore it anyway, compare with now again.",
  conflict:
    "What an application or a user has written since the plan stays. Check that your applications work with it.",
  refused: "Fix the error that Consul has reported, then create a new plan.",
  unwritten: "Create a new plan to restore the rest.",
};
export type Cause = keyof typeof todos;

const namesMax = 10;
export const nothingMissing: Missing = { count: 0, names: [], todos: [] };

/** Adds the names of keys or records. Only the first are kept, because a plan can have 200,000. */
export function withMissing(known: Missing, cause: Cause, names: readonly string[]): Missing {
  if (names.length === 0) return known;
  return {
    count: known.count + names.length,
    names: [...known.names, ...names.slice(0, namesMax - known.names.length)],
    todos: [...new Set([...known.todos, todos[cause]])],
  };
}

export const toMissing = (groups: readonly (readonly [Cause, readonly string[]])[]): Missing =>
  groups.reduce((known, [cause, names]) => withMissing(known, cause, names), nothingMissing);
