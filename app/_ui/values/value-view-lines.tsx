"use client";
import { type ReactNode, useMemo, useRef } from "react";
import { useWidth } from "#app/_client/use-width.ts";
import { useWindow } from "#app/_client/use-window.ts";
import { showUnseenInLine } from "./show-unseen.ts";
import css from "./value-view.module.css";
import { hexLine, toLines } from "./value-view-text.ts";
import { VisibleText } from "./visible-text.tsx";

const lineHeightPx = 18;
/** Up to here a text is laid out as a whole, and its long lines wrap. Beyond, only the visible lines exist. */
const wholeCharsMax = 20_000;
const lineCharsMax = 400;

export function TextLines({ text }: { text: string }) {
  if (text.length <= wholeCharsMax) {
    return (
      // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
      <pre className={css.whole} tabIndex={0}>
        <VisibleText text={text.split("\n").map(showUnseenInLine).join("\n")} />
      </pre>
    );
  }
  return <LongText text={text} />;
}

function LongText({ text }: { text: string }) {
  const lines = useMemo(() => toLines(text, lineCharsMax), [text]);
  return (
    <Lines count={lines.length}>
      {(at) => (
        <>
          <span className={css.number}>{lines[at]?.number}</span>
          <VisibleText text={showUnseenInLine(lines[at]?.text ?? "")} />
        </>
      )}
    </Lines>
  );
}

export function HexLines({ bytes }: { bytes: Uint8Array }) {
  const frame = useRef<HTMLDivElement>(null);
  // A row of 16 bytes has 79 characters of 7 px, one of 8 bytes has 43.
  const width = useWidth(frame) < 590 ? 8 : 16;
  return (
    <div ref={frame} className={css.frame}>
      <Lines count={Math.ceil(bytes.length / width)}>{(at) => hexLine(bytes, at * width, width)}</Lines>
    </div>
  );
}

/** Renders only the visible lines, so that a megabyte scrolls smoothly. */
function Lines({ count, children }: { count: number; children: (at: number) => ReactNode }) {
  const scroller = useRef<HTMLDivElement>(null);
  const heights = useMemo(() => Array<number>(count).fill(lineHeightPx), [count]);
  const { seen, tops } = useWindow(scroller, heights);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
    <div ref={scroller} className={css.lines} tabIndex={0}>
      <div style={{ height: tops[count], position: "relative" }}>
        {seen.map((at) => (
          <div key={at} className={css.line} style={{ transform: `translateY(${tops[at]}px)` }}>
            {children(at)}
          </div>
        ))}
      </div>
    </div>
  );
}
