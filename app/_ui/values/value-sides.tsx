import { formatBytes } from "../text/format.ts";
import { findRedactionRule, isSameValue, type ValuePair } from "./value-pair.ts";
import css from "./value-view.module.css";
import { ValueLines } from "./value-view-lines.tsx";

export type SideWords = readonly [before: string, after: string];

/** Names the two sides of a diff. In one column, they are told apart by their signs. */
export function SideHeadings({ headings, isSplit }: { headings: SideWords; isSplit: boolean }) {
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

type Props = { values: ValuePair; headings: SideWords; absent: SideWords };

/** Two values next to each other, if they have no lines to compare. */
export function ValueSides({ values, headings, absent }: Props) {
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
