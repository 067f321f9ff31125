"use client";
import { IconChevronRight } from "@tabler/icons-react";
import { type ReactNode, useEffect, useRef, useState } from "react";
import css from "./fold.module.css";

type Props = {
  title: string;
  /** What is inside, in gray. */
  sub?: ReactNode;
  /** Opens it, for an error or an unusual value inside. Only the user closes it. */
  mustOpen?: boolean;
  /** panel: with a border of its own. section: a part of a form. foot: the end of a panel. */
  look?: "panel" | "section" | "foot";
  children: ReactNode;
};

/** Collapses what is rarely needed. It works without scripts, and the browser's search finds what is inside. */
export function Fold({ title, sub, mustOpen = false, look = "panel", children }: Props) {
  const details = useRef<HTMLDetailsElement>(null);
  const [startsOpen] = useState(mustOpen);
  useEffect(() => {
    if (mustOpen) details.current?.setAttribute("open", "");
  }, [mustOpen]);
  return (
    <details ref={details} className={css[look]} open={startsOpen} suppressHydrationWarning>
      <summary className={css.summary}>
        <IconChevronRight size={14} aria-hidden />
        <b>{title}</b> {sub !== undefined && <span>{sub}</span>}
      </summary>
      <div className={css.body}>{children}</div>
    </details>
  );
}
