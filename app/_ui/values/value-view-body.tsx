"use client";
import { type ReactNode, useMemo, useState } from "react";
import { useIsWideScreen } from "#app/_client/browser/use-is-wide-screen.ts";
import type { Scope } from "#core/kernel/operations/scope.ts";
import { formatBytes } from "../text/format.ts";
import { compareValues } from "./compare-values.ts";
import { RevealedBar } from "./reveal-form.tsx";
import { RevealOffer, type RevealPurpose } from "./reveal-offer.tsx";
import { type TextDiffView, TextDiffViewer } from "./text-diff.tsx";
import { useTimedReveal } from "./use-reveal.ts";
import { findRedactionRule, isSameValue, type ValuePair } from "./value-pair.ts";
import css from "./value-view.module.css";
import { ValueLines } from "./value-view-lines.tsx";
import { WholeValue } from "./whole-value.tsx";

export type ValueViewProps = {
  /** The key. */
  name: string;
  values: ValuePair;
  /** `whole` fills its container with all of `after`, and marks the changes if there is a `before`. */
  layout: TextDiffView;
  headings?: SideLabels;
  /** Shown for a side without the key. */
  absent?: SideLabels;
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
  const reveal = useTimedReveal(async (reason) => {
    const revealed = await onReveal(reason);
    setPurpose(null);
    return revealed;
  });
  const { before, after } = reveal.value ?? values;
  const { notes, lines } = useMemo(() => compareValues({ before, after }), [before, after]);
  const view = !useIsWideScreen() && layout === "split" ? "unified" : layout;
  const rule = findRedactionRule({ before, after });
  const diff = lines && (
    <TextDiffViewer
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

type SideLabels = readonly [before: string, after: string];

/** Names the two sides of a diff. In one column, they are told apart by their signs. */
function SideHeadings({ headings, isSplit }: { headings: SideLabels; isSplit: boolean }) {
  if (isSplit) {
    return (
      <div className={css.sides}>
        <p className={css.heading}>{headings[0]}</p>
        <p className={css.heading}>{headings[1]}</p>
      </div>
    );
  }
  return (
    <p className={css.heading}>
      <span>− {headings[0]}</span> <span>+ {headings[1]}</span>
    </p>
  );
}

type Props = { values: ValuePair; headings: SideLabels; absent: SideLabels };

/** Two values next to each other, if they have no lines to compare. */
function ValueSides({ values, headings, absent }: Props) {
  const isRedacted = findRedactionRule(values) !== null;
  const isSame = isSameValue(values);
  const sides = [
    { kind: "removed", shown: values.before, heading: headings[0], absence: absent[0] },
    { kind: "added", shown: values.after, heading: headings[1], absence: absent[1] },
  ];
  return (
    <div className={css.sides}>
      {sides.map(({ kind, shown, heading, absence }) => (
        <div key={kind} className={css.side} data-kind={shown === null || isSame ? undefined : kind}>
          <p className={`${css.heading} between`}>
            <span>{heading}</span>{" "}
            {shown !== null && !isRedacted && (
              <span className="t3">{formatBytes(shown.entry.valueBytes)}</span>
            )}
          </p>
          {shown === null ? (
            <p className={css.said}>{absence}</p>
          ) : (
            <ValueLines shown={shown} isRedacted={isRedacted} />
          )}
        </div>
      ))}
    </div>
  );
}
