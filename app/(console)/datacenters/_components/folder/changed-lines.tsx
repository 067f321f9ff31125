"use client";

import { useState } from "react";
import { type TextDiffLine, toSideBySideRows } from "#app/_ui/values/text-diff-rows.ts";
import { ValueText } from "#app/_ui/values/value-text.tsx";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import css from "./folder.module.css";

export type Line = TextDiffLine;

const rowsPerClick = 100;

const measureIndent = (line: Line | null): number =>
  line?.parts
    .map(({ text }) => text)
    .join("")
    .search(/\S/) ?? -1;

/** `max: 40 → 4` needs the name only once. */
function dropCommonStart(before: Line | null, after: Line | null): Line | null {
  const [first, ...others] = after?.parts ?? [];
  if (
    after === null ||
    others.length === 0 ||
    first?.marked !== false ||
    first.text !== before?.parts[0]?.text
  )
    return after;
  // The start of a changed word stays, or `4.11 → 4.12` would read as `4.11 → 12`.
  const text = first.text.slice(first.text.lastIndexOf(" ") + 1);
  return { ...after, parts: [{ text, marked: false }, ...others] };
}

/** The changed rows, and the less indented ones above them, which say where in YAML or JSON they are. */
function listShownRows(lines: readonly Line[]) {
  const rows = toSideBySideRows(lines);
  const shownRows: { at: number; lines: Line[] }[] = [];
  let indent = 0;
  for (const [at, { before, after }] of [...rows.entries()].reverse()) {
    const rowIndent = measureIndent(after ?? before);
    const isSame = before?.kind === "same";
    if (isSame && (rowIndent < 0 || rowIndent >= indent)) continue;
    indent = Math.max(0, rowIndent);
    // A single line takes no more room than the note that it is hidden.
    const hiddenLine = rows[at + 1]?.after;
    if (shownRows.at(-1)?.at === at + 2 && hiddenLine) shownRows.push({ at: at + 1, lines: [hiddenLine] });
    shownRows.push({
      at,
      lines: (isSame ? [before] : [before, dropCommonStart(before, after)]).filter((line) => line !== null),
    });
  }
  return shownRows.reverse();
}

/** Every changed line of a value. */
export function ChangedLines({ lines, notes }: { lines: readonly Line[]; notes: readonly string[] }) {
  const [rowsMax, setRowsMax] = useState(rowsPerClick);
  const rows = listShownRows(lines);
  return (
    <div className={`${css.value} ${css.lines}`}>
      {rows.slice(0, rowsMax).map((row, position) => {
        const skippedCount = row.at - (rows[position - 1]?.at ?? -1) - 1;
        return (
          <div key={row.at}>
            {skippedCount > 0 && <div className="t3">⋯ {formatCountWithNoun(skippedCount, "line")}</div>}
            <ChangedRow lines={row.lines} />
          </div>
        );
      })}
      {rows.length > rowsMax && (
        <button type="button" className={`link fs12 ${css.open}`} onClick={() => setRowsMax(rowsMax * 4)}>
          Show more lines
        </button>
      )}
      <span className="t3">{notes.join(" ")}</span>
    </div>
  );
}

/** One line, or what it was and what it became. */
export function ChangedRow({ lines }: { lines: readonly Line[] }) {
  const hasMarks = lines.some(({ parts }) => parts.some(({ marked }) => marked));
  return lines.map((line, at) => (
    <span key={line.kind}>
      {at > 0 && <span className={css.arrow}> → </span>}
      <ChangedLine line={line} isAllMarked={line.kind !== "same" && !hasMarks} />
    </span>
  ));
}

/** @param isAllMarked the comparison marks nothing in lines that have nothing in common. */
function ChangedLine({
  line: { kind, parts, showsSpaces },
  isAllMarked,
}: {
  line: Line;
  isAllMarked: boolean;
}) {
  const Marked = kind === "added" ? "ins" : "del";
  if (parts.every(({ text }) => text === "")) return <span className="t3">empty</span>;
  return (
    <bdi className="mono">
      {parts.map(({ text, marked }, at) => {
        const Part = marked || isAllMarked ? Marked : "span";
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a line have no identity
          <Part key={at}>
            <ValueText text={text} showsSpaces={showsSpaces} />
          </Part>
        );
      })}
    </bdi>
  );
}
