"use client";
import { type ReactNode, useMemo, useRef } from "react";
import { useVirtualRows } from "#app/_client/browser/use-virtual-rows.ts";
import { useWidth } from "#app/_client/browser/use-width.ts";
import { shownValueBytesMax } from "#core/inspect/contents/names.ts";
import { formatBytes } from "../text/format.ts";
import { copySelectedLines } from "./copy-selected-lines.ts";
import {
  chooseValueForm,
  type ReadableValue,
  toDisplayText,
  toHexCells,
  wrapIntoNumberedLines,
} from "./display-text.ts";
import { dropCarriageReturns } from "./line-ends.ts";
import type { DisplayedKeyValue } from "./value-pair.ts";
import { ValueText } from "./value-text.tsx";
import css from "./value-view.module.css";
import { formatHexLine, indentJson, type ValueForm } from "./value-view-text.ts";

const lineHeightPx = 22;
/** Up to here a text is laid out as a whole, and its long lines wrap. Beyond, only the visible lines exist. */
const wholeCharsMax = 20_000;
const charWidthPx = 7.1;
/** The line numbers, the padding and a scroll bar. */
const marginsPx = 90;

type Props = {
  shown: DisplayedKeyValue;
  /** Also true if only the value next to it is a secret. */
  isRedacted: boolean;
  /** By default, hex for a binary value, and otherwise the text as it is stored. */
  form?: ValueForm;
};

/** One value, without a comparison. */
export function ValueLines({ shown: { entry, value }, isRedacted, form }: Props) {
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
  if (value.state === "open" && value.base64 === "") {
    return <p className={css.said}>{value.isNil ? "This key has no value." : "Empty value (0 bytes)."}</p>;
  }
  const size = formatBytes(entry.valueBytes);
  return (
    <>
      {value.isCut && (
        <p className={css.note}>
          {value.state === "open"
            ? `First ${formatBytes(shownValueBytesMax)} of ${size} shown.`
            : `Only the start of ${size} is shown.`}
        </p>
      )}
      <ReadableLines value={value} form={form} />
    </>
  );
}

function ReadableLines({ value, form }: { value: ReadableValue; form: ValueForm | undefined }) {
  const text = useMemo(() => {
    if ((form ?? chooseValueForm(value)) === "binary") return null;
    return form === "json" ? indentJson(toDisplayText(value)) : dropCarriageReturns(toDisplayText(value));
  }, [value, form]);
  return text === null ? <HexLines value={value} /> : <TextLines key={form} text={text} />;
}

function TextLines({ text }: { text: string }) {
  if (text.length > wholeCharsMax) return <LongText text={text} />;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
    <pre className={`focus-inside ${css.whole}`} tabIndex={0} onCopy={copySelectedLines}>
      {text.split(/(?<=\n)/).map((line, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the lines of a text never move
        <span key={index} data-number={index + 1} data-line="" data-continues="">
          <ValueText text={line} />
        </span>
      ))}
    </pre>
  );
}

function LongText({ text }: { text: string }) {
  const frame = useRef<HTMLDivElement>(null);
  const lineChars = Math.max(20, Math.floor((useWidth(frame) - marginsPx) / charWidthPx));
  const lines = useMemo(() => wrapIntoNumberedLines(text, lineChars), [text, lineChars]);
  return (
    <div ref={frame} className={css.frame} onCopy={copySelectedLines}>
      <Lines count={lines.length}>
        {(at) => (
          <>
            <span className={css.number}>{lines[at]?.number}</span>
            <span data-line="" data-continues={lines[at]?.number === null ? "" : undefined}>
              <ValueText text={lines[at]?.text ?? ""} />
            </span>
          </>
        )}
      </Lines>
    </div>
  );
}

function HexLines({ value }: { value: ReadableValue }) {
  const bytes = useMemo(() => toHexCells(value), [value]);
  const frame = useRef<HTMLDivElement>(null);
  // A row of 16 bytes has 79 characters of 7 px, one of 8 bytes has 43.
  const width = useWidth(frame) < 590 ? 8 : 16;
  return (
    <div ref={frame} className={css.frame}>
      {value.state === "masked" && (
        <p className={css.note}>The offsets count each redacted part as eight bytes.</p>
      )}
      <Lines count={Math.ceil(bytes.length / width)}>{(at) => formatHexLine(bytes, at * width, width)}</Lines>
    </div>
  );
}

/** Renders only the visible lines, so that a megabyte scrolls smoothly. */
function Lines({ count, children }: { count: number; children: (at: number) => ReactNode }) {
  const scroller = useRef<HTMLDivElement>(null);
  const heights = useMemo(() => Array<number>(count).fill(lineHeightPx), [count]);
  const { seen, tops } = useVirtualRows(scroller, heights);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reachable by keyboard
    <div ref={scroller} className={`focus-inside ${css.lines}`} tabIndex={0}>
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
