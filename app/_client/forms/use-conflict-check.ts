"use client";

import { useState } from "react";
import { findConcurrentEditConflict } from "./outdated-form.ts";

type Form<Saved, Values> = {
  /** Loads what is saved now. undefined: it was removed, which the server reports when the form is saved. */
  fetchCurrent: (saved: Saved) => Promise<Saved | undefined>;
  toFormValues: (saved: Saved) => Values;
  typed: Values;
  onMerged: (merged: Values, current: Saved) => void;
};

/**
 * Keeps a form from undoing another user's change. Pass `mergeAndThrowOnConflict` to `useActionAndRefresh`.
 * @param opened what the form edits, or null if it creates something.
 */
export function useConflictCheck<Saved, Values extends Record<string, unknown>>(
  opened: Saved | null,
  { fetchCurrent, toFormValues, typed, onMerged }: Form<Saved, Values>,
) {
  const [saved, setSaved] = useState(opened);
  async function mergeAndThrowOnConflict(): Promise<void> {
    if (saved === null) return;
    const current = await fetchCurrent(saved);
    if (current === undefined) return;
    const conflict = findConcurrentEditConflict({
      opened: toFormValues(saved),
      typed,
      saved: toFormValues(current),
    });
    if (conflict === null) return;
    setSaved(current);
    onMerged(conflict.merged, current);
    throw conflict.error;
  }
  return { saved, setSaved, mergeAndThrowOnConflict };
}
