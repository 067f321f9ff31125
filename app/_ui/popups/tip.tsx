"use client";
import { Tooltip } from "@mantine/core";
import type { ReactNode } from "react";
import css from "./popup.module.css";

type Props = {
  /** Screen readers don't get this text, so add an `aria-label` or `.sr-only` text to the child. */
  text: ReactNode;
  children: ReactNode;
};

/** A tooltip on hover, focus and touch. Mantine's Tooltip needs a child that takes a ref, which the frame is. */
export function Tip({ text, children }: Props) {
  return (
    <Tooltip
      label={text}
      openDelay={300}
      offset={6}
      events={{ hover: true, focus: true, touch: true }}
      floatingStrategy="fixed"
      classNames={{ tooltip: css.tip }}
    >
      <span className={css.tipFrame}>{children}</span>
    </Tooltip>
  );
}
