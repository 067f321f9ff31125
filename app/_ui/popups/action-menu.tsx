"use client";
import { ActionIcon } from "@mantine/core";
import { type Icon, IconDots } from "@tabler/icons-react";
import { type ReactNode, useId, useRef } from "react";
import { Link } from "../controls/link.tsx";
import css from "./popup.module.css";
import { type Placement, Popup } from "./popup.tsx";

export type MenuAction = {
  label: string;
  icon?: Icon;
  /** An item has a function or a link. */
  onSelect?: () => void;
  href?: string;
  /** Red, for actions that can't be undone. The label ends in "…". */
  danger?: boolean;
  /** The reason if the item is disabled. */
  disabledReason?: string | null;
  /** Draws a line above the item. */
  rule?: boolean;
};

type Props = {
  /** The accessible name: "Actions for dc1 02:32:04". */
  label: string;
  actions: readonly MenuAction[];
  icon?: ReactNode;
  size?: "xs" | "sm";
  variant?: "ghost" | "default";
  placement?: Placement;
};

/**
 * The three dots of a row or page. Supports arrow keys, Home, End and Esc. Disabled items stay visible with the reason.
 */
export function ActionMenu({
  label,
  actions,
  icon,
  size = "xs",
  variant = "ghost",
  placement = "bottom-end",
}: Props) {
  const id = useId();
  const anchor = useRef<HTMLButtonElement>(null);
  const reasons = [...new Set(actions.flatMap((action) => action.disabledReason ?? []))];
  return (
    <>
      <ActionIcon
        ref={anchor}
        size={size}
        variant={variant}
        aria-label={label}
        aria-haspopup="menu"
        popoverTarget={id}
        onClick={(event) => event.stopPropagation()}
      >
        {icon ?? <IconDots aria-hidden />}
      </ActionIcon>
      <Popup id={id} anchor={anchor} placement={placement} role="menu" label={label} width={220}>
        {(close) => (
          <>
            {actions.map((action) => (
              <ActionItem key={action.label} action={action} close={close} />
            ))}
            {reasons.map((reason) => (
              <p key={reason} className={css.note}>
                {reason}
              </p>
            ))}
          </>
        )}
      </Popup>
    </>
  );
}

function ActionItem({ action, close }: { action: MenuAction; close: () => void }) {
  return (
    <>
      {action.rule === true && <hr className={css.rule} />}
      {action.href !== undefined && (action.disabledReason ?? null) === null ? (
        <Link href={action.href} role="menuitem" className={css.item} data-popup-item onClick={close}>
          <ItemText action={action} />
        </Link>
      ) : (
        <ItemButton action={action} close={close} />
      )}
    </>
  );
}

function ItemButton({ action, close }: { action: MenuAction; close: () => void }) {
  const off = (action.disabledReason ?? null) !== null;
  return (
    <button
      type="button"
      role="menuitem"
      className={css.item}
      data-popup-item
      data-danger={action.danger || undefined}
      aria-disabled={off}
      onClick={(event) => {
        // A menu in a row must not open the row.
        event.stopPropagation();
        if (off) return;
        close();
        action.onSelect?.();
      }}
    >
      <ItemText action={action} />
    </button>
  );
}

function ItemText({ action }: { action: MenuAction }) {
  return (
    <>
      {action.icon !== undefined && <action.icon aria-hidden />}
      {action.label}
    </>
  );
}
