"use client";

import type { KeyboardEvent } from "react";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import type { Column } from "#app/_ui/table/column.ts";
import { DataTable } from "#app/_ui/table/data-table.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import { kindTitle } from "#core/engine/archive/names.ts";
import type { KindDifference } from "#core/inspect/comparisons/contract.ts";
import { countOf } from "#core/kernel/words.ts";
import { byConsulWords, churnText, differing, hiddenChurn } from "../_lib/kinds.ts";
import type { ChangeParams, CompareParams } from "../_lib/params.ts";
import classes from "./kinds-panel.module.css";

type Props = {
  kinds: readonly KindDifference[];
  chosen: KindDifference;
  params: CompareParams;
  onChange: ChangeParams;
};

/** The number of differences per record type. Types without any share the last line. */
export function KindsPanel({ kinds, chosen, params, onChange }: Props) {
  const byConsul = byConsulWords(kinds);
  const choose = ({ kind }: KindDifference) =>
    onChange({ kind, key: null, pattern: null, changes: null }, "push");
  return (
    <Panel className={classes.panel}>
      <PanelHeader title="Record types" actions={<span className="t3 fs12">A to B</span>} />
      <DataTable
        label="Record types"
        density="compact"
        narrow
        className={classes.table}
        columns={columnsOf(kinds, chosen, choose)}
        rows={rowsOf(kinds)}
        rowKey={(row) => (Array.isArray(row) ? "others" : `${row.kind} ${row.typeName}`)}
        look={(row) => (Array.isArray(row) ? {} : { className: classes.kind, selected: row === chosen })}
      />
      {byConsul !== "" && <p className={`t2 ${classes.byConsul}`}>{byConsul}</p>}
      <Churn kinds={kinds} params={params} onChange={onChange} />
    </Panel>
  );
}

/** A record type, or all identical types. */
type Row = KindDifference | KindDifference[];

const isSame = (kind: KindDifference): boolean => differing(kind) + kind.churn === 0;

function rowsOf(kinds: readonly KindDifference[]): Row[] {
  const same = kinds.filter(isSame);
  return [...kinds.filter((kind) => !isSame(kind)), ...(same.length > 0 ? [same] : [])];
}

function columnsOf(
  kinds: readonly KindDifference[],
  chosen: KindDifference,
  onChoose: (kind: KindDifference) => void,
): Column<Row>[] {
  const most = Math.max(1, ...kinds.map(differing));
  const name = (row: Row) => {
    if (Array.isArray(row))
      return (
        <span className="t2" title={row.map(kindTitle).join(", ")}>
          {countOf(row.length, "other type")}
        </span>
      );
    return <Choice kind={row} most={most} selected={row === chosen} onChoose={() => onChoose(row)} />;
  };
  const count = (
    head: string,
    of: "added" | "changed" | "removed",
    sign: string,
    tone: string,
  ): Column<Row> => ({
    head,
    numeric: true,
    span: (row) => (!Array.isArray(row) && row.churn > 0 && differing(row) === 0 ? 2 : 1),
    cell: (row) => {
      if (Array.isArray(row)) return <span className="t3">identical</span>;
      if (differing(row) === 0) return <span className="t3">{formatNumber(row.churn)} churn</span>;
      return <Count sign={sign} tone={tone} value={row[of]} />;
    },
    foot: <Count sign={sign} tone={tone} value={kinds.reduce((all, kind) => all + kind[of], 0)} />,
  });
  return [
    { head: "Type", cell: name, span: nameSpan, foot: "Total" },
    count("Added", "added", "+", "c-good"),
    count("Changed", "changed", "~", "c-warn"),
    count("Removed", "removed", "−", "c-bad"),
  ];
}

/** A name takes the room of counts that the row doesn't have. */
function nameSpan(row: Row): number {
  if (Array.isArray(row)) return 3;
  return differing(row) === 0 ? 2 : 1;
}

type ChoiceProps = { kind: KindDifference; most: number; selected: boolean; onChoose: () => void };

function Choice({ kind, most, selected, onChoose }: ChoiceProps) {
  return (
    <>
      <button
        type="button"
        className={`${selected ? "med" : ""} ${classes.name}`}
        aria-pressed={selected}
        onClick={onChoose}
        onKeyDown={onArrows}
        data-opens
      >
        <span title={kind.typeName}>{kindTitle(kind)}</span>
      </button>
      {differing(kind) > 0 && <Bar kind={kind} most={most} />}
    </>
  );
}

/** The up and down keys select the next type, as in the list next to it. */
function onArrows(event: KeyboardEvent<HTMLButtonElement>) {
  const step = event.key === "ArrowDown" ? 1 : event.key === "ArrowUp" ? -1 : 0;
  if (step === 0) return;
  const all = [...(event.currentTarget.closest("tbody")?.querySelectorAll("button") ?? [])];
  const next = all[all.indexOf(event.currentTarget) + step];
  event.preventDefault();
  next?.focus();
  next?.click();
}

function Count({ sign, tone, value }: { sign: string; tone: string; value: number }) {
  return value === 0 ? (
    <span className="t3">0</span>
  ) : (
    <span className={tone}>{`${sign}${formatNumber(value)}`}</span>
  );
}

const narrowest = 14;

/** Relative to the type with the most differences. The square root keeps small ones visible. */
function Bar({ kind, most }: { kind: KindDifference; most: number }) {
  const width = Math.max(narrowest, Math.sqrt(differing(kind) / most) * 100);
  return (
    <span className={classes.bar} style={{ width: `${width}%` }} aria-hidden>
      {kind.added > 0 && <i data-tone="good" style={{ flexGrow: kind.added }} />}
      {kind.changed > 0 && <i data-tone="warn" style={{ flexGrow: kind.changed }} />}
      {kind.removed > 0 && <i data-tone="bad" style={{ flexGrow: kind.removed }} />}
    </span>
  );
}

type ChurnProps = { kinds: readonly KindDifference[]; params: CompareParams; onChange: ChangeParams };

function Churn({ kinds, params, onChange }: ChurnProps) {
  const count = hiddenChurn(kinds);
  return (
    <div className={classes.churn}>
      <label>
        <input
          type="checkbox"
          className={classes.box}
          checked={!params.churn}
          onChange={(event) => onChange({ churn: !event.currentTarget.checked, key: null }, "push")}
        />
        Hide churn
      </label>
      <p>
        {churnText}{" "}
        {count > 0 &&
          `${formatNumber(count)} such ${count === 1 ? "change is" : "changes are"} ${params.churn ? "shown" : "hidden"}.`}
      </p>
    </div>
  );
}
