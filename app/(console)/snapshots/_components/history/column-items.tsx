"use client";

import { IconCheck } from "@tabler/icons-react";
import popup from "#app/_ui/popups/popup.module.css";
import { type ColumnChoices, type HistoryColumn, historyColumns, isHistoryColumnEnabled } from "./columns.ts";
import classes from "./filters.module.css";

type Props = { choices: ColumnChoices; onChoices: (choices: ColumnChoices) => void; close: () => void };

export function ColumnItems({ choices, onChoices, close }: Props) {
  const hideable = historyColumns.filter((column: HistoryColumn) => column.fixed !== true);
  return (
    <>
      {hideable.map((column) => (
        <ColumnItem
          key={column.key}
          label={column.label}
          shown={isHistoryColumnEnabled(column, choices)}
          onChange={(isShown) => onChoices({ ...choices, [column.key]: isShown })}
        />
      ))}
      <hr className={popup.rule} />
      <button
        type="button"
        role="menuitem"
        className={popup.item}
        data-popup-item
        onClick={() => {
          onChoices({});
          close();
        }}
      >
        Reset columns
      </button>
    </>
  );
}

type ItemProps = { label: string; shown: boolean; onChange: (isShown: boolean) => void };

function ColumnItem({ label, shown, onChange }: ItemProps) {
  return (
    <button
      type="button"
      role="menuitemcheckbox"
      aria-checked={shown}
      className={`${popup.item} ${classes.columnItem}`}
      data-popup-item
      onClick={() => onChange(!shown)}
    >
      {label}
      {shown && <IconCheck size={14} className={popup.end} aria-hidden />}
    </button>
  );
}
