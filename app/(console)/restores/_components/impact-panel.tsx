"use client";

import { Button } from "@mantine/core";
import { IconLock } from "@tabler/icons-react";
import { useState } from "react";
import { Link } from "#app/_ui/controls/link.tsx";
import { Panel, PanelHeader } from "#app/_ui/layout/panel.tsx";
import { LongList } from "#app/_ui/restores/long-list.tsx";
import layout from "#app/_ui/restores/restore-page.module.css";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { Tag } from "#app/_ui/status/state-badge.tsx";
import type { Column } from "#app/_ui/table/column.ts";
import { DataTable } from "#app/_ui/table/data-table.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import { Time } from "#app/_ui/text/time.tsx";
import { ChangeSymbol } from "#app/_ui/values/change-symbol.tsx";
import { KeyName } from "#app/_ui/values/key-name.tsx";
import { kindTitle } from "#core/engine/archive/names.ts";
import { countOf } from "#core/kernel/words.ts";
import type { Impact, Preflight } from "#core/restore/full/contract.ts";
import {
  comparisonHref,
  groupNames,
  impactWords,
  keyChanges,
  keyChangeWords,
} from "../_lib/preflight-words.ts";
import classes from "./restores.module.css";

type Props = { preflight: Preflight | undefined; name: string };

/** The snapshot compared with the live state: which records come back, change or are removed. */
export function ImpactPanel({ preflight, name }: Props) {
  const [byType, setByType] = useState(false);
  const impact = preflight?.impact ?? null;
  if (preflight === undefined || impact === null) return <NoImpact preflight={preflight} name={name} />;
  return (
    <Panel>
      <PanelHeader
        title={`Impact on ${name}`}
        sub={
          <span className="from-768">
            as of <Time at={impact.readAt} />
          </span>
        }
        actions={
          <>
            <Button
              size="xs"
              variant="ghost"
              className="from-768"
              aria-pressed={byType}
              onClick={() => setByType(!byType)}
            >
              By record type
            </Button>
            <Button size="xs" variant="ghost" component={Link} href={comparisonHref(preflight, impact)}>
              Compare with now
            </Button>
          </>
        }
      />
      <DataTable
        label="Impact"
        density="compact"
        narrow
        empty={null}
        columns={columnsOf(preflight)}
        rows={rowsOf(impact, byType)}
        rowKey={({ key }) => key}
      />
      <Keys impact={impact} isCopy={preflight.isCopy} />
    </Panel>
  );
}

function NoImpact({ preflight, name }: Props) {
  const pending = preflight === undefined || preflight.state === "running";
  return (
    <Panel aria-busy={pending}>
      <PanelHeader title={`Impact on ${name}`} sub={pending ? "checking…" : "unknown"} />
      {pending ? (
        <SkeletonList rows={6} />
      ) : (
        <p className={`t2 ${layout.facts}`}>
          Could not compare with the live data. See the preflight above for the reason.
        </p>
      )}
    </Panel>
  );
}

type Row = { key: string; label: string; comesBack: number; reverts: number; disappears: number };

function rowsOf(impact: Impact, byType: boolean): Row[] {
  const rows = byType
    ? impact.kinds.map((kind) => ({ ...kind, key: `${kind.kind} ${kind.typeName}`, label: kindTitle(kind) }))
    : impact.groups.map((group) => ({ ...group, key: group.group, label: groupNames[group.group] }));
  return rows.filter((row) => row.comesBack + row.reverts + row.disappears > 0);
}

const count = (head: string, of: "comesBack" | "reverts" | "disappears", tone: string): Column<Row> => ({
  head,
  numeric: true,
  columnClass: classes.count,
  cell: (row) => <span className={row[of] === 0 ? "t3" : tone}>{formatNumber(row[of])}</span>,
});

const columnsOf = ({ isCopy }: Preflight): Column<Row>[] => [
  { head: "Records", cell: ({ label }) => label },
  count(isCopy ? "Added" : "Restored", "comesBack", "c-good"),
  count(isCopy ? "Replaced" : "Reverted", "reverts", "c-warn"),
  count("Removed", "disappears", "c-bad"),
];

function Keys({ impact, isCopy }: { impact: Impact; isCopy: boolean }) {
  const more = impact.keysTotal - impact.keys.length;
  return (
    <LongList className={classes.keys} label="Keys that change">
      {impact.keys.map((key) => (
        <li key={`${key.change} ${key.label}`}>
          <ChangeSymbol sign={keyChanges[key.change].sign} tone={keyChanges[key.change].tone} />
          <KeyName text={key.label} className="grow" />
          {key.closed && (
            <Tag>
              <IconLock size={12} aria-hidden />
              redacted
            </Tag>
          )}
          <span className="t3 fs12 nowrap">{keyChangeWords(key, isCopy)}</span>
        </li>
      ))}
      <li className="t3 fs12">
        {impactWords(impact)}
        {impact.replicated > 0 &&
          `, ${formatNumber(impact.replicated)} of which the primary datacenter will replicate again`}
        {more > 0 && `. To see ${countOf(more, "more key")}, use Compare with now.`}
      </li>
    </LongList>
  );
}
