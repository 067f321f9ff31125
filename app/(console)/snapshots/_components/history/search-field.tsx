"use client";

import { IconSearch } from "@tabler/icons-react";
import { type KeyboardEvent, useEffect, useRef, useState } from "react";
import classes from "#app/_ui/controls/filter-bar.module.css";

type Props = { value: string; onChange: (q: string) => void };

const pauseMs = 250;

/** The text filter. It waits for a short pause, so that a word causes one request. */
export function HistorySearchField({ value, onChange }: Props) {
  const [text, setText] = useState(value);
  const sent = useRef(value);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => () => clearTimeout(timer.current), []);
  // Follows other changes of the URL (Back, or cleared filters), but not its own.
  useEffect(() => {
    if (value === sent.current) return;
    sent.current = value;
    setText(value);
  }, [value]);

  function handleChange(q: string) {
    setText(q);
    clearTimeout(timer.current);
    timer.current = setTimeout(() => {
      sent.current = q;
      onChange(q);
    }, pauseMs);
  }

  function onKeyDown(event: KeyboardEvent<HTMLInputElement>) {
    if (event.key !== "Escape") return;
    event.preventDefault();
    if (text === "") event.currentTarget.blur();
    else handleChange("");
  }

  return (
    <span className={classes.search}>
      <IconSearch size={14} aria-hidden />
      <input
        type="search"
        aria-label="Search snapshots"
        placeholder="Note, index, ID…"
        autoComplete="off"
        spellCheck={false}
        value={text}
        onChange={(event) => handleChange(event.currentTarget.value)}
        onKeyDown={onKeyDown}
        data-filter-input
      />
    </span>
  );
}
