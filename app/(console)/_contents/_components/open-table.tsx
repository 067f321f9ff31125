"use client";

import { type ComponentProps, lazy } from "react";
import { LazyContent } from "#app/_ui/layout/lazy.tsx";
import { Panel } from "#app/_ui/layout/panel.tsx";

const RecordTables = lazy(() =>
  import("./record-tables.tsx").then((module) => ({ default: module.RecordTables })),
);

/** The records of one kind, instead of the rest of the page. */
export function OpenTable(props: ComponentProps<typeof RecordTables>) {
  return (
    <LazyContent fallback={<Panel aria-busy="true" style={{ minHeight: 400 }} />}>
      <RecordTables {...props} />
    </LazyContent>
  );
}
