"use client";

import { IconFilter, IconX } from "@tabler/icons-react";
import { useRef } from "react";
import css from "./pattern-field.module.css";
import { SearchInput, usePausedText } from "./search-field.tsx";

type Props = {
  value: string;
  onChange: (value: string) => void;
  label: string;
  placeholder?: string;
};

/** Pasted text has spaces around it, and people begin a path with a slash, which keys don't have. */
const tidyPattern = (text: string): string => text.trim().replace(/^\/+/, "");

/** A filter by prefix or pattern. */
export function PatternField({
  value,
  onChange,
  label,
  placeholder = "Prefix or pattern, e.g. checkout/*_key",
}: Props) {
  const { text, handleChange, sendNow } = usePausedText(value, onChange, tidyPattern);
  const field = useRef<HTMLInputElement>(null);

  function clear() {
    handleChange("");
    field.current?.focus();
  }

  return (
    <span className={css.field}>
      <IconFilter size={14} aria-hidden />
      <SearchInput
        ref={field}
        label={label}
        placeholder={placeholder}
        value={text}
        onChange={handleChange}
        onKeyDown={(event) => event.key === "Enter" && sendNow()}
        // Otherwise, the next click could act on rows that the typed filter hides.
        onBlur={() => sendNow()}
      />
      {text !== "" && (
        <button type="button" className={css.clear} aria-label="Clear filter" onClick={clear}>
          <IconX size={13} aria-hidden />
        </button>
      )}
    </span>
  );
}
