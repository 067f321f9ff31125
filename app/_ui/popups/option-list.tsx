"use client";
import { Menu } from "@mantine/core";
import { type KeyboardEvent, type ReactNode, useState } from "react";
import { filterRows } from "../table/arrange.ts";
import { toMidSentenceCase } from "../text/format.ts";
import { ChoiceItem } from "./choice-item.tsx";
import { needsSearchField } from "./has-search.ts";
import popup from "./popup.module.css";

export type ListOption = { value: string; label: string; icon?: ReactNode; hint?: ReactNode };

type Props = {
  label: string;
  /** `menu` for a filter, `listbox` for a field of a form. */
  role: "menu" | "listbox";
  options: readonly ListOption[];
  value: string | null;
  onPick: (value: string) => void;
  close: () => void;
};

/** The content of a popup that chooses one option. It is mounted for every opening, so the search starts empty. */
export function OptionList({ label, role, options, value, onPick, close }: Props) {
  const [query, setQuery] = useState("");
  const withSearch = needsSearchField(options);
  const matches = filterRows(options, query, (option) => option.label);
  const searchLabel = `Search ${toMidSentenceCase(label)}`;
  const closeOnTab = ({ key }: KeyboardEvent) => key === "Tab" && close();
  const onSearchKey = (event: KeyboardEvent) => {
    closeOnTab(event);
    if (event.key !== "Enter") return;
    // Enter would submit the form around the list.
    event.preventDefault();
    // `prod/dc1` also matches `preprod/dc1`, which comes first.
    const match = matches.find((option) => option.label === query.trim()) ?? matches[0];
    if (match === undefined || query.trim() === "") return;
    close();
    onPick(match.value);
  };
  return (
    <>
      {withSearch && (
        <input
          className={popup.search}
          value={query}
          placeholder="Search"
          aria-label={searchLabel}
          data-autofocus
          autoComplete="off"
          spellCheck={false}
          onChange={(event) => setQuery(event.currentTarget.value)}
          onKeyDown={onSearchKey}
        />
      )}
      <div className={popup.list} {...(withSearch ? { role, "aria-label": label } : { role: "none" })}>
        {matches.length === 0 && <Menu.Label>{query === "" ? "Nothing to select" : "No matches"}</Menu.Label>}
        {matches.map((option) => (
          <ChoiceItem
            key={option.value}
            role={role === "menu" ? "menuitemradio" : "option"}
            checked={option.value === value}
            hint={option.hint}
            data-autofocus={(!withSearch && option.value === value) || undefined}
            onClick={() => onPick(option.value)}
            onKeyDown={closeOnTab}
          >
            {option.icon}
            <span className="trunc-start" title={option.label}>
              <bdi>{option.label}</bdi>
            </span>
          </ChoiceItem>
        ))}
      </div>
    </>
  );
}
