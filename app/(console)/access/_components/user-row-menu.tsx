"use client";
import {
  IconDeviceDesktopOff,
  IconKey,
  IconShieldCheck,
  IconShieldX,
  IconTrash,
  IconUserCheck,
  IconUserCog,
  IconUserOff,
} from "@tabler/icons-react";
import { ActionMenu } from "#app/_ui/popups/action-menu.tsx";
import type { UserView } from "#core/platform/access/contract.ts";
import type { UserAction } from "../_lib/user-actions.ts";
import { refusals } from "../_lib/user-words.ts";

export type UserMenuAction = UserAction | "roles";
type Props = { user: UserView; onAct: (act: UserMenuAction, user: UserView) => void };

export function UserRowMenu({ user, onAct }: Props) {
  const why = refusals(user);
  const act = (name: UserMenuAction) => () => onAct(name, user);
  const disabled = user.disabledAt !== null;
  return (
    <ActionMenu
      label={`Actions for ${user.name}`}
      actions={[
        { label: "Change roles…", icon: IconUserCog, onSelect: act("roles"), disabledReason: why.roles },
        { label: "Reset password…", icon: IconKey, onSelect: act("password"), disabledReason: why.password },
        {
          label: "Reset two-factor…",
          icon: IconShieldX,
          onSelect: act("secondFactor"),
          disabledReason: why.secondFactor,
        },
        {
          label: "Sign out everywhere…",
          icon: IconDeviceDesktopOff,
          onSelect: act("sessions"),
          disabledReason: why.sessions,
        },
        {
          label: user.breakGlass ? "Remove break-glass access…" : "Make break-glass account…",
          icon: IconShieldCheck,
          onSelect: act(user.breakGlass ? "breakGlassOff" : "breakGlassOn"),
          disabledReason: why.breakGlass,
        },
        {
          label: disabled ? "Enable…" : "Disable…",
          icon: disabled ? IconUserCheck : IconUserOff,
          onSelect: act(disabled ? "enable" : "disable"),
          disabledReason: why.disable,
          danger: !disabled,
          rule: true,
        },
        {
          label: "Remove…",
          icon: IconTrash,
          onSelect: act("remove"),
          disabledReason: why.remove,
          danger: true,
        },
      ]}
    />
  );
}
