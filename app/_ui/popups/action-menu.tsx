"use client";
import { Menu } from "@mantine/core";
import type { Icon } from "@tabler/icons-react";
import type { ComponentProps } from "react";
import { Link } from "../controls/link.tsx";
import { MenuButton } from "./menu-button.tsx";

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
  return (
    <MenuButton {...button}>
      <ActionItems actions={actions} />
    </MenuButton>
  );
}

/** Disabled items stay visible with the reason. */
export function ActionItems({ actions }: Actions) {
  const reasons = [
    ...new Set(actions.map((action) => action.disabledReason).filter((reason) => typeof reason === "string")),
  ];
  return (
    <>
      {actions.map((action) => (
        <ActionItem key={action.label} action={action} />
      ))}
      {reasons.map((reason) => (
        <Menu.Label key={reason}>{reason}</Menu.Label>
      ))}
    </>
  );
}

function ActionItem({ action }: { action: MenuAction }) {
  const isDisabled = (action.disabledReason ?? null) !== null;
  const icon = action.icon !== undefined && <action.icon aria-hidden />;
  return (
    <>
      {action.rule === true && <Menu.Divider role="separator" />}
      {action.href !== undefined && !isDisabled ? (
        <Menu.Item component={Link} href={action.href}>
          {icon}
          {action.label}
        </Menu.Item>
      ) : (
        <Menu.Item
          disabled={isDisabled}
          data-danger={action.danger || undefined}
          onClick={() => action.onSelect?.()}
        >
          {icon}
          {action.label}
        </Menu.Item>
      )}
    </>
  );
}
