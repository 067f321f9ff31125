"use client";

import { useEffect, useRef } from "react";
import { useStored } from "#app/_client/use-stored.ts";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import type { TextDiffView } from "#app/_ui/values/text-diff.tsx";
import type { Comparison } from "#core/inspect/comparisons/contract.ts";
import type { Chosen } from "../_lib/rows.ts";
import { DifferenceCard } from "./difference-card.tsx";
import classes from "./reader.module.css";

type Props = { comparison: Comparison; chosen: readonly Chosen[]; waiting: boolean };

const readView = (stored: unknown): TextDiffView => (stored === "split" ? "split" : "unified");

/** The selected differences, one below the other. */
export function Reader({ comparison, chosen, waiting }: Props) {
  const [view, setView] = useStored("snapkeep.compare.view", readView);
  const area = useRef<HTMLDivElement>(null);
  const first = chosen[0];
  // biome-ignore lint/correctness/useExhaustiveDependencies: another difference is read from its beginning
  useEffect(() => {
    if (area.current !== null) area.current.scrollTop = 0;
  }, [first?.id]);
  if (first === undefined) {
    return (
      <Panel className={classes.empty}>
        {waiting ? (
          <SkeletonList rows={6} height={30} />
        ) : (
          <p className="t3">Select a change to see what differs.</p>
        )}
      </Panel>
    );
  }
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
    <section ref={area} className={classes.reader} aria-label="Selected changes" tabIndex={0}>
      {chosen.map((one, index) => (
        <DifferenceCard
          key={`${one.kind} ${one.id}`}
          comparison={comparison}
          chosen={one}
          view={view}
          {...(index === 0 ? { onView: setView } : {})}
        />
      ))}
    </section>
  );
}
