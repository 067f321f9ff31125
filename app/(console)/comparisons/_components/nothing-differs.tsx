"use client";

import { Button } from "@mantine/core";
import { useQueries } from "@tanstack/react-query";
import { Panel } from "#app/_ui/layout/panel.tsx";
import { Empty } from "#app/_ui/status/empty.tsx";
import { formatNumber } from "#app/_ui/text/format.ts";
import { Time } from "#app/_ui/text/time.tsx";
import type { Comparison } from "#core/inspect/comparisons/contract.ts";
import { formatCountWithNoun } from "#core/kernel/text/format-text.ts";
import { churnText } from "../_lib/kinds.ts";
import type { UpdateCompareParams } from "../_lib/params.ts";
import { buildEarlierSnapshotQueries } from "../_lib/result-queries.ts";

type Props = {
  comparison: Comparison /** The amount of churn. */;
  hidden: number;
  onChange: UpdateCompareParams;
};

/** Both sides are equal except for automatic changes. Shows since when, and suggests other comparisons. */
export function NothingDiffers({ comparison, hidden, onChange }: Props) {
  const identicalCount = comparison.summary?.total.identical ?? 0;
  const { takenAt } = comparison.a.snapshotId === null ? comparison.b : comparison.a;
  return (
    <Panel>
      <Empty
        title="No differences"
        picture={false}
        actions={
          <>
            <Earlier
              comparison={comparison}
              onPick={(a) => onChange({ a, id: null, key: null, changedIn: null, view: null }, "push")}
            />
            {hidden > 0 && <Button onClick={() => onChange({ churn: true }, "push")}>Show churn</Button>}
          </>
        }
      >
        {takenAt !== null && (
          <>
            Nothing has changed since <Time at={takenAt} as="short" />.{" "}
          </>
        )}
        {formatNumber(identicalCount)} {identicalCount === 1 ? "record is" : "records are"} identical.{" "}
        {hidden > 0 &&
          `${formatCountWithNoun(hidden, "change")} ${hidden === 1 ? "is" : "are"} hidden as churn. ${churnText}`}
      </Empty>
    </Panel>
  );
}

function Earlier({ comparison, onPick }: { comparison: Comparison; onPick: (id: string) => void }) {
  const earlier = buildEarlierSnapshotQueries(comparison);
  const lists = useQueries({
    queries: earlier.map(({ query }) => ({ ...query, refetchInterval: false as const })),
  });
  const suggestions = earlier
    .map(({ label }, index) => {
      const row = lists[index]?.data?.rows[0];
      return row === undefined ? null : { label, id: row.id };
    })
    .filter((snapshot) => snapshot !== null);
  // Both times can lead to the same snapshot.
  const different = suggestions.filter(
    ({ id }, index) => suggestions.findIndex((other) => other.id === id) === index,
  );
  return different.map(({ label, id }) => (
    <Button key={id} onClick={() => onPick(id)}>
      {label}
    </Button>
  ));
}
