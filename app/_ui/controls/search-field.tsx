"use client";

import { IconSearch } from "@tabler/icons-react";
import { type ComponentProps, type KeyboardEvent, useEffect, useRef, useState } from "react";
import css from "./filter-bar.module.css";

type InputProps = Omit<ComponentProps<"input">, "value" | "onChange"> & {
  label: string;
  value: string;
  onChange: (text: string) => void;
};

/** Escape empties it, and leaves it if it is empty. */
export function SearchInput({ label, value, onChange, onKeyDown, ...rest }: InputProps) {
  function handleKey(event: KeyboardEvent<HTMLInputElement>) {
    onKeyDown?.(event);
    if (event.key !== "Escape") return;
    event.preventDefault();
    if (value === "") event.currentTarget.blur();
    else onChange("");
  }
  return (
    <input
      type="search"
      aria-label={label}
      placeholder={label}
      autoComplete="off"
      autoCapitalize="none"
      spellCheck={false}
      value={value}
      onChange={(event) => onChange(event.currentTarget.value)}
      onKeyDown={handleKey}
      data-filter-input
      {...rest}
    />
  );
}

export function SearchField(props: InputProps) {
  return (
    <span className={css.search}>
      <IconSearch size={14} aria-hidden />
      <SearchInput {...props} />
    </span>
  );
}

const pauseMs = 250;

/** The text of a field whose value causes a request. It waits for a short pause, so that a word causes only one. */
export function usePausedText(
  value: string,
  onChange: (text: string) => void,
  tidy = (text: string) => text,
) {
  const [text, setText] = useState(value);
  const sent = useRef(value);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => () => clearTimeout(timer.current), []);
  // Follows other changes of the URL, such as Back, but not its own.
  useEffect(() => {
    if (value === sent.current) return;
    sent.current = value;
    clearTimeout(timer.current);
    setText(value);
  }, [value]);

  function sendNow(next = text) {
    clearTimeout(timer.current);
    if (tidy(next) === sent.current) return;
    sent.current = tidy(next);
    onChange(sent.current);
  }

  function handleChange(next: string) {
    setText(next);
    clearTimeout(timer.current);
    if (next === "") sendNow(next);
    else timer.current = setTimeout(sendNow, pauseMs, next);
  }

  return { text, handleChange, sendNow };
}
