"use client";
import {
  type KeyboardEvent,
  type ReactNode,
  type RefObject,
  type ToggleEvent,
  useCallback,
  useEffect,
  useEffectEvent,
  useRef,
  useState,
} from "react";
import { flushSync } from "react-dom";
import css from "./popup.module.css";

export type PopupPlacement = "bottom-start" | "bottom-end" | "top-start";

type Props = {
  id: string;
  /** The button with `popoverTarget={id}`. The popup opens beside it and returns the focus to it. */
  anchor: RefObject<HTMLElement | null>;
  placement?: PopupPlacement;
  role: "menu" | "dialog" | "listbox";
  label: string;
  width?: number;
  onOpenChange?: (opened: boolean) => void;
  /** Rendered only while open. */
  children: (close: () => void) => ReactNode;
};

const gapPx = 4;
const edgePx = 8;
const minWidthPx = 160;

/**
 * A small popup based on the browser's popover, which handles layers, Esc and clicks outside. Mantine's Menu, Popover
 * and Combobox add 38 kB of code to a page, this 1 kB.
 */
export function Popup({
  id,
  anchor,
  placement = "bottom-start",
  role,
  label,
  width,
  onOpenChange,
  children,
}: Props) {
  const popup = useRef<HTMLDivElement>(null);
  const [opened, setOpened] = useState(false);
  const close = useCallback(() => popup.current?.hidePopover(), []);
  const opening = useEffectEvent(() => {
    setOpened(true);
    onOpenChange?.(true);
    requestAnimationFrame(() => positionAndFocus(popup.current, anchor.current, placement));
  });
  // The browser can open the popup before this code is loaded. The content is added then.
  useEffect(() => {
    if (popup.current?.matches(":popover-open") === true) opening();
  }, []);
  useEffect(() => {
    if (!opened) return;
    const reposition = () => positionPopup(popup.current, anchor.current, placement);
    addEventListener("resize", reposition);
    return () => removeEventListener("resize", reposition);
  }, [opened, anchor, placement]);
  const onBeforeToggle = (event: ToggleEvent<HTMLDivElement>) => {
    if (event.target !== event.currentTarget || event.newState !== "open") return;
    // Render the content before measuring the popup.
    flushSync(() => setOpened(true));
    onOpenChange?.(true);
    requestAnimationFrame(() => positionAndFocus(popup.current, anchor.current, placement));
  };
  const onToggle = (event: ToggleEvent<HTMLDivElement>) => {
    if (event.target !== event.currentTarget || event.newState !== "closed") return;
    // Not earlier: the browser returns the focus only while it is inside the popup.
    setOpened(false);
    onOpenChange?.(false);
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: its role is the caller's
    // biome-ignore lint/a11y/useAriaPropsSupportedByRole: every one of them takes a label
    <div
      ref={popup}
      id={id}
      popover="auto"
      role={role}
      aria-label={label}
      tabIndex={-1}
      className={css.popup}
      style={width === undefined ? undefined : { width }}
      onBeforeToggle={onBeforeToggle}
      onToggle={onToggle}
      onKeyDown={(event) => onMenuKey(event, close)}
    >
      {opened && children(close)}
    </div>
  );
}

function positionAndFocus(
  popup: HTMLElement | null,
  anchor: HTMLElement | null,
  placement: PopupPlacement,
): void {
  if (popup === null) return;
  positionPopup(popup, anchor, placement);
  // In a slow browser, the user can already be in a field, and Enter would then pick the first item.
  if (popup.contains(document.activeElement)) return;
  (popup.querySelector<HTMLElement>("[data-autofocus]") ?? listEnabledItems(popup)[0] ?? popup).focus();
}

/** Places the popup below the button, or above it if there is no room, and inside the window. */
function positionPopup(
  popup: HTMLElement | null,
  anchor: HTMLElement | null,
  placement: PopupPlacement,
): void {
  if (popup === null || anchor === null) return;
  const at = anchor.getBoundingClientRect();
  // At least as wide as the button, which can be a wide field.
  popup.style.minWidth = `${Math.max(minWidthPx, at.width)}px`;
  const { width, height } = popup.getBoundingClientRect();
  const left = placement === "bottom-end" ? at.right - width : at.left;
  const below = at.bottom + gapPx;
  const above = at.top - gapPx - height;
  const up =
    placement === "top-start"
      ? above >= edgePx
      : below + height > window.innerHeight - edgePx && above >= edgePx;
  popup.style.left = `${Math.max(edgePx, Math.min(left, window.innerWidth - width - edgePx))}px`;
  popup.style.top = `${Math.max(edgePx, Math.min(up ? above : below, window.innerHeight - height - edgePx))}px`;
}

/** The enabled items, for the arrow keys. */
function listEnabledItems(popup: Element): HTMLElement[] {
  return [...popup.querySelectorAll<HTMLElement>("[data-popup-item]:not([aria-disabled='true'])")];
}

function onMenuKey(event: KeyboardEvent<HTMLDivElement>, close: () => void): void {
  if (event.key === "Tab" && event.currentTarget.role !== "dialog") {
    close();
    return;
  }
  const list = listEnabledItems(event.currentTarget);
  const active = document.activeElement;
  const index = active instanceof HTMLElement ? list.indexOf(active) : -1;
  // Home and End belong to the text while a search field has the focus.
  const typing = active instanceof HTMLInputElement && active.type !== "radio";
  const target = findItemForKey(event.key, index, list, typing);
  if (target === undefined) return;
  event.preventDefault();
  event.stopPropagation();
  target.focus();
}

function findItemForKey(
  key: string,
  index: number,
  list: readonly HTMLElement[],
  typing: boolean,
): HTMLElement | undefined {
  const count = list.length;
  if (count === 0) return undefined;
  if (key === "ArrowDown") return list[(index + 1) % count];
  if (key === "ArrowUp") return list[(index <= 0 ? count : index) - 1];
  if (key === "Home" && !typing) return list[0];
  if (key === "End" && !typing) return list[count - 1];
  return undefined;
}
