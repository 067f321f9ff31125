"use client";
import { useQuery } from "@tanstack/react-query";
import { worstVerdictsQuery } from "#app/_client/verdict-queries.ts";
import css from "./shell.module.css";

/** How many alerts are open, beside the link to their page. */
export function AlertCount() {
  const { data: count = 0 } = useQuery({ ...worstVerdictsQuery, select: ({ openAlerts }) => openAlerts });
  if (count === 0) return null;
  return (
    <b className={css.alerts}>
      {count}
      <i className="sr-only"> open</i>
    </b>
  );
}
