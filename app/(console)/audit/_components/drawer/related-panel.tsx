"use client";

import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { StateText } from "#app/_ui/status/state-text.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import { Time } from "#app/_ui/text/time.tsx";
import type { AuditEntryDetail } from "#core/platform/audit/contract.ts";
import { EntryLink } from "../entry-link.tsx";
import { AuditEntrySentence } from "../sentence.tsx";
import css from "./entry-drawer.module.css";

type Props = { detail: AuditEntryDetail; onOpen: (entry: number) => void };

/** Other entries of the same action: its request and approval, its start, its outcome, and what it caused. */
export function RelatedPanel({ detail, onOpen }: Props) {
  const entries = [...detail.correlated, ...detail.linked].sort((a, b) => a.entry - b.entry);
  if (entries.length < 2) return null;
  return (
    <Panel aria-label="Related entries">
      <PanelHeader title="Related entries" as="h3" sub="from the same action" />
      <ol className={css.related}>
        {entries.map((row) => (
          <li key={row.entry} aria-current={row.entry === detail.entry || undefined}>
            <EntryLink entry={row.entry} onOpen={onOpen} className="tn">
              {formatNumber(row.entry)}
            </EntryLink>
            <Time at={row.at} className="t2" />
            <span className={css.words}>
              <AuditEntrySentence entry={row} />
            </span>
            <StateText state={row.outcome} small />
          </li>
        ))}
      </ol>
    </Panel>
  );
}
