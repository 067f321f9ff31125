"use client";
import { ActionIcon } from "@mantine/core";
import { IconDots } from "@tabler/icons-react";
import { type ReactNode, useId, useRef } from "react";
import { Popup, type PopupPlacement } from "./popup.tsx";

type Props = {
  /** The accessible name: "Actions for dc1 02:32:04". */
  label: string;
  children: (close: () => void) => ReactNode;
  icon?: ReactNode;
  size?: "xs" | "sm";
  variant?: "ghost" | "default";
  placement?: PopupPlacement;
};

/**
 * The three dots of a row or page. Supports arrow keys, Home, End and Esc.
 */
export function MenuButton({
  label,
  children,
  icon,
  size = "xs",
  variant = "ghost",
  placement = "bottom-end",
}: Props) {
  const id = useId();
  const anchor = useRef<HTMLButtonElement>(null);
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
        {children}
      </Popup>
    </>
  );
}
