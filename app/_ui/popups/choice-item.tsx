"use client";
import { Menu } from "@mantine/core";
import { IconCheck } from "@tabler/icons-react";
import type { ComponentProps, ReactNode } from "react";
import css from "./popup.module.css";

type Props = ComponentProps<typeof Menu.Item<"button">> & {
  role?: "menuitemradio" | "menuitemcheckbox" | "option";
  checked: boolean;
  /** Shown at the end, instead of the check mark. */
  hint?: ReactNode;
};

/** An item that can be chosen. Unlike `Menu.RadioItem`, it can be an option of a list, and its mark is at the end. */
export function ChoiceItem({ role = "menuitemradio", checked, hint, children, ...item }: Props) {
  const state = { role, [role === "option" ? "aria-selected" : "aria-checked"]: checked };
  return (
    <Menu.Item {...item} renderRoot={(props) => <button {...props} {...state} />}>
      {children}
      {hint !== undefined && <span className={css.hint}>{hint}</span>}
      {checked && hint === undefined && <IconCheck size={14} className={css.end} aria-hidden />}
    </Menu.Item>
  );
}
