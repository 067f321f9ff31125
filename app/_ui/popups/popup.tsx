"use client";
import { Menu, type MenuProps, Popover } from "@mantine/core";
import { type KeyboardEvent, type ReactElement, type ReactNode, useRef, useState } from "react";
import css from "./popup.module.css";

type Props = {
  /** Opens the popup, and gets the focus back. */
  button: ReactElement;
  position?: "bottom-start" | "bottom-end" | "top-start";
  /** A popup with a field is a `dialog`. */
  role: "menu" | "dialog" | "listbox";
  label: string;
  width?: number;
  /** Mounted only while open. A `Menu.Item` closes the popup on its own. */
  children: ReactNode | ((close: () => void) => ReactNode);
};

const menuProps = {
  classNames: { item: css.item, itemLabel: css.itemLabel, divider: css.rule, label: css.note },
  offset: 4,
  middlewares: {
    flip: { padding: 8, crossAxis: false, flipAlignment: false },
    shift: { padding: 8, crossAxis: true },
    size: {
      apply: ({ rects, elements }) =>
        elements.floating.style.setProperty("--button-width", `${rects.reference.width}px`),
    },
  },
  // In the top layer instead of a portal, it stays after its button and in its dialog, for Tab and screen readers.
  withinPortal: false,
  floatingStrategy: "fixed",
  hideDetached: false,
  // Mantine moves the focus after timers, which is too late for a fast key and for a dialog that an item opens.
  trapFocus: false,
  returnFocus: false,
  withInitialFocusPlaceholder: false,
  transitionProps: { duration: 0 },
  menuItemTabIndex: 0,
} satisfies MenuProps;

/** A button with Mantine's Menu, which can also hold a list of options or a small form. */
export function Popup({ button, position = "bottom-start", role, label, width, children }: Props) {
  const [opened, setOpened] = useState(false);
  const buttonRef = useRef<HTMLElement>(null);
  const close = () => {
    // If the user has moved on to another control, it keeps the focus.
    if (document.activeElement?.matches("body, [popover], [popover] *"))
      buttonRef.current?.focus({ preventScroll: true });
    setOpened(false);
  };
  const targetProps = {
    ref: buttonRef,
    popupType: role,
    onKeyDown: ({ key }: KeyboardEvent) => key === "Escape" && setOpened(false),
  };
  // `Menu.Dropdown` always has the role `menu`.
  const Dropdown = role === "menu" ? Menu.Dropdown : Popover.Dropdown;
  return (
    <Menu
      {...menuProps}
      position={position}
      width={width ?? "max-content"}
      opened={opened}
      onChange={(isOpening) => (isOpening ? setOpened(true) : close())}
    >
      <Menu.Target {...targetProps}>{button}</Menu.Target>
      {opened && (
        <Dropdown
          ref={showAndFocus}
          popover="manual"
          role={role}
          aria-label={label}
          // biome-ignore lint/a11y/useValidAriaValues: Mantine would name it after its button, and ignores `undefined`
          aria-labelledby=""
          data-menu-dropdown
          className={css.popup}
          onKeyDown={(event) => (event.key === "Tab" && role !== "dialog" ? close() : enterItems(event))}
        >
          {typeof children === "function" ? children(close) : children}
        </Dropdown>
      )}
    </Menu>
  );
}

function listEnabledItems(popup: Element): HTMLElement[] {
  return [...popup.querySelectorAll<HTMLElement>("[data-menu-item]:not([data-disabled])")];
}

function showAndFocus(popup: HTMLElement | null): void {
  if (popup === null || popup.matches(":popover-open")) return;
  popup.showPopover();
  (popup.querySelector<HTMLElement>("[data-autofocus]") ?? listEnabledItems(popup)[0] ?? popup).focus();
}

/** Leads from a field to the items. Between the items, Mantine handles the arrow keys. */
function enterItems(event: KeyboardEvent): void {
  if (event.key !== "ArrowDown" && event.key !== "ArrowUp") return;
  event.preventDefault();
  const items = listEnabledItems(event.currentTarget);
  items.at(event.key === "ArrowDown" ? 0 : -1)?.focus();
}
