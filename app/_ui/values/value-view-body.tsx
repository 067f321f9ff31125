"use client";
import { type ReactNode, useMemo, useState } from "react";
import { useWide } from "#app/_client/use-wide.ts";
import type { Scope } from "#core/kernel/scope.ts";
import { compareValues } from "./compare-values.ts";
import { RevealedBar } from "./reveal-form.tsx";
import { useReveal } from "./reveal-form-timer.ts";
import { RevealOffer, type RevealPurpose } from "./reveal-offer.tsx";
import { TextDiff, type TextDiffView } from "./text-diff.tsx";
import { findRedactionRule, type ValuePair } from "./value-pair.ts";
import { SideHeadings, type SideWords, ValueSides } from "./value-sides.tsx";
import css from "./value-view.module.css";
import { WholeValue } from "./whole-value.tsx";

export type ValueViewProps = {
  /** The key. */
  name: string;
  values: ValuePair;
  /** `whole` fills its container with all of `after`, and marks the changes if there is a `before`. */
  layout: TextDiffView;
  headings?: SideWords;
  /** Shown for a side without the key. */
  absent?: SideWords;
  /** Only for `whole`. */
  footer?: ReactNode;
  /** All of these have to allow revealing. */
  scopes: readonly Scope[];
  onReveal: (reason: string) => Promise<ValuePair>;
};

export function ValueViewBody({
  name,
  values,
  layout,
  headings = ["Before", "After"],
  absent = ["Doesn't exist", "Deleted"],
  footer,
  scopes,
  onReveal,
}: ValueViewProps) {
  const [purpose, setPurpose] = useState<RevealPurpose | null>(null);
  const reveal = useReveal(async (reason) => {
    const revealed = await onReveal(reason);
    setPurpose(null);
    return revealed;
  });
  const { before, after } = reveal.value ?? values;
  const { notes, lines } = useMemo(() => compareValues({ before, after }), [before, after]);
  const view = !useWide() && layout === "split" ? "unified" : layout;
  const rule = findRedactionRule({ before, after });
  const diff = lines && (
    <TextDiff
      hunks={[{ lines }]}
      view={view}
      label={name}
      contextLines={chooseContextLineCount(view, lines.length)}
    />
  );
  const offer = (
    <RevealOffer
      values={{ before, after }}
      purpose={purpose}
      onOpen={() => setPurpose("read")}
      scopes={scopes}
      pending={reveal.pending}
      error={reveal.error}
      onReveal={reveal.reveal}
    />
  );
  return (
    <div className={css.view}>
      {reveal.value !== null && (
        <div className={css.note}>
          <RevealedBar secondsLeft={reveal.secondsLeft} onHide={reveal.hide} />
        </div>
      )}
      {notes.length > 0 && <p className={css.note}>{notes.join(" ")}</p>}
      {view === "whole" && after !== null ? (
        <WholeValue
          name={name}
          shown={after}
          isRedacted={rule !== null}
          diff={diff}
          footer={footer}
          onReveal={() => setPurpose("save")}
        >
          {offer}
        </WholeValue>
      ) : (
        <>
          {diff !== null && <SideHeadings headings={headings} isSplit={view === "split"} />}
          {diff ?? <ValueSides values={{ before, after }} headings={headings} absent={absent} />}
          {offer}
        </>
      )}
    </div>
  );
}

const unfoldedLinesMax = 200;

/** A long value is folded in every layout, or its changes would be hard to find. */
function chooseContextLineCount(view: TextDiffView, lineCount: number): number {
  return view === "whole" && lineCount <= unfoldedLinesMax ? lineCount : 3;
}
