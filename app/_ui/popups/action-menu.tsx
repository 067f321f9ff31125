"use client";
import type { Icon } from "@tabler/icons-react";
import type { ComponentProps } from "react";
import { Link } from "../controls/link.tsx";
import { MenuButton } from "./menu-button.tsx";
import css from "./popup.module.css";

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

type Actions = { actions: readonly MenuAction[] };

export function ActionMenu({
  actions,
  ...button
}: Omit<ComponentProps<typeof MenuButton>, "children"> & Actions) {
  return <MenuButton {...button}>{(close) => <ActionItems actions={actions} close={close} />}</MenuButton>;
}

/** Disabled items stay visible with the reason. */
export function ActionItems({ actions, close }: Actions & { close: () => void }) {
  const reasons = [
    ...new Set(actions.map((action) => action.disabledReason).filter((reason) => typeof reason === "string")),
  ];
  return (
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
