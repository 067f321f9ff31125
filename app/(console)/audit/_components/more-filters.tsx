"use client";

import { Button } from "@mantine/core";
import { IconPlus } from "@tabler/icons-react";
import { type FormEvent, useState } from "react";
import chip from "#app/_ui/controls/chip.module.css";
import { ToggleChip } from "#app/_ui/controls/chip.tsx";
import { Popup } from "#app/_ui/popups/popup.tsx";
import form from "#app/_ui/popups/popup-form.module.css";
import type { AuditFilters } from "../_lib/filters.ts";
import css from "./filters.module.css";

const fields = [
  {
    name: "target",
    chip: "Target ID",
    label: "Target ID",
    hint: "The object that was changed, such as a snapshot, schedule or user",
    placeholder: "s-7f3k2m9q",
  },
  {
    name: "snapshot",
    chip: "Snapshot",
    label: "Related snapshot",
    hint: "Actions that used this snapshot, such as restores and drills",
    placeholder: "s-7f3k2m9q",
  },
  {
    name: "correlation",
    chip: "Correlation",
    label: "Correlation ID",
    hint: "All entries for one action, from request to result",
    placeholder: "req-8f20c4",
  },
] as const;

type IdFilters = Pick<AuditFilters, (typeof fields)[number]["name"]>;
type Props = { filters: IdFilters; onChange: (next: Partial<IdFilters>) => void };

/** Rare filters for exact IDs. Active ones are shown as chips, the others are behind the button. */
export function MoreFilters({ filters, onChange }: Props) {
  const button = (
    <button type="button" className={`${chip.chip} ${css.dash}`}>
      <IconPlus aria-hidden />
      Filter
    </button>
  );
  return (
    <>
      {fields.map(({ name, chip: label }) => {
        const value = filters[name];
        if (value === null) return null;
        return (
          <ToggleChip
            key={name}
            on
            label={
              <>
                {label}: <b className={`mono ${css.id}`}>{value}</b>
              </>
            }
            onChange={() => onChange({ [name]: null })}
          />
        );
      })}
      <Popup button={button} role="dialog" label="More filters" width={300}>
        {(close) => (
          <IdFields
            filters={filters}
            onApply={(next) => {
              close();
              onChange(next);
            }}
          />
        )}
      </Popup>
    </>
  );
}

/** Mounted again with every opening, so that it starts with the active filters. */
function IdFields({ filters, onApply }: { filters: IdFilters; onApply: (next: IdFilters) => void }) {
  const [draft, setDraft] = useState<IdFilters>(filters);
  function applyFilters(event: FormEvent) {
    event.preventDefault();
    onApply(draft);
  }
  return (
    <form className={`${form.form} ${form.alone}`} onSubmit={applyFilters}>
      {fields.map(({ name, label, hint, placeholder }, index) => (
        <label key={name}>
          {label}
          <span className="t3">{hint}</span>
          <input
            className="mono"
            value={draft[name] ?? ""}
            placeholder={placeholder}
            autoComplete="off"
            spellCheck={false}
            data-autofocus={index === 0 || undefined}
            onChange={(event) => {
              const text = event.currentTarget.value.trim();
              setDraft((now) => ({ ...now, [name]: text === "" ? null : text }));
            }}
          />
        </label>
      ))}
      <Button type="submit" size="xs">
        Apply filters
      </Button>
    </form>
  );
}
