import { createStore } from "#app/_client/store.ts";

/** Whether the list of shortcuts is open. The keyboard, the user menu and the phone's More menu open it. */
export const shortcutListOpenStore = createStore(false);

export function openShortcuts(): void {
  shortcutListOpenStore.set(true);
}
