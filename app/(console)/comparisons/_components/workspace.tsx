"use client";

import { Button } from "@mantine/core";
import { useInfiniteQuery } from "@tanstack/react-query";
import { lazy, Suspense, useMemo, useState } from "react";
import { useWide } from "#app/_client/use-wide.ts";
import { LazyContent } from "#app/_ui/layout/lazy.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { SkeletonList } from "#app/_ui/status/skeleton-rows.tsx";
import { Tray } from "#app/(console)/recoveries/index.ts";
import type { Comparison, DifferenceRow, KindDifference } from "#core/inspect/comparisons/contract.ts";
import { chosenKind, isHidden, listQuery } from "../_lib/listed.ts";
import { restoreTargetOf } from "../_lib/live-datacenter.ts";
import type { ChangeParams, CompareParams } from "../_lib/params.ts";
import { type Chosen, rowKey } from "../_lib/rows.ts";
import classes from "./compare.module.css";
import { DifferencesPanel } from "./differences-panel.tsx";
import { KindsPanel } from "./kinds-panel.tsx";
import { NothingDiffers } from "./nothing-differs.tsx";

const RestorePanel = lazy(() =>
  import("./restore/restore-panel.tsx").then((module) => ({ default: module.RestorePanel })),
);
const Reader = lazy(() => import("./reader.tsx").then((module) => ({ default: module.Reader })));
const ReaderSheet = lazy(() =>
  import("./reader-sheet.tsx").then((module) => ({ default: module.ReaderSheet })),
);

type Props = { comparison: Comparison; params: CompareParams; onChange: ChangeParams };

const noRows: readonly DifferenceRow[] = [];

/** The kinds, the differences of one kind, and the selected differences. */
export function Workspace({ comparison, params, onChange }: Props) {
  const kinds = comparison.summary?.kinds ?? [];
  const kind = chosenKind(comparison, params);
  if (kind === null) return <NothingDiffers comparison={comparison} onChange={onChange} />;
  return <Columns comparison={comparison} params={params} kinds={kinds} kind={kind} onChange={onChange} />;
}

type ColumnsProps = Props & { kinds: readonly KindDifference[]; kind: KindDifference };

function Columns({ comparison, params, kinds, kind, onChange }: ColumnsProps) {
  const wide = useWide();
  const [isRestoring, setRestoring] = useState(params.restore || params.view !== null);
  const query = listQuery(comparison, kind, params);
  const hidden = isHidden(kind, params);
  const list = useInfiniteQuery(query);
  const rows = useMemo(() => {
    const all = list.data?.pages.flatMap((page) => page.rows) ?? noRows;
    // Rows of the previous kind would be misleading while the next one loads.
    return query.enabled ? all.filter((row) => row.kind === kind.kind) : noRows;
  }, [list.data, query.enabled, kind.kind]);
  const chosen = useMemo(() => chosenOf(rows, kind, params.key, wide), [rows, kind, params.key, wide]);
  const first = chosen[0]?.id ?? null;

  return (
    <>
      {comparison.a.snapshotId !== null && (
        <Tray id={comparison.a.snapshotId} suggested={restoreTargetOf(comparison)} />
      )}
      {isRestoring && (
        <Suspense>
          <RestorePanel comparison={comparison} view={params.view} onClose={() => setRestoring(false)} />
        </Suspense>
      )}
      <div className={classes.columns}>
        <KindsPanel kinds={kinds} chosen={kind} params={params} onChange={onChange} />
        <DifferencesPanel
          comparison={comparison}
          kind={kind}
          actions={
            comparison.a.snapshotId !== null && (
              <Button size="xs" aria-expanded={isRestoring} onClick={() => setRestoring(!isRestoring)}>
                Restore differences…
              </Button>
            )
          }
          list={list}
          rows={rows}
          hidden={hidden}
          params={params}
          chosen={first}
          onChange={onChange}
        />
        {wide && (
          <LazyContent fallback={<ReaderWaiting />}>
            <Reader comparison={comparison} chosen={chosen} waiting={list.isPending && !hidden} />
          </LazyContent>
        )}
        {!wide && params.key !== null && (
          <Suspense>
            <ReaderSheet comparison={comparison} chosen={chosen} onClose={() => onChange({ key: null })} />
          </Suspense>
        )}
      </div>
    </>
  );
}

/** The selected difference. No key is selected by default, because reading its values is audited. */
function chosenOf(
  rows: readonly DifferenceRow[],
  kind: KindDifference,
  key: string | null,
  wide: boolean,
): Chosen[] {
  if (key === null && (!wide || kind.kind === "kv")) return [];
  const row = key === null ? rows[0] : rows.find((one) => rowKey(one) === key);
  if (row !== undefined) return [{ kind: row.kind, typeName: row.typeName, id: rowKey(row), row }];
  return key === null ? [] : [{ kind: kind.kind, typeName: kind.typeName, id: key, row: null }];
}

function ReaderWaiting() {
  return (
    <Panel aria-busy="true">
      <SkeletonList rows={6} height={30} />
    </Panel>
  );
}
