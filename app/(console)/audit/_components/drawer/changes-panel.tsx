"use client";

import { useMemo, useState } from "react";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import diff from "#app/_ui/values/text-diff.module.css";
import { TextDiffViewer } from "#app/_ui/values/text-diff.tsx";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import type { AuditEntryDetail } from "#core/platform/audit/contract.ts";
import { diffAuditFields } from "../../_lib/change-diff.ts";
import css from "./entry-drawer.module.css";

type View = "diff" | "json";
const views: readonly { view: View; label: string }[] = [
  { view: "diff", label: "Diff" },
  { view: "json", label: "JSON" },
];

/** The changed fields, as a line-by-line diff or as stored. */
export function AuditChangesPanel({ changes }: { changes: NonNullable<AuditEntryDetail["changes"]> }) {
  const [view, setView] = useState<View>("diff");
  const { hunks, changed } = useMemo(() => diffAuditFields(changes.before, changes.after), [changes]);
  return (
    <Panel aria-label="Before and after">
      <PanelHeader
        title="Before and after"
        as="h3"
        actions={
          <>
            <span className="t3 fs12">{describeChangedFields(changes, changed)}</span>
            <fieldset className={diff.switch} aria-label="Diff view">
              {views.map((option) => (
                <button
                  key={option.view}
                  type="button"
                  aria-pressed={option.view === view}
                  onClick={() => setView(option.view)}
                >
                  {option.label}
                </button>
              ))}
            </fieldset>
          </>
        }
      />
      {view === "json" ? (
        <pre className={css.json}>{JSON.stringify(changes, null, 2)}</pre>
      ) : changed === 0 ? (
        <p className={css.nothing}>No fields changed.</p>
      ) : (
        <TextDiffViewer hunks={hunks} view="unified" label="before and after" />
      )}
    </Panel>
  );
}

function describeChangedFields(
  { before, after }: NonNullable<AuditEntryDetail["changes"]>,
  changed: number,
): string {
  const fields = formatCountWithNoun(changed, "field");
  if (before === null) return `new, ${fields}`;
  return after === null ? `deleted, ${fields}` : fields;
}
