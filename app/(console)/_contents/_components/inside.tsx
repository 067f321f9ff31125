"use client";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { whyNoArchive } from "#app/_client/snapshot-facts.ts";
import type { SnapshotDetail } from "#core/backup/snapshots/contract.ts";
import { contentsSummaryQuery } from "../queries.ts";
import css from "./contents.module.css";
import { ContentsPanel } from "./contents-panel.tsx";
import { KvPanel } from "./kv-panel.tsx";
import type { ContentsUrl } from "./use-contents-url.ts";

type Props = { row: SnapshotDetail; url: ContentsUrl };

/** The contents of an archive: its records by type next to its keys as a tree. */
export function Inside({ row, url }: Props) {
  const kept = whyNoArchive(row) === null;
  const summary = useQuery({ ...contentsSummaryQuery(row.id), enabled: kept });
  const [wide, setWide] = useState(false);
  return (
    <div
      className={css.pair}
      data-wide={(wide && url.keyId !== null) || undefined}
      data-single={!kept || undefined}
    >
      <ContentsPanel records={row.records} summary={summary.data} onOpen={url.showTable} />
      {kept && <KvPanel id={row.id} url={url} wide={wide} onWide={setWide} />}
    </div>
  );
}
