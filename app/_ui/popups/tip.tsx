"use client";
import { type ReactNode, useEffect, useRef, useState } from "react";
import css from "./popup.module.css";

type Props = {
  /** Screen readers don't get this text, so add an `aria-label` or `.sr-only` text to the child. */
  text: ReactNode;
  children: ReactNode;
  className?: string;
};

const openDelayMs = 300;

/** A tooltip on hover and focus, based on the browser's popover. Mantine's adds 24 kB of code. */
export function Tip({ text, children, className }: Props) {
  const [isShown, setShown] = useState(false);
  const frame = useRef<HTMLSpanElement>(null);
  const bubble = useRef<HTMLSpanElement>(null);
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => () => clearTimeout(timer.current), []);
  useEffect(() => {
    if (!isShown) return;
    showAndPositionTooltip(bubble.current, frame.current);
    const onKey = (event: KeyboardEvent) => event.key === "Escape" && setShown(false);
    const onScroll = () => setShown(false);
    window.addEventListener("keydown", onKey);
    window.addEventListener("scroll", onScroll, { capture: true, passive: true });
    return () => {
      window.removeEventListener("keydown", onKey);
      window.removeEventListener("scroll", onScroll, { capture: true });
    };
  }, [isShown]);
  const openSoon = () => {
    clearTimeout(timer.current);
    timer.current = setTimeout(() => setShown(true), openDelayMs);
  };
  const close = () => {
    clearTimeout(timer.current);
    setShown(false);
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: it only watches the control inside it
    <span
      ref={frame}
      className={className === undefined ? css.tipFrame : `${css.tipFrame} ${className}`}
      onPointerEnter={openSoon}
      onPointerLeave={close}
      onFocus={openSoon}
      onBlur={close}
    >
      {children}
      {isShown && (
        <span ref={bubble} popover="manual" aria-hidden className={css.tip}>
          {text}
        </span>
      )}
    </span>
  );
}

const gapPx = 6;
const edgePx = 8;

/** Places the tooltip above the control, or below it if there is no room. */
function showAndPositionTooltip(bubble: HTMLElement | null, frame: HTMLElement | null): void {
  if (bubble === null || frame === null) return;
  bubble.showPopover();
  const at = frame.getBoundingClientRect();
  const { width, height } = bubble.getBoundingClientRect();
  const left = at.left + at.width / 2 - width / 2;
  const above = at.top - gapPx - height;
  bubble.style.left = `${Math.max(edgePx, Math.min(left, window.innerWidth - width - edgePx))}px`;
  bubble.style.top = `${above < edgePx ? at.bottom + gapPx : above}px`;
}
