"use client";
import { type ReactNode, useMemo, useRef } from "react";
import { useWidth } from "#app/_client/use-width.ts";
import { useWindow } from "#app/_client/use-window.ts";
import { formatBytes } from "../text/format.ts";
import { showUnseenInLine } from "./show-unseen.ts";
import type { ShownValue } from "./value-pair.ts";
import css from "./value-view.module.css";
import { fromBase64, hexLine, prettyJson, toLines, toText, type ValueForm } from "./value-view-text.ts";
import { VisibleText } from "./visible-text.tsx";

const lineHeightPx = 22;
/** Up to here a text is laid out as a whole, and its long lines wrap. Beyond, only the visible lines exist. */
const wholeCharsMax = 20_000;
const charWidthPx = 7.1;
/** The line numbers, the padding and a scroll bar. */
const marginsPx = 90;

type Props = {
  shown: ShownValue;
  /** Also true if only the value next to it is a secret. */
  isRedacted: boolean;
  /** By default, hex for a binary value, and otherwise the text as it is stored. */
  form?: ValueForm;
};

/** One value, without a comparison. */
export function ValueLines({ shown: { entry, value }, isRedacted, form }: Props) {
  const bytes = useMemo(() => fromBase64(value.state === "open" ? value.base64 : ""), [value]);
  const text = useMemo(() => (form === "json" ? prettyJson(toText(bytes)) : toText(bytes)), [bytes, form]);
  if (isRedacted || value.state === "closed") {
    return (
      <p className={css.said}>
        <span className="mono" aria-hidden>
          ••••••••••••••••
        </span>{" "}
        {formatBytes(entry.valueBytes)}
        {value.state === "closed" && `, fingerprint ${value.fingerprint}`}
      </p>
    );
  }
  if (bytes.length === 0) {
    return <p className={css.said}>{value.isNil ? "This key has no value." : "Empty value (0 bytes)."}</p>;
  }
  return (
    <>
      {value.isCut && (
        <p className={css.note}>
          First {formatBytes(bytes.length)} of {formatBytes(entry.valueBytes)} shown.
        </p>
      )}
      {(form ?? value.form) === "binary" ? <HexLines bytes={bytes} /> : <TextLines key={form} text={text} />}
    </>
  );
}

function TextLines({ text }: { text: string }) {
  if (text.length > wholeCharsMax) return <LongText text={text} />;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
    <pre className={css.whole} tabIndex={0}>
      {text.split(/(?<=\n)/).map((line, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the lines of a text never move
        <span key={at} data-number={at + 1}>
          <VisibleText text={showUnseenInLine(line)} />
        </span>
      ))}
    </pre>
  );
}

function LongText({ text }: { text: string }) {
  const frame = useRef<HTMLDivElement>(null);
  const lineChars = Math.max(20, Math.floor((useWidth(frame) - marginsPx) / charWidthPx));
  const lines = useMemo(() => toLines(text, lineChars), [text, lineChars]);
  return (
    <div ref={frame} className={css.frame}>
      <Lines count={lines.length}>
        {(at) => (
          <>
            <span className={css.number}>{lines[at]?.number}</span>
            <VisibleText text={showUnseenInLine(lines[at]?.text ?? "")} />
          </>
        )}
      </Lines>
    </div>
  );
}

function HexLines({ bytes }: { bytes: Uint8Array }) {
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
