"use client";
import { ActionIcon } from "@mantine/core";
import { IconDots } from "@tabler/icons-react";
import type { ReactNode } from "react";
import { Popup } from "./popup.tsx";

type Props = {
  /** The accessible name: "Actions for dc1 02:32:04". */
  label: string;
  children: ReactNode;
  icon?: ReactNode;
  size?: "xs" | "sm";
  variant?: "ghost" | "default";
};

/** The three dots of a row or page. */
export function MenuButton({ label, children, icon, size = "xs", variant = "ghost" }: Props) {
  const button = (
    <ActionIcon size={size} variant={variant} aria-label={label}>
      {icon ?? <IconDots aria-hidden />}
    </ActionIcon>
  );
  return (
    <Popup button={button} position="bottom-end" role="menu" label={label} width={220}>
      {children}
    </Popup>
  );
}
