"use client";
import { createStore } from "../store.ts";

/** Whether this page is from another build than the server. */
export const isPageOutdated = createStore(false);

/** Next throws an error of this name if the server doesn't know an action. Each build has its own IDs for them. */
const errorName = "UnrecognizedActionError";
export const isUpgradeError = (error: unknown): error is Error & { name: typeof errorName } =>
  error instanceof Error && error.name === errorName;

/** Passes on the failure of an action. After an upgrade, it says so. */
export function handleUpgradeAndRethrow(error: unknown): never {
  if (isUpgradeError(error)) {
    error.message = "Snapkeep was upgraded since this page was loaded. Reload it, then try again.";
    isPageOutdated.set(true);
  }
  throw error;
}
