"use client";

import { IconSearch } from "@tabler/icons-react";
import { useState } from "react";
import input from "#app/_ui/theme/input.module.css";
import css from "./split.module.css";

type Props = { name: string; size: "xs" | "sm"; takesFocus: boolean; onFind: (name: string) => void };

/** Narrows the timeline to the history of a key. As a plain form, it works before the page's scripts have loaded. */
export function FindKey({ name, size, takesFocus, onFind }: Props) {
  const [draft, setDraft] = useState({ of: name, text: name });
  const text = draft.of === name ? draft.text : name;
  return (
    <form
      className={`${input.wrapper} ${css.find}`}
      data-size={size}
      data-with-left-section
      onSubmit={(event) => {
        event.preventDefault();
        setDraft({ of: text.trim(), text: text.trim() });
        onFind(text.trim());
      }}
    >
      <IconSearch size={14} aria-hidden />
      <input
        type="search"
        name="key"
        className={input.input}
        aria-label="Find a key or folder"
        placeholder="Find a key or folder"
        autoComplete="off"
        autoCapitalize="none"
        spellCheck={false}
        // biome-ignore lint/a11y/noAutofocus: it replaces the field in which the user was typing
        autoFocus={takesFocus}
        data-filter-input
        value={text}
        onChange={({ currentTarget: { value } }) => {
          setDraft({ of: name, text: value });
          if (value === "" && name !== "") onFind("");
        }}
      />
    </form>
  );
}
