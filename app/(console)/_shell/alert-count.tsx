"use client";
import { useQuery } from "@tanstack/react-query";
import { worstStatusesQuery } from "#app/_client/shared-data/status-queries.ts";
import css from "./shell.module.css";

/** The badge of the Alerts link: the number of causes of open alerts, without notices and silenced alerts. */
export function AlertCount() {
  const { data: count = 0 } = useQuery({ ...worstStatusesQuery, select: ({ openGroups }) => openGroups });
  if (count === 0) return null;
  return (
    <b className={css.alerts}>
      {count}
      <i className="sr-only"> open</i>
    </b>
  );
}
