"use client";

import { SearchField, usePausedText } from "#app/_ui/controls/search-field.tsx";

export function HistorySearchField({ value, onChange }: { value: string; onChange: (q: string) => void }) {
  const { text, handleChange } = usePausedText(value, onChange);
  return (
    <SearchField
      label="Search snapshots"
      placeholder="Note, index, ID…"
      value={text}
      onChange={handleChange}
    />
  );
}
