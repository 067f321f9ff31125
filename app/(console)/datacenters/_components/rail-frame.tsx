"use client";

import { type ReactNode, type Ref, useEffect, useRef } from "react";
import css from "./split.module.css";

type Props = {
  /** Where the rail is on a phone: above the timeline, below it, or in a sheet that a tap on a row opens. */
  place: "first" | "last" | "sheet";
  isSheetOpen: boolean;
  onClose: () => void;
  ref: Ref<HTMLDivElement>;
  children: ReactNode;
};

/** Keeps the rail beside the timeline, as far as the screen is wide enough. */
export function RailFrame({ place, isSheetOpen, onClose, ref, children }: Props) {
  const sheet = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!isSheetOpen) return;
    const opener = document.activeElement;
    sheet.current?.focus();
    return () => {
      if (opener instanceof HTMLElement) opener.focus({ preventScroll: true });
    };
  }, [isSheetOpen]);
  return (
    <>
      {isSheetOpen && <div className={css.scrim} aria-hidden onClick={onClose} />}
      <div
        ref={sheet}
        className={css.side}
        data-place={place}
        {...(isSheetOpen && {
          role: "dialog",
          "aria-label": "Selected row",
          tabIndex: -1,
          onKeyDown: ({ key }) => key === "Escape" && onClose(),
          // The sheet would cover whatever has the focus next.
          onBlur: ({ currentTarget, relatedTarget }) =>
            relatedTarget !== null && !currentTarget.contains(relatedTarget) && onClose(),
        })}
      >
        <div ref={ref} className={css.sticky}>
          {children}
        </div>
      </div>
    </>
  );
}
