"use client";

import { IconFilter, IconX } from "@tabler/icons-react";
import { type KeyboardEvent, useEffect, useRef, useState } from "react";
import css from "./pattern-field.module.css";

type Props = {
  value: string;
  onChange: (value: string) => void;
  label: string;
  placeholder?: string;
  className?: string;
};

const pauseMs = 250;

/** Pasted text has spaces around it, and people begin a path with a slash, which keys don't have. */
const tidyPattern = (text: string): string => text.trim().replace(/^\/+/, "");

/** A filter by prefix or pattern. It waits for a short pause, so that a word causes one request. */
export function PatternField({
  value,
  onChange,
  label,
  placeholder = "Prefix or pattern, e.g. checkout/*_key",
  className,
}: Props) {
  const [text, setText] = useState(value);
  const sent = useRef(value);
  const field = useRef<HTMLInputElement>(null);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => () => clearTimeout(timer.current), []);
  // Follows other changes of the URL (Back, another type), but not its own.
  useEffect(() => {
    if (value === sent.current) return;
    sent.current = value;
    clearTimeout(timer.current);
    setText(value);
  }, [value]);

  function submitPatternNow(next: string) {
    clearTimeout(timer.current);
    sent.current = tidyPattern(next);
    onChange(sent.current);
  }

  function handleChange(next: string) {
    setText(next);
    clearTimeout(timer.current);
    timer.current = setTimeout(() => submitPatternNow(next), pauseMs);
  }

  function clear() {
    setText("");
    submitPatternNow("");
    field.current?.focus();
  }

  function onKeyDown(event: KeyboardEvent<HTMLInputElement>) {
    if (event.key === "Enter") submitPatternNow(text);
    if (event.key !== "Escape") return;
    event.preventDefault();
    if (text === "") event.currentTarget.blur();
    else clear();
  }

  return (
    <span className={className === undefined ? css.field : `${css.field} ${className}`}>
      <IconFilter size={14} aria-hidden />
      <input
        ref={field}
        type="search"
        aria-label={label}
        placeholder={placeholder}
        autoComplete="off"
        autoCapitalize="off"
        spellCheck={false}
        value={text}
        onChange={(event) => handleChange(event.currentTarget.value)}
        onKeyDown={onKeyDown}
        // Otherwise, the next click could act on rows that the typed filter hides.
        onBlur={() => tidyPattern(text) !== tidyPattern(sent.current) && submitPatternNow(text)}
        data-filter-input
      />
      {text !== "" && (
        <button type="button" className={css.clear} aria-label="Clear filter" onClick={clear}>
          <IconX size={13} aria-hidden />
        </button>
      )}
    </span>
  );
}
