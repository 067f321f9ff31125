import { useSyncExternalStore } from "react";

/**
 * State outside React, for values that are set elsewhere than shown, or that must survive a change of page. The server
 * renders the initial state.
 */
export function createStore<State>(initial: State) {
  let state = initial;
  const listeners = new Set<() => void>();
  const subscribe = (listener: () => void) => {
    listeners.add(listener);
    return () => listeners.delete(listener);
  };
  return {
    get: () => state,
    set(next: State): void {
      state = next;
      for (const listener of listeners) listener();
    },
    /** @param read must return the same object for the same state, or the component renders endlessly. */
    useValue: <Value>(read: (state: State) => Value): Value =>
      useSyncExternalStore(
        subscribe,
        () => read(state),
        () => read(initial),
      ),
  };
}
