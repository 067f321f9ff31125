import { CopyButton } from "#app/_ui/controls/copy-button.tsx";
import { ManualLink } from "#app/_ui/controls/manual-link.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { Glyph } from "#app/_ui/status/glyph.tsx";
import { Note } from "#app/_ui/status/note.tsx";
import { ProgressBar } from "#app/_ui/status/phases.tsx";
import { states } from "#app/_ui/status/states.ts";
import { checkHref } from "#core/kernel/manual.ts";
import type { PartialRestore } from "#core/restore/partial/contract.ts";
import {
  isMoving,
  missingIn,
  partialRestoreMeaning,
  partialRestoreState,
  partialRestoreVerdict,
} from "../_lib/partial-restore-words.ts";
import classes from "./partial-restores.module.css";

/** Says first what the plan does or did, and what it skips. */
export function PartialRestoreVerdict({ row }: { row: PartialRestore }) {
  const isLacking = row.state === "planned" && missingIn(row) !== null;
  const shown = partialRestoreState(isLacking ? "partial" : row.state);
  const percent = row.progress === null ? null : row.progress * 100;
  return (
    <Panel aria-label="Result">
      <div className={layout.verdict}>
        <Glyph tone={shown.tone} icon={states[shown.name].icon} size="lg" />
        <div className="grow">
          <h2 className={classes.label}>{partialRestoreVerdict(row)}</h2>
          <p>{row.waitingText ?? partialRestoreMeaning(row)}</p>
        </div>
      </div>
      {isMoving(row) && (
        <div className={classes.bar}>
          <ProgressBar percent={percent} label={partialRestoreVerdict(row)} />
        </div>
      )}
      {row.outcomeText !== null && !saysItAll(row) && (
        <div className="row" style={{ padding: "0 20px 16px", alignItems: "flex-start" }}>
          <pre className={`${layout.raw} grow`}>{row.outcomeText}</pre>
          <CopyButton text={row.outcomeText} label="Copy details" />
        </div>
      )}
      {row.warnings.length > 0 && (
        <ul className={classes.warnings} aria-label="Warnings">
          {row.warnings.map(({ name, title, detail, todo }) => (
            <li key={name}>
              <Note tone="warn" title={`${row.state === "planned" ? "" : "Before the restore: "}${title}.`}>
                {detail} {todo} <ManualLink href={checkHref("warnings-of-a-plan", name)} about={title} />
              </Note>
            </li>
          ))}
        </ul>
      )}
      {row.notes.length > 0 && (
        <ul className={classes.notes} aria-label="Not included in the plan">
          {row.notes.map((note) => (
            <li key={note}>{note}</li>
          ))}
        </ul>
      )}
    </Panel>
  );
}

/** In these states, the verdict already contains the counts. */
function saysItAll({ state }: PartialRestore): boolean {
  return state === "planned" || state === "applied" || state === "undone";
}
