"use client";
import { Fragment, useEffect, useRef, useState } from "react";
import { sumBy } from "#core/kernel/collections/sum.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { copySelectedLines } from "./copy-selected-lines.ts";
import { toCopiedText } from "./display-text.ts";
import css from "./text-diff.module.css";
import {
  countHiddenLinesBefore,
  cutMiddle,
  foldUnchangedLines,
  type LineRange,
  limitHunkLines,
  type TextDiffHunk,
  type TextDiffLine,
  toSideBySideRows,
} from "./text-diff-rows.ts";
import { ValueText } from "./value-text.tsx";

/** `whole` is like `unified`, but only numbers the lines of the later text. */
export type TextDiffView = "unified" | "split" | "whole";

type Props = {
  hunks: readonly TextDiffHunk[];
  view: TextDiffView;
  /** The accessible name. */
  label: string;
  /** Folds the equal lines that are further from a change, until the user opens them. */
  contextLines?: number;
};

/** How many lines are shown at first, and how many one click adds. The layout of 19,000 takes many seconds. */
const linesMax = 500;
const partCharsMax = 2_000;
/** How much of a longer part is shown at each of its ends. */
const endChars = 120;

/** Compares two texts line by line, with the line numbers of both and marked changes. */
export function TextDiffViewer({ hunks, view, label, contextLines }: Props) {
  const frame = useRef<HTMLElement>(null);
  const [unfolded, setUnfolded] = useState<readonly LineRange[]>([]);
  const [limit, setLimit] = useState(linesMax);
  const folded =
    contextLines === undefined
      ? hunks
      : hunks.flatMap((hunk) => foldUnchangedLines(hunk, contextLines, unfolded));
  const beyondLimit = sumBy(folded, (hunk) => hunk.lines.length) - limit;
  const visibleHunks = limitHunkLines(folded, limit);
  useEffect(() => scrollToFirstChange(frame.current), []);
  function showMore(count: number): void {
    setLimit(limit + count);
    // The button that has the focus can disappear.
    frame.current?.focus({ preventScroll: true });
  }
  function unfold(range: LineRange): void {
    setUnfolded([...unfolded, range]);
    showMore(range.count);
  }
  const onUnfold = contextLines === undefined ? null : unfold;
  return (
    <section
      ref={frame}
      // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
      tabIndex={0}
      className={`focus-inside ${css.diff}`}
      data-view={view}
      aria-label={`Diff of ${label}`}
      onCopy={copySelectedLines}
    >
      {visibleHunks.map((hunk, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: hunks have no other name
        <div key={index} className={css.hunk}>
          <Gap
            first={getLastAfterLineNumber(visibleHunks[index - 1]) + 1}
            count={countHiddenLinesBefore(hunk, visibleHunks[index - 1])}
            onUnfold={onUnfold}
          />
          {view === "split" ? <Split lines={hunk.lines} /> : <Unified lines={hunk.lines} view={view} />}
        </div>
      ))}
      {beyondLimit > 0 ? (
        <button type="button" className={css.all} onClick={() => showMore(linesMax)}>
          Show {beyondLimit > linesMax && `${linesMax} of `}
          {formatCountWithNoun(beyondLimit, "more line")}
        </button>
      ) : (
        <Gap
          first={getLastAfterLineNumber(folded.at(-1)) + 1}
          count={getLastAfterLineNumber(hunks.at(-1)) - getLastAfterLineNumber(folded.at(-1))}
          onUnfold={onUnfold}
        />
      )}
    </section>
  );
}

/** Only scrolls a diff that has a height of its own, and never the page. */
function scrollToFirstChange(frame: HTMLElement | null): void {
  const line = frame?.querySelector<HTMLElement>('[data-kind="removed"], [data-kind="added"]');
  if (frame && line) frame.scrollTop = line.offsetTop - frame.clientHeight / 2;
}

const getLastAfterLineNumber = (hunk: TextDiffHunk | undefined): number => hunk?.lines.at(-1)?.afterLine ?? 0;

function Gap({ first, count, onUnfold }: LineRange & { onUnfold: ((range: LineRange) => void) | null }) {
  if (count === 0) return null;
  const words = formatCountWithNoun(count, "unchanged line");
  if (onUnfold === null) return <div className={css.gap}>{words}</div>;
  const step = Math.min(count, linesMax);
  // At the top of the text, the lines next to the first change come first.
  const range = { first: first === 1 ? count - step + 1 : first, count: step };
  return (
    <button
      type="button"
      className={css.gap}
      title={`Show ${formatCountWithNoun(step, "line")}`}
      onClick={() => onUnfold(range)}
    >
      {words}
    </button>
  );
}

function Unified({ lines, view }: { lines: readonly TextDiffLine[]; view: TextDiffView }) {
  return lines.map((line) => (
    <div key={`${line.kind} ${line.beforeLine} ${line.afterLine}`} className={css.line} data-kind={line.kind}>
      {view === "unified" && <span className={css.number}>{line.beforeLine}</span>}
      <span className={css.number}>{line.afterLine}</span>
      <Sign kind={line.kind} />
      <code dir="ltr" data-line="unified">
        <Words line={line} />
      </code>
    </div>
  ));
}

function Sign({ kind }: { kind: TextDiffLine["kind"] }) {
  if (kind === "same") return <span className={css.sign} />;
  return (
    <span className={css.sign}>
      <span aria-hidden>{kind === "added" ? "+" : "−"}</span>
      <span className="sr-only">{kind === "added" ? "Added: " : "Removed: "}</span>
    </span>
  );
}

function Words({ line }: { line: TextDiffLine }) {
  return (
    <>
      {line.parts.map(({ text, marked }, index) => {
        const Frame = marked ? "mark" : Fragment;
        return (
          // biome-ignore lint/suspicious/noArrayIndexKey: the words of a line never move
          <Frame key={index}>
            <Part text={text} showsSpaces={line.showsSpaces} />
          </Frame>
        );
      })}
      {line.lacksLineEnd && <em data-copy="">no line end</em>}
    </>
  );
}

function Part({ text, showsSpaces }: { text: string; showsSpaces: boolean | undefined }) {
  const [shownChars, setShownChars] = useState(text.length > partCharsMax ? endChars : partCharsMax);
  const { head, hidden, tail } = cutMiddle(text, shownChars);
  const middle = toCopiedText(text.slice(head.length, text.length - tail.length));
  return (
    <>
      <ValueText text={head} showsSpaces={showsSpaces} />
      {hidden > 0 && (
        <button
          type="button"
          className={css.more}
          data-copy={middle}
          onClick={() => setShownChars(shownChars + partCharsMax)}
        >
          … {formatCountWithNoun(hidden, "more character")} …
        </button>
      )}
      <ValueText text={tail} showsSpaces={showsSpaces} />
    </>
  );
}

function Split({ lines }: { lines: readonly TextDiffLine[] }) {
  return toSideBySideRows(lines).map((row) => (
    <div key={`${row.before?.beforeLine} ${row.after?.afterLine}`} className={css.pair}>
      <Half line={row.before} column="beforeLine" />
      <Half line={row.after} column="afterLine" />
    </div>
  ));
}

function Half({ line, column }: { line: TextDiffLine | null; column: "beforeLine" | "afterLine" }) {
  if (line === null) return <div className={css.half} data-kind="none" />;
  return (
    <div className={css.half} data-kind={line.kind}>
      <span className={css.number}>{line[column]}</span>
      <Sign kind={line.kind} />
      <code dir="ltr" data-line={column}>
        <Words line={line} />
      </code>
    </div>
  );
}
