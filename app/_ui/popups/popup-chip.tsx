"use client";
import { IconChevronDown, IconX } from "@tabler/icons-react";
import { type ReactNode, useRef } from "react";
import css from "../controls/chip.module.css";
import { toMidSentenceCase } from "../text/format.ts";
import { Popup } from "./popup.tsx";

type Props = {
  label: string;
  /** Whether the filter is set. It is blue then, with an ×. */
  on: boolean;
  /** The selected value. */
  words: ReactNode;
  popup: { role: "dialog" | "menu"; label: string; width?: number };
  onClear: () => void;
  /** Rendered only while open. */
  children: (close: () => void) => ReactNode;
};

/** `State: any ⌄`: the button of a filter with its popup. */
export function PopupChip({ label, on, words, popup, onClear, children }: Props) {
  const chipRef = useRef<HTMLButtonElement>(null);
  const button = (
    <button ref={chipRef} type="button" className={on ? `${css.chip} ${css.on}` : css.chip}>
      {label}: <b>{words}</b>
      {!on && <IconChevronDown aria-hidden />}
    </button>
  );
  return (
    <span className={css.group}>
      <Popup button={button} {...popup}>
        {children}
      </Popup>
      {on && (
        <button
          type="button"
          className={css.clear}
          aria-label={`Clear ${toMidSentenceCase(label)}`}
          onClick={() => {
            onClear();
            chipRef.current?.focus();
          }}
        >
          <IconX size={13} aria-hidden />
        </button>
      )}
    </span>
  );
}
