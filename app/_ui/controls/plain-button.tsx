"use client";
import { IconLoader2 } from "@tabler/icons-react";
import type { ComponentProps, ReactNode } from "react";
import button from "../theme/button.module.css";
import css from "./plain.module.css";

/* Buttons and fields that look like Mantine's but load none of its code, for the pages outside the console, which
   should open fast. */

type ButtonProps = ComponentProps<"button"> & {
  variant?: "primary" | "default" | "subtle";
  size?: "sm" | "md";
  busy?: boolean;
  icon?: ReactNode;
};

export function PlainButton({
  variant = "default",
  size = "md",
  busy = false,
  icon,
  children,
  ...rest
}: ButtonProps) {
  return (
    <button
      type="button"
      {...rest}
      className={`${button.root} ${css.button}`}
      data-variant={variant}
      data-size={size}
      data-loading={busy || undefined}
      disabled={busy || rest.disabled === true}
    >
      {busy ? <IconLoader2 className="spin" aria-hidden /> : icon}
      {children}
    </button>
  );
}
