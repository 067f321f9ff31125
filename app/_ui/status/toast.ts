import type { ReactNode } from "react";
import { createStore } from "#app/_client/store.ts";
import type { UiTone } from "./states.ts";

export type Toast = {
  tone: Extract<UiTone, "good" | "warn" | "bad">;
  title: string;
  message?: ReactNode;
  /** By default, errors disappear after 20 s, and others after 6 s. */
  autoClose?: number | false;
  /** A toast with the same ID is replaced. */
  id?: string;
};

export const toasts = createStore<readonly (Toast & { id: string })[]>([]);
let count = 0;

/** Shows a message at the bottom of the window. */
export function showToast(newToast: Toast): void {
  count += 1;
  const id = newToast.id ?? `toast-${count}`;
  toasts.set([...toasts.get().filter((entry) => entry.id !== id), { ...newToast, id }]);
}

export function hideToast(id: string): void {
  toasts.set(toasts.get().filter((entry) => entry.id !== id));
}
