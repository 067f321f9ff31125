"use client";

import { type RefObject, useEffect, useMemo, useState } from "react";
import { useWidth } from "#app/_client/browser/use-width.ts";
import type { DifferenceListEntry } from "../../_lib/entries.ts";
import type { fitLineNames } from "../../_lib/line-names.ts";
import { formatLineName, type LineName, needsFitting } from "../../_lib/line-text.ts";

/** Until the list is measured, and while a phone hides it. */
const usualWidthPx = 380;

/** Returns a function that names a line. The code for shortening is loaded when a name needs it. */
export function useLineNames(tree: RefObject<HTMLElement | null>, entries: readonly DifferenceListEntry[]) {
  const widthPx = useWidth(tree) || usualWidthPx;
  const [fitter, setFitter] = useState<{ fit: typeof fitLineNames } | null>(null);
  useEffect(() => {
    if (fitter !== null || !entries.some(needsFitting)) return;
    // If that fails, long names are cut at their end, and the next change of the list tries again.
    import("../../_lib/line-names.ts").then(
      (module) => setFitter({ fit: module.fitLineNames }),
      () => undefined,
    );
  }, [fitter, entries]);
  const names = useMemo(() => fitter?.fit(entries, widthPx), [fitter, entries, widthPx]);
  return (entry: DifferenceListEntry): LineName =>
    names?.get(entry.id) ?? { text: formatLineName(entry), number: null };
}
