"use client";
import { Fragment, useEffect, useRef, useState } from "react";
import { countOf } from "#core/kernel/words.ts";
import { showUnseenInLine } from "./show-unseen.ts";
import css from "./text-diff.module.css";
import {
  cutMiddle,
  firstLines,
  foldLines,
  linesBefore,
  type TextDiffHunk,
  type TextDiffLine,
  toSplitRows,
} from "./text-diff-rows.ts";
import { VisibleText } from "./visible-text.tsx";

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

const linesMax = 500;
const partCharsMax = 2_000;
/** How much of a longer part is shown at each of its ends. */
const endChars = 120;

/** Compares two texts line by line, with the line numbers of both and marked changes. */
export function TextDiff({ hunks, view, label, contextLines }: Props) {
  const frame = useRef<HTMLElement>(null);
  const [all, setAll] = useState(false);
  const isFolded = !all && contextLines !== undefined;
  const folded = isFolded ? hunks.flatMap((hunk) => foldLines(hunk, contextLines)) : hunks;
  const count = folded.reduce((sum, hunk) => sum + hunk.lines.length, 0);
  const shown = all ? folded : firstLines(folded, linesMax);
  useEffect(() => scrollToFirstChange(frame.current), []);
  function showAll(): void {
    setAll(true);
    // The button that has the focus disappears.
    frame.current?.focus({ preventScroll: true });
  }
  const onOpen = isFolded ? showAll : null;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
    <section ref={frame} className={css.diff} data-view={view} aria-label={`Diff of ${label}`} tabIndex={0}>
      {shown.map((hunk, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: hunks have no other name and never move
        <div key={index} className={css.hunk}>
          <Gap lines={linesBefore(hunk, shown[index - 1])} onOpen={onOpen} />
          {view === "split" ? <Split lines={hunk.lines} /> : <Unified lines={hunk.lines} view={view} />}
        </div>
      ))}
      {!all && count > linesMax ? (
        <button type="button" className={css.all} onClick={showAll}>
          Show {countOf(count - linesMax, "more line")}
        </button>
      ) : (
        <Gap lines={lastNumber(hunks) - lastNumber(folded)} onOpen={onOpen} />
      )}
    </section>
  );
}

/** Only scrolls a diff that has a height of its own, and never the page. */
function scrollToFirstChange(frame: HTMLElement | null): void {
  const line = frame?.querySelector<HTMLElement>('[data-kind="removed"], [data-kind="added"]');
  if (frame && line) frame.scrollTop = line.offsetTop - frame.clientHeight / 2;
}

const lastNumber = (hunks: readonly TextDiffHunk[]): number => hunks.at(-1)?.lines.at(-1)?.afterLine ?? 0;

function Gap({ lines, onOpen }: { lines: number; onOpen: (() => void) | null }) {
  if (lines === 0) return null;
  const words = countOf(lines, "unchanged line");
  if (onOpen === null) return <div className={css.gap}>{words}</div>;
  return (
    <button type="button" className={css.gap} title="Show all lines" onClick={onOpen}>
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
      <code dir="ltr">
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
            <Part text={text} />
          </Frame>
        );
      })}
      {line.lacksLineEnd && <em>no line end</em>}
    </>
  );
}

function Part({ text }: { text: string }) {
  const [shownChars, setShownChars] = useState(text.length > partCharsMax ? endChars : partCharsMax);
  const { head, hidden, tail } = cutMiddle(text, shownChars);
  return (
    <>
      <VisibleText text={showUnseenInLine(head)} />
      {hidden > 0 && (
        <button type="button" className={css.more} onClick={() => setShownChars(shownChars + partCharsMax)}>
          … {countOf(hidden, "more character")} …
        </button>
      )}
      <VisibleText text={showUnseenInLine(tail)} />
    </>
  );
}

function Split({ lines }: { lines: readonly TextDiffLine[] }) {
  return toSplitRows(lines).map((row) => (
    <div key={`${row.before?.beforeLine} ${row.after?.afterLine}`} className={css.pair}>
      <Half line={row.before} number={row.before?.beforeLine ?? null} />
      <Half line={row.after} number={row.after?.afterLine ?? null} />
    </div>
  ));
}

function Half({ line, number }: { line: TextDiffLine | null; number: number | null }) {
  if (line === null) return <div className={css.half} data-kind="none" />;
  return (
    <div className={css.half} data-kind={line.kind}>
      <span className={css.number}>{number}</span>
      <Sign kind={line.kind} />
      <code dir="ltr">
        <Words line={line} />
      </code>
    </div>
  );
}
